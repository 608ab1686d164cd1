/** Plans of successive updates. tests/e2e/edits/restore.test.ts has the real engine and API server. */

import * as omega from "../../../components";
import { frontEnds, type FrontEnd, type Update, updateOf } from "./next-update";
import { external } from "./external-database";

const image = "registry.example.com/app:1.0.0";
const regions = [{ name: "eu", aws: "eu-west-1", cidrBlock: "10.0.0.0/16" }];
const zones = ["local-1a", "local-1b", "local-1c"];
const bucket = { bucket: "backups", region: "local-1" };
const topics = [{ name: "users", events: ["user.*"] }];

/** How a job can write the database. For `event` it calls a service whose events `web` consumes. */
type Access = "database" | "call" | "event" | "none";

interface Site {
  engine: "postgres" | "vitess" | "aurora" | "external";
  isOnEks?: boolean;
  hasRestore?: boolean;
  defaultsVersion?: string;
  namespace?: string;
  /** The command of each job, by its name. */
  jobs?: Record<string, string>;
  access?: Access;
}

function getEngineSettings({ engine, isOnEks, hasRestore }: Site): object {
  if (engine === "external") return { external };
  if (engine !== "postgres" || isOnEks === true) return {};
  const restore = hasRestore === true ? { restore: { folder: "prod" } } : {};
  return { postgres: { backups: { bucket: "backups", folder: "prod-2" }, ...restore } };
}

function createSections(site: Site): object {
  const { engine, isOnEks, defaultsVersion = "0.7.0", namespace = "shop" } = site;
  const { jobs = { seed: "loaddata" }, access = "database" } = site;
  const vitess = { zones: { default: zones }, backups: { buckets: { default: bucket } } };
  const relations = {
    database: { database: {} },
    call: { dependencies: [{ service: "web" }] },
    event: { dependencies: [{ service: "api" }] },
    none: {},
  };
  return {
    defaultsVersion,
    namespace,
    allowDataRenames: true,
    ...(isOnEks === true && { scope: "single", environment: "dev", cluster: { source: "eks" }, regions }),
    database: { engine, ...getEngineSettings(site), ...(engine === "vitess" && { vitess }) },
    ...(access === "event" && { events: { topics } }),
    services: [
      { name: "web", image, database: {}, ...(access === "event" && { consumes: ["user.created"] }) },
      { name: "api", image, ...(access === "event" && { publishes: ["user.created"] }) },
    ],
    jobs: Object.entries(jobs).map(([name, command]) => ({
      name,
      image,
      command: [command],
      runs: "once",
      ...relations[access],
    })),
  };
}

function declareProgram(site: Site): void {
  const { engine, isOnEks, defaultsVersion = "0.7.0", namespace = "shop" } = site;
  const { jobs = { seed: "loaddata" }, access = "database" } = site;
  const aws = isOnEks === true ? { environment: "dev", regions } : undefined;
  const mesh = new omega.Mesh("shop", { defaultsVersion, namespace, aws, allowDataRenames: true });
  const vitess = engine === "vitess" ? { zones, backups: bucket } : undefined;
  const keyspaces = [{ name: "app" }];
  const database = new omega.Database("database", { mesh, engine, keyspaces, vitess, ...getEngineSettings(site) });
  const events = access === "event" ? [new omega.EventStream("events", { mesh, topics })] : [];
  const subscriptions = events.map((stream) => stream.with({ consumes: ["user.created"] }));
  const web = new omega.Service("web", { mesh, image, uses: [database, ...subscriptions] });
  const publications = events.map((stream) => stream.with({ publishes: ["user.created"] }));
  const api = new omega.Service("api", { mesh, image, uses: publications });
  const uses = { database: [database], call: [web], event: [api], none: [] }[access];
  for (const [name, command] of Object.entries(jobs)) {
    new omega.Job(name, { mesh, image, command: [command], runs: "once", uses });
  }
}

function planSite(frontEnd: FrontEnd, site: Site, last?: Update): Promise<Update> {
  return updateOf(frontEnd === "program" ? () => declareProgram(site) : createSections(site), last);
}

/** Returns the update with a state that lacks the resources whose URNs match. */
function removeFromState(update: Update, urnPattern: RegExp): Update {
  const entries = Object.entries(update.state).filter(([urn]) => !urnPattern.test(urn));
  return { ...update, state: Object.fromEntries(entries) };
}

/** Returns what `pulumi refresh` against an empty cluster leaves. */
const loseCluster = (update: Update): Update => removeFromState(update, /(\$|::)kubernetes:/);

/** Returns the names of the user's jobs whose planned Job starts a pod. */
function listRunningJobs({ resources }: Update): string[] {
  const jobs = resources.filter(({ urn }) => urn.includes("ServiceJob$kubernetes:batch/v1:Job"));
  const specs = jobs.map(({ name, props }) => ({ name, spec: props.spec as { completions?: number } }));
  expect(specs).not.toEqual([]);
  return specs.filter(({ spec }) => spec.completions !== 0).map(({ name }) => name.replace(/-run-\w+$/, ""));
}

const skipWarning = /skips these jobs[^]*runs: "seed" counts as done/;

describe.each(frontEnds)("a once job of a %s", (frontEnd) => {
  const plan = (site: Site, last?: Update): Promise<Update> => planSite(frontEnd, site, last);
  const postgres: Site = { engine: "postgres" };
  const restored: Site = { engine: "postgres", hasRestore: true };

  describe("on CloudNativePG", () => {
    it.each(["0.5.0", "0.7.1"])("is skipped by a new stack's restore with defaults %s", async (defaultsVersion) => {
      const update = await plan({ ...restored, defaultsVersion });
      expect(listRunningJobs(update)).toEqual([]);
      expect(update.warnings).toMatch(skipWarning);
    });

    it("is skipped by a restore into a new cluster", async () => {
      const update = await plan(restored, loseCluster(await plan(postgres)));
      expect(listRunningJobs(update)).toEqual([]);
      expect(update.warnings).toMatch(skipWarning);
    });

    it("is skipped by a restore after the Cluster and its Job were deleted", async () => {
      const last = removeFromState(await plan(postgres), /v1:Cluster::|::seed-run-/);
      expect(listRunningJobs(await plan(restored, last))).toEqual([]);
    });

    it("is skipped by a restore whose state isn't refreshed yet, as in `up --refresh`", async () => {
      const update = await plan(restored, await plan(postgres));
      expect(listRunningJobs(update)).toEqual([]);
      expect(update.warnings).toMatch(skipWarning);
    });

    it("stays skipped, without a warning, when restore is removed", async () => {
      const update = await plan(postgres, await plan(restored));
      expect(listRunningJobs(update)).toEqual([]);
      expect(update.warnings).not.toContain("skips these jobs");
    });

    it.each([restored, postgres])("is skipped by %j after a restore that ended before the jobs", async (site) => {
      const interrupted = removeFromState(await plan(restored), /omega:index:(Service)?Job/);
      const update = await plan(site, interrupted);
      expect(listRunningJobs(update)).toEqual([]);
      expect(update.warnings).toMatch(skipWarning);
    });

    it("runs if it is added or changed after the restore, while restore is still set", async () => {
      const first = await plan({ ...restored, jobs: { seed: "loaddata", backfill: "old" } });
      const update = await plan({ ...restored, jobs: { seed: "loaddata", backfill: "new", added: "add" } }, first);
      expect(listRunningJobs(update).sort()).toEqual(["added", "backfill"]);
      expect(update.warnings).not.toContain("skips these jobs");
    });

    it("runs in a new cluster without restore, whose database is empty, also after a failed update", async () => {
      const first = await plan(postgres, loseCluster(await plan(restored)));
      const second = await plan(postgres, removeFromState(first, /::seed-run-/));
      expect(listRunningJobs(first)).toEqual(["seed"]);
      expect(listRunningJobs(second)).toEqual(["seed"]);
    });

    it.each(["call", "event"] as const)("is skipped if it reaches the restored rows by %s", async (access) => {
      expect(listRunningJobs(await plan({ ...restored, access }))).toEqual([]);
    });

    it("runs if it can't reach the restored rows", async () => {
      expect(listRunningJobs(await plan({ ...restored, access: "none" }))).toEqual(["seed"]);
    });
  });

  describe.each<[string, Site]>([
    ["Vitess", { engine: "vitess" }],
    ["RDS", { engine: "postgres", isOnEks: true }],
    ["Aurora", { engine: "aurora", isOnEks: true }],
    ["an external database", { engine: "external" }],
  ])("on %s", (_, site) => {
    let first: Update;
    beforeAll(async () => void (first = await plan(site)));

    it("runs in the first update, which records nothing", () => {
      expect(listRunningJobs(first)).toEqual(["seed"]);
      expect(first.resources.filter(({ type }) => type === "omega:index:SkippedJobs")).toEqual([]);
    });

    it("is skipped in a new cluster, where a job that is new runs", async () => {
      const update = await plan({ ...site, jobs: { seed: "loaddata", added: "add" } }, loseCluster(first));
      expect(listRunningJobs(update)).toEqual(["added"]);
      expect(update.warnings).toMatch(skipWarning);
    });

    it("runs again if only its Job was deleted", async () => {
      expect(listRunningJobs(await plan(site, removeFromState(first, /::seed-run-/)))).toEqual(["seed"]);
    });

    it("runs after an update that ended before the job's objects were created", async () => {
      const interrupted = removeFromState(first, /ServiceJob\$/);
      expect(listRunningJobs(await plan(site, interrupted))).toEqual(["seed"]);
    });

    it("runs with a new command in a new namespace", async () => {
      const update = await plan({ ...site, namespace: "store", jobs: { seed: "other" } }, first);
      expect(listRunningJobs(update)).toEqual(["seed"]);
    });
  });
});
