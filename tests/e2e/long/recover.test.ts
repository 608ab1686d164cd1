import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { projectRoot } from "../../../cli/shared/paths";
import type { ExportedState, StateResource } from "../../../cli/shared/pending-operations";
import { provideTools } from "../../harness/tools";
import { LiteralCli } from "../literal";
import { succeeded, TestRehearsal } from "../support";
import { eventually } from "../week/project";

// `recover` with Pulumi's own provider, which also installs the Helm releases here. The week has services, jobs and a database.

jest.setTimeout(900_000);

const rehearsal = new TestRehearsal();
const project = join(rehearsal.paths.root, "project");
let cli: LiteralCli;
const pulumi = (line: string) => succeeded(cli.run(project, ...line.split(" ")));
const recover = (...flags: string[]) => cli.omega(project, "recover", "--stack", "dev", ...flags);

beforeAll(async () => {
  await rehearsal.startClusters(["one"]);
  const tools = await provideTools(["pulumi-resource-kubernetes", "kubectl"]);
  process.env.PATH = [...Object.values(tools).map((tool) => dirname(tool)), process.env.PATH].join(":");
  cli = await LiteralCli.of(rehearsal);
  cpSync(join(__dirname, "recover"), project, { recursive: true });
  symlinkSync(join(projectRoot, "node_modules"), join(project, "node_modules"));
  await pulumi("stack init dev");
});
afterAll(() => rehearsal.remove());

/** No pod is scheduled meanwhile, so Helm waits. */
async function killUpdate(version: string, status: string): Promise<void> {
  await pulumi(`config set version ${version}`);
  rehearsal.kubectl("taint nodes --all held=true:NoSchedule");
  const update = spawn("pulumi", ["up", "--yes", "--skip-preview"], {
    cwd: project,
    env: cli.withHosts,
    stdio: "ignore",
  });
  const isApplied = async () => rehearsal.kubectl("get deployments -o jsonpath={..image}") === `app:${version}`;
  await eventually("the chart's Deployment", isApplied, 600);
  update.kill("SIGKILL");
  await once(update, "close");
  expect(rehearsal.kubectl(`get secrets -l owner=helm,status=${status} -o name`)).not.toBe("");
}

async function finishUpdate(): Promise<void> {
  await pulumi("up --yes --skip-preview");
  await pulumi("preview --expect-no-changes");
}

/** For moments that are too short to hit with a signal. */
function editState(edit: (state: Required<ExportedState["deployment"]>) => void): void {
  const file = join(rehearsal.paths.state, ".pulumi/stacks/charts/dev.json");
  const stored = JSON.parse(readFileSync(file, "utf8"));
  edit(stored.checkpoint.latest);
  writeFileSync(file, JSON.stringify(stored));
}

const creating = (resource: StateResource) => ({
  type: "creating",
  resource: { ...resource, id: undefined, outputs: undefined },
});

test.each([
  ["1", "pending-install"],
  ["2", "pending-upgrade"],
])("version %s of a release goes on after %s, with the same objects", async (version, status) => {
  await killUpdate(version, status);
  const uid = () => rehearsal.kubectl("get deployment app -o jsonpath={.metadata.uid}");
  const before = uid();
  expect(await recover()).toEqual({ code: 1, output: expect.stringContaining("add --yes") });
  expect(await succeeded(recover("--yes"))).toContain("remove Helm's record of the pending revision");
  rehearsal.kubectl("taint nodes --all held-");
  await finishUpdate();
  expect(uid()).toBe(before);
});

test("somebody else's object of the same name isn't adopted, and outlives the stack", async () => {
  rehearsal.kubectl("create configmap theirs --from-literal=owner=them");
  editState((state) => {
    const release = state.resources.at(-1) as StateResource;
    const type = "kubernetes:core/v1:ConfigMap";
    const inputs = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "theirs", namespace: "default" } };
    state.pending_operations = [creating({ ...release, urn: release.urn.replace(release.type, type), type, inputs })];
  });
  const refusal = "not adopted, because it was created by kubectl-create";
  expect(await recover("--yes")).toEqual({ code: 1, output: expect.stringContaining(refusal) });
  await pulumi("destroy --yes --skip-preview");
  expect(rehearsal.kubectl("get configmap theirs -o jsonpath={.data.owner}")).toBe("them");
});

test("a release that was installed just before the kill is adopted", async () => {
  await pulumi("config set --secret version secret-3");
  await pulumi("up --yes --skip-preview");
  rmSync(join(rehearsal.paths.state, ".pulumi/history"), { recursive: true });
  editState((state) => (state.pending_operations = state.resources.splice(-1).map(creating)));
  expect(await succeeded(recover("--yes"))).toContain("adopt default/app");
  const backend = join(rehearsal.paths.state, ".pulumi");
  const files = readdirSync(backend, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  for (const { parentPath, name } of files) {
    expect(readFileSync(join(parentPath, name), "utf8")).not.toMatch(/"plaintext"|"version": ?"secret-3"/);
  }
  await finishUpdate();
});
