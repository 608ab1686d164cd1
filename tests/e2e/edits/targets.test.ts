/** Pulumi's own CLI and SDK, and a real API server. The provider and the pods are simulated. */

import { join } from "node:path";
import { succeeded } from "../support";
import { withoutNewPods } from "./no-pods";
import { OwnProgram } from "./own-program";

jest.setTimeout(900_000);

const program = new OwnProgram();

beforeAll(async () => {
  await program.prepare(join(__dirname, "targets-program.ts"));
  await succeeded(program.release(""));
});
afterAll(() => program.remove());

test("components that wait for each other are named, and nothing is deleted", async () => {
  const objects = (): Promise<string> => program.inShop("get", "deployments,services,networkpolicies", "-o", "name");
  const before = await objects();
  const { code, output } = await program.release("cycle");
  expect(code).not.toBe(0);
  expect(output).toContain('Service "web" waits for Job "check"');
  expect(output).toContain('Job "check" waits for Service "web"');
  expect(output).toContain("A dependsOn also waits for each component that has its target as parent.");
  expect(output).not.toMatch(/deleting(?! original)|still active/);
  expect(await objects()).toBe(before);
});

test("--target works after a call was added", async () => {
  await succeeded(program.release("call"));
  await program.expectHotfix("call");
});

test.each([[[]], [["--continue-on-error"]]])("a failed release keeps its rights, with the flags %j", async (flags) => {
  const { output } = await withoutNewPods(program, () => program.release("impatient", flags));
  expect(output).toContain(`The Deployment "web" didn't become ready in time`);
  expect(output).not.toContain("wait for each other");
  expect(await program.specOf("networkpolicy/stock")).toContain('"web"');
  expect(await program.specOf("authorizationpolicy/stock-from-web")).toContain("web");
  expect(await program.specOf("sidecar/web")).toContain("stock.shop");
});

test("--target works before and after the update that removes a call", async () => {
  await program.expectHotfix("");
  await succeeded(program.release(""));
  expect(await program.specOf("networkpolicy/stock")).not.toContain('"web"');
  await program.expectHotfix("");
});

test("--target works between the two updates that swap a relation", async () => {
  await succeeded(program.release("host"));
  expect(await succeeded(program.release("call"))).toContain("Run pulumi up again");
  await program.expectHotfix("call");
});

test("a removed service loses its own paths after its Deployment", async () => {
  const output = await succeeded(program.release("removed"));
  expect(output).toMatch(/web-deployment deleted.*web-network-policy deleting/s);
  expect(output).toMatch(/web-deployment deleted.*web-sidecar deleting/s);
});
