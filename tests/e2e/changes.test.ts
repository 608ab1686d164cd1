import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ProjectCopy, run, succeeded } from "./support";

jest.setTimeout(600_000);

interface State {
  deployment: { resources: { urn: string; type: string }[] };
}

interface Named {
  kind: string;
  metadata: { name: string; uid: string };
}

/** Changed again and again, and so without what these tests don't ask about. Each leaves a stack that is complete. */
const project = new ProjectCopy().reduce();
beforeAll(() => succeeded(project.update()));
afterAll(() => project.remove());

describe("the services of the dev stack", () => {
  test("refresh names exactly the field that somebody patched, and up takes it back", async () => {
    await project.kubectl("-n", "shop", "patch", "hpa", "catalog", "--type=merge", "-p", '{"spec":{"maxReplicas":50}}');
    const refreshed = await project.omega("refresh");
    expect(refreshed.output.match(/drifted .*/g)).toEqual([
      expect.stringMatching(/^drifted HorizontalPodAutoscaler catalog-autoscaler .*: spec\.maxReplicas$/),
    ]);
    const { output } = await project.update();
    expect(output).toMatch(/update HorizontalPodAutoscaler catalog-autoscaler .*: spec\.maxReplicas/);
    expect(await project.kubectl("-n", "shop", "get", "hpa", "catalog", "-o", "jsonpath={.spec.maxReplicas}")).toBe(
      "12",
    );
  });

  test("a change of an immutable field replaces the objects that have it, and only them", async () => {
    const kinds = "deploy,svc,hpa,pdb,netpol,sa,secret,destinationrule,peerauthentication,authorizationpolicy";
    const uids = async () => {
      const { items } = await project.json<{ items: Named[] }>("-n", "shop", "get", kinds);
      return new Map(items.map(({ metadata, kind }) => [metadata.uid, `${kind} ${metadata.name}`]));
    };
    const before = await uids();
    project.edit(
      "components/service/objects.ts",
      '"app.kubernetes.io/name": serviceName }',
      '"app.kubernetes.io/name": serviceName, "app.kubernetes.io/component": "api" }',
    );
    // With its preview, which the server can't try while the old objects exist.
    expect(await succeeded(project.omega("up"))).toMatch(/Deployment catalog-deployment/);
    const after = await uids();
    const gone = [...before].flatMap(([uid, object]) => (after.has(uid) ? [] : [object]));
    expect(gone.sort()).toEqual(["Deployment cart", "Deployment catalog"]);
  });

  test("a service too big for the nodes fails with the scheduler's own reason", async () => {
    const undoSize = project.edit("components/service/size.ts", 'cpu: "4"', 'cpu: "64"');
    const undoRollout = project.edit(
      "Pulumi.dev.yaml",
      "name: catalog\n",
      "name: catalog\n      size: large\n      rolloutSeconds: 5\n",
    );
    const { code, output } = await project.update();
    undoSize();
    undoRollout();
    expect(output).toMatch(/The Deployment "catalog" didn't become ready.*\n.*Unschedulable: .*Insufficient cpu/);
    expect(code).toBe(1);
    await succeeded(project.update());
  });
});

describe("the CLI typed by hand in the repository's root, in a shell of `make env`", () => {
  const read = (file: string) => readFileSync(join(project.root, file), "utf8");
  const urns = () => {
    const state = JSON.parse(read(".rehearsal/dev.json")) as State;
    return state.deployment.resources.map(({ urn }) => urn).sort();
  };
  let exports = "";
  let commands: string[] = [];
  const type = (command: string) =>
    run("bash", ["-c", `${exports}\n${command}`], { cwd: project.root, env: project.environment() });
  /** One of the commands that `make env` says to type. */
  const suggested = (words: string) => {
    const found = commands.find((command) => command.includes(words));
    if (found === undefined) throw new Error(`make env does not mention ${words}: ${commands.join("; ")}`);
    return found;
  };

  beforeAll(async () => {
    const lines = (await project.omega("env")).output.split("\n");
    exports = lines.filter((line) => line.startsWith("export ")).join("\n");
    commands = lines.filter((line) => line.startsWith("#   ")).map((line) => line.slice(1).trim());
  });

  test("preview of what `make up` made finds nothing to do, and leaves the stack file as it is", async () => {
    const stackFile = read("Pulumi.dev.yaml");
    const { code, output } = await type(`${suggested("pulumi preview")} --expect-no-changes`);
    expect(output).toMatch(/Resources:\s+\d+ unchanged\s*$/m);
    expect(code).toBe(0);
    expect(read("Pulumi.dev.yaml")).toBe(stackFile);
  });

  test("up gives the same URNs as `make up`", async () => {
    expect((await type("pulumi stack export --stack dev --file .rehearsal/dev.json")).code).toBe(0);
    const made = urns();
    expect(made.length).toBeGreaterThan(20);
    // Something to do, so that an update that does nothing at all isn't taken for one that keeps the URNs.
    const undo = project.edit(
      "components/service/objects.ts",
      '"app.kubernetes.io/version": version,',
      '"app.kubernetes.io/version": version, "app.kubernetes.io/part-of": "shop",',
    );
    const { code, output } = await type(`${suggested("pulumi up")} --yes --skip-preview`);
    undo();
    expect(output).toMatch(/HorizontalPodAutoscaler catalog-autoscaler updated.*metadata/);
    expect(code).toBe(0);
    expect((await type("pulumi stack export --stack dev --file .rehearsal/dev.json")).code).toBe(0);
    expect(urns()).toEqual(made);
  });

  test("the policy pack passes the exported state, and names what a changed one breaks", async () => {
    const command = "pulumi policy analyze --policy-pack policies --file .rehearsal/dev.json";
    expect(await type(command)).toEqual({ code: 0, output: expect.stringContaining("✅ omega-policies") as string });
    const state = JSON.parse(read(".rehearsal/dev.json")) as State;
    state.deployment.resources = state.deployment.resources.filter(({ type: kind }) => !kind.includes("Disruption"));
    writeFileSync(join(project.root, ".rehearsal/dev.json"), JSON.stringify(state));
    const { code, output } = await type(command);
    expect(output).toMatch(/\[mandatory\].*disruption-budget.*catalog-deployment.*Fix:/s);
    expect(code).not.toBe(0);
  });

  test("`make up` works in such a shell too: on the rehearsal's cluster, with the pack", async () => {
    const { code, output } = await type(
      "PULUMI_OPTION_SKIP_PREVIEW=true node bin/omega-platform.js rehearse up --stack dev",
    );
    expect(output).toContain("Kubernetes: a real API server");
    expect(output).toMatch(/update HorizontalPodAutoscaler catalog-autoscaler .*: metadata/);
    expect(code).toBe(0);
  });
});
