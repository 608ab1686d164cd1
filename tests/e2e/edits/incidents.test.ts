/**
 * The ways on of docs/operations/updates.md, for a program with stores. Each test goes on from the one before it.
 * Pulumi, its Kubernetes provider and the API server are real. Operators and pods are simulated.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { commandFile } from "../../../cli/shared/paths";
import { realProvider } from "../../harness/real-provider";
import { succeeded } from "../support";
import { withoutNewPods } from "./no-pods";
import { OwnProgram } from "./own-program";

jest.setTimeout(1_200_000);

const program = new OwnProgram();
const unasked = ["--yes", "--skip-preview"];
const storeKinds = "clusters.postgresql.cnpg.io,kafkas";
const storeIds = () => program.kubectl("get", storeKinds, "-A", "-o", "jsonpath={.items[*].metadata.uid}");
const expectNoChanges = () => succeeded(program.pulumi(["preview", "--expect-no-changes"]));
let firstIds: string;

beforeAll(async () => {
  await program.prepare(join(__dirname, "incidents-program.ts"));
  const folder = join(program.root, "own-provider");
  await realProvider(folder);
  program.addToPath(folder);
});
afterAll(() => program.remove());

test("the first preview shows the stores while the kubeconfig is unknown, and the update creates them", async () => {
  const preview = await succeeded(program.pulumi(["preview"]));
  expect(preview).toMatch(/database-cluster create/);
  await succeeded(program.release(""));
  firstIds = await storeIds();
  expect(firstIds.split(" ")).toHaveLength(2);
});

test("a failed release that added stores and a route can be reverted", async () => {
  const lastGood = program.version;
  const failed = await withoutNewPods(program, () => program.release("stores,route,impatient"));
  expect(failed.output).toContain(`The Deployment "web" didn't become ready in time`);
  await succeeded(program.pulumi(["up", ...unasked], { VERSION: lastGood }));
  expect(await program.specOf("deployment/web")).toContain(`web:${lastGood}"`);
});

test("a killed update goes on after `recover`, and --target works with the added stores and route", async () => {
  await withoutNewPods(program, async () => {
    const env = program.environment({ EDITS: "stores,route", VERSION: "2.0.0" });
    const argv = program.inShell(["pulumi", "up", ...unasked]);
    const update = spawn("sh", argv, { cwd: program.folder, env, stdio: "ignore" });
    await waitFor("the rollout", async () => (await program.specOf("deployment/web")).includes("web:2.0.0"), 600);
    update.kill("SIGKILL");
    await once(update, "close");
  });
  await succeeded(program.command([process.execPath, commandFile, "recover", "--stack", "dev", "--yes"]));
  await succeeded(program.release("stores,route"));
  await program.expectHotfix("stores,route");
});

test("--target works between the two updates that remove stores and a route", async () => {
  expect(await succeeded(program.release(""))).toContain("Run pulumi up again");
  await program.expectHotfix("");
  expect(await succeeded(program.release(""))).not.toContain("Run pulumi up again");
});

test("a refresh leaves nothing to change", async () => {
  await succeeded(program.pulumi(["refresh", ...unasked]));
  await expectNoChanges();
});

test("--exclude holds a release back, and an update with --refresh completes it", async () => {
  const held = program.version;
  await succeeded(program.release("", ["--exclude", "**:Deployment::web-deployment"]));
  expect(await program.specOf("deployment/web")).toContain(`web:${held}"`);
  await succeeded(program.release("", ["--refresh"]));
  expect(await program.specOf("deployment/web")).toContain(`web:${program.version}"`);
});

test("an update of an unreachable cluster fails, and the same update passes when the cluster is back", async () => {
  await succeeded(program.omega("stop"));
  const { code, output } = await program.release("");
  await program.exports("hello");
  expect(output).toContain("cluster is unreachable");
  expect(code).not.toBe(0);
  await succeeded(program.release(""));
});

test("a destroy stops at the data, and the stack comes back around the same stores", async () => {
  const refused = await program.pulumi(["destroy", "--yes"]);
  expect(refused.output).toContain("protected");
  expect(refused.code).not.toBe(0);
  await succeeded(program.pulumi(["destroy", "--exclude-protected", ...unasked]));
  await succeeded(program.release(""));
  expect(await storeIds()).toBe(firstIds);
});

test("a lost cluster leaves the state in a refresh, and the next update fills its replacement", async () => {
  await succeeded(program.omega("stop"));
  rmSync(join(program.rehearsal, "control-planes"), { recursive: true });
  await program.exports("hello");
  await succeeded(program.pulumi(["refresh", ...unasked], { PULUMI_K8S_DELETE_UNREACHABLE: "true" }));
  await succeeded(program.release("unprotected"));
  const ids = await storeIds();
  expect(ids.split(" ")).toHaveLength(2);
  expect(ids).not.toBe(firstIds);
});

test("without protection a destroy removes the stores", async () => {
  await succeeded(program.pulumi(["destroy", ...unasked]));
  expect(await program.kubectl("get", "namespaces", "-o", "name")).not.toContain("shop");
});
