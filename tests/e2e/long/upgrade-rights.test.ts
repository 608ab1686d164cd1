import { copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { parse, stringify } from "yaml";
import { definitionsFolder } from "../../../cli/rehearsal/cluster/definitions";
import { projectRoot } from "../../../cli/shared/paths";
import { unpackRelease } from "../../../scripts/upgrades/released-plans";
import { releases } from "../../../scripts/upgrades/releases";
import { realProvider } from "../../harness/real-provider";
import { createPlainProject } from "../plain-project";
import { run, succeeded, TestRehearsal } from "../support";

// An upgrade with the least rights that docs/guides/teams.md and docs/operations/aws.md name. The engine, Pulumi's Kubernetes provider,
// kubectl and the API server's authorization are real. Kubernetes' roles stand in for EKS' access policies. Pods and operators are simulated.
// Releases run with today's packages.

jest.setTimeout(900_000);

/** 0.3.0 is the last release whose previews read no Rollout. */
const chosen = process.env.RELEASE ? [process.env.RELEASE] : ["e4d1193", ...releases.slice(-1)];

const image = (name: string): string => `registry.example.com/${name}:1.0.0`;
const region = {
  scope: "single",
  environment: "test",
  regions: [{ name: "east" }],
  operators: { highlyAvailable: false, keda: false },
  observability: { backend: { host: "otlp.example.com" } },
  services: [{ name: "tax", image: image("tax"), configuration: { MODE: "a" }, release: {} }],
  teams: [{ name: "ordering", restricted: true }],
};
const order = { name: "order", image: image("order"), secrets: [{ variable: "KEY", secretName: "psp", key: "key" }] };
/** Its heirs get no values, so their previews look for the Secret. */
const parent = { platform: "town", services: [order], serviceSecrets: { psp: { key: "made-up" } } };
const team = { inherits: "parent", jobs: [{ name: "migrate", image: image("order"), runs: "before-update" }] };

/** What each one's kubeconfig has beyond the administrator's. */
const users = {
  admin: {},
  team: { as: "workflow", "as-groups": ["omega:team:shop-ordering"] },
  teamPreview: { as: "team-preview" },
  view: { as: "view" },
  viewAll: { as: "view-all" },
};

describe.each(chosen)("the stacks of a region and a team, as %s made them", (release) => {
  const rehearsal = new TestRehearsal();
  const project = join(rehearsal.paths.root, "shop");
  // The provider's settings have the path, so all use the same one.
  const kubeconfig = join(rehearsal.paths.root, "user.yaml");
  let released: string;
  let command: string;
  let environment: NodeJS.ProcessEnv;

  function write(stack: string, sections: object): void {
    const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
    writeFileSync(join(project, `Pulumi.${stack}.yaml`), stringify({ config }));
  }

  function pulumi(who: keyof typeof users, line: string, platform = projectRoot): Promise<string> {
    const config = parse(readFileSync(rehearsal.paths.kubeconfig, "utf8")) as { users: { user: object }[] };
    for (const { user } of config.users) Object.assign(user, users[who]);
    writeFileSync(kubeconfig, stringify(config));
    const env = { ...environment, PLATFORM: platform, TSX_TSCONFIG_PATH: join(platform, "tsconfig.json") };
    return succeeded(run(command, [...line.split(" "), "--non-interactive"], { cwd: project, env }));
  }

  beforeAll(async () => {
    released = unpackRelease(release);
    await rehearsal.startClusters(["east"]);
    ({ command, environment } = await createPlainProject(project, rehearsal.paths));
    const providers = join(rehearsal.paths.root, "real");
    await realProvider(providers);
    environment = {
      ...environment,
      PATH: [providers, environment.PATH].join(delimiter),
      KUBECONFIG: kubeconfig,
      OMEGA_CRDS_DIR: definitionsFolder,
      PULUMI_SKIP_CHECKPOINTS: "true",
      // For --event-log.
      PULUMI_DEBUG_COMMANDS: "true",
    };
    copyFileSync(join(__dirname, "upgrade-rights-program.js"), join(project, "index.js"));
    write("town", region);
    write("parent", parent);
    write("town-ordering", team);
    for (const stack of ["town", "town-ordering"]) await pulumi("admin", `stack init ${stack}`);
    await pulumi("admin", "up --yes --skip-preview --stack town", released);
    await pulumi("team", "up --yes --skip-preview --stack town-ordering", released);
    rehearsal.kubectl("-n shop-ordering create secret generic psp --from-literal=key=made-up");
    rehearsal.kubectl(`-n shop-ordering create rolebinding preview --clusterrole=view --user=${users.teamPreview.as}`);
    rehearsal.kubectl(`create clusterrolebinding preview --clusterrole=view --user=${users.view.as}`);
    rehearsal.kubectl("create clusterrole view-all --verb=get,list,watch --resource=*.*");
    rehearsal.kubectl(`create clusterrolebinding view-all --clusterrole=view-all --user=${users.viewAll.as}`);
  });

  afterAll(async () => {
    rmSync(released, { recursive: true });
    await rehearsal.remove();
  });

  test("the region's upgrade is previewed with `view`, which can't read its Rollout", async () => {
    // The provider's dry runs are refused too, and it goes on without them.
    expect(await pulumi("view", "preview --stack town")).toMatch(/\d+ unchanged/);
  });

  test("after the region's update, `view` and `view-all` preview no change, and only the second reads the Rollout", async () => {
    await pulumi("admin", "up --yes --skip-preview --stack town");
    const readsRollout = async (who: "view" | "viewAll"): Promise<boolean> => {
      const events = join(rehearsal.paths.root, `${who}.json`);
      await pulumi(who, `preview --stack town --expect-no-changes --event-log ${events}`);
      return /"op":"read","urn":"[^"]*tax-live-rollout"/.test(readFileSync(events, "utf8"));
    };
    expect([await readsRollout("view"), await readsRollout("viewAll")]).toEqual([false, true]);
  });

  test("the team previews its upgrade with `view` in its namespace, and updates with its own role", async () => {
    expect(await pulumi("teamPreview", "preview --stack town-ordering")).toMatch(/\d+ unchanged/);
    expect(await pulumi("team", "up --yes --stack town-ordering")).not.toMatch(/forbidden|Can't see/);
    await pulumi("teamPreview", "preview --stack town-ordering --expect-no-changes");
  });

  test("a preview that may read Secrets still fails for a missing one", async () => {
    rehearsal.kubectl("-n shop-ordering delete secret psp");
    await expect(pulumi("team", "preview --stack town-ordering")).rejects.toThrow(/psp.* does not exist/);
  });
});
