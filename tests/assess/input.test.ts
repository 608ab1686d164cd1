import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readStatement } from "../../assess/load";
import { readState } from "../../assess/state";
import { commandFile, projectRoot } from "../../plan/shared/paths";
import { stateOf } from "./fixture";

describe("what is no state gives one sentence", () => {
  test.each([
    ["name: x", /^x\.json isn't valid JSON/],
    ["[1]", /^x\.json isn't an exported state/],
    ['{"deployment":{"resources":[]}}', /^x\.json has no resources/],
  ])("%s", (text, sentence) => {
    expect(() => readState(text, "x.json")).toThrow(sentence);
  });
});

test("resources that are about to be deleted, and those only read, are left out", () => {
  const state = JSON.parse(
    stateOf([
      ["a", "aws:kms/key:Key", {}],
      ["b", "aws:kms/key:Key", {}],
      ["c", "aws:kms/key:Key", {}],
    ]),
  ) as {
    deployment: { resources: Record<string, unknown>[] };
  };
  Object.assign(state.deployment.resources[1] ?? {}, { delete: true });
  Object.assign(state.deployment.resources[2] ?? {}, { external: true });
  expect(readState(JSON.stringify(state), "x.json").resources.map(({ name }) => name)).toEqual(["c"]);
});

test("what isn't stated of a load is assumed, and said so", () => {
  const { load, assumed } = readStatement({ load: { requestsPerSecond: 7 } }, "x.yaml");
  expect(load).toMatchObject({ requestsPerSecond: 7, cacheHitPercent: 50, services: {} });
  expect(assumed).toContain("cacheHitPercent");
  expect(assumed).not.toContain("requestsPerSecond");
  expect(assumed).not.toContain("services");
});

test("all mistakes in a load are reported together, each with its path", () => {
  const load = {
    requestsPerSecond: -1,
    cacheHits: 5,
    tenants: { free: { count: 2, requestsPercent: 70 }, pro: { count: 1, requestsPercent: 60 } },
  };
  const read = () => readStatement({ load, lod: {} }, "x.yaml");
  expect(read).toThrow("x.yaml: lod is unknown. Use load or decision");
  expect(read).toThrow("x.yaml: load.cacheHits is unknown");
  expect(read).toThrow("x.yaml: load.requestsPerSecond must be at least 0");
  expect(read).toThrow("load.tenants: its parts add up to 130 percent of the requests");
});

test("a wrong date gets an example", () => {
  const decision = { proofs: [{ failure: "service cart", test: "cart.md", date: "31.3.2026" }] };
  expect(() => readStatement({ decision }, "x.yaml")).toThrow("proofs[0].date must be a date such as 2026-03-31");
});

describe("the command", () => {
  const folder = mkdtempSync(join(tmpdir(), "omega-assess-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const run = (...options: string[]) =>
    spawnSync(process.execPath, [commandFile, "assess", "--out", folder, ...options], {
      cwd: projectRoot,
      encoding: "utf8",
    });

  test("writes the same bytes twice, and ends with 2 where a price is missing", () => {
    const [state, prices] = [join(folder, "state.json"), join(folder, "prices.yaml")];
    writeFileSync(
      state,
      stateOf([
        ["exit", "aws:ec2/natGateway:NatGateway", {}],
        ["<b>&", "aws:kms/key:Key", {}],
      ]),
    );
    writeFileSync(prices, "aws.nat.hour: null\n");
    const files = ["test.html", "test.md", "test.json"].map((name) => join(folder, name));
    const read = () => files.map((file) => readFileSync(file, "utf8"));
    const first = run("--state", state, "--prices", prices);
    expect([first.status, first.stderr]).toEqual([2, ""]);
    expect(first.stdout).toContain("exit (aws:ec2/natGateway:NatGateway): no price for aws.nat.hour");
    const written = read();
    expect(run("--state", state, "--prices", prices).stdout).toBe(first.stdout);
    expect(read()).toEqual(written);
    expect(written[0]).not.toContain("<b>&");
  }, 120_000);

  test("ends with 1 and one sentence where the file is none", () => {
    const { status, stderr } = run("--state", join(folder, "nowhere.json"));
    expect([status, stderr.trim().split("\n")]).toEqual([1, [expect.stringMatching(/nowhere\.json can't be read/)]]);
  }, 60_000);
});
