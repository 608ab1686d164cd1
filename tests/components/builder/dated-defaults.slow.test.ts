import { defaultsHint } from "../../../cli/plan/defaults-hint";
import * as classes from "../../../components";
import { images } from "../../../components/shared/images";
import { sectionsOf, type Sketch } from "./front-ends";
import { frontEnds, sketchUpdate, type Update, updateOf } from "./next-update";

// tests/e2e/long/dated-defaults has the real engine.

const topics = [{ name: "orders", events: ["order.*"] }];
const keyspaces = [{ name: "shop", tables: [] }];

/** @param isOn the value of the stores' three switches. Default: they aren't set */
const shop = (defaultsVersion: string | undefined, isOn?: boolean): Sketch => ({
  namespace: "shop",
  defaultsVersion,
  events: { topics, usersWithBrokers: isOn },
  database: { engine: "vitess", keyspaces, etcdAcrossZones: isOn, deleteExpired: isOn },
  services: [{ name: "web", keyspace: "shop", publishes: ["order.*"] }],
});
const latest = shop("0.7.1");
const switches = ["usersWithBrokers", "etcdAcrossZones", "deleteExpired"];

/** The switches whose effect the planned objects have. */
function switchedOn(update: Update): string[] {
  const { globalLockserver } = update.named("database-cluster")!.props.spec as { globalLockserver: object };
  const effects: Record<string, boolean> = {
    usersWithBrokers: !JSON.stringify(update.named("events-kafka")!.props).includes("watchedNamespace"),
    etcdAcrossZones: JSON.stringify(globalLockserver).includes("requiredDuringScheduling"),
    deleteExpired: update.named("database-prune-backups") !== undefined,
  };
  return switches.filter((name) => effects[name]);
}

function vitessImages({ resources }: Update): string[] {
  const objects = JSON.stringify(resources.map(({ props }) => props));
  return [...new Set(objects.match(/docker\.io\/vitess\/lite:[\w.]+/g))];
}

const warnedOf = ({ warnings }: Update): string[] => switches.filter((name) => warnings.includes(name));

describe.each(frontEnds)("in a %s", (frontEnd) => {
  const update = (sketch: Sketch, last?: Update): Promise<Update> => sketchUpdate(frontEnd, sketch, last);
  let old: Update;
  let fresh: Update;
  beforeAll(async () => {
    old = await update(shop(undefined, false));
    fresh = await update(latest);
  });

  test("without a version the stores have their released defaults, and one line names the setting", async () => {
    const plain = await update(shop(undefined));
    expect(switchedOn(plain)).toEqual(frontEnd === "program" ? ["etcdAcrossZones", "deleteExpired"] : []);
    expect(warnedOf(plain)).toEqual([]);
    const setting = frontEnd === "program" ? '"0.7.1" on Mesh "mesh"' : 'omega:defaultsVersion: "0.7.1"';
    expect(defaultsHint(plain, sectionsOf(shop(undefined)))).toContain(setting);
    expect(defaultsHint(fresh, sectionsOf(latest))).toBeUndefined();
  });

  test("new stores get all switches, and keep them", async () => {
    for (const each of [fresh, await update(latest, fresh)]) {
      expect(switchedOn(each)).toEqual(switches);
      expect(warnedOf(each)).toEqual([]);
    }
  });

  test("only the version updates Vitess, with all its Jobs, also where it is deployed", async () => {
    expect(vitessImages(old)).toEqual(["docker.io/vitess/lite:v24.0.4"]);
    expect(vitessImages(fresh)).toEqual([images.vitess]);
    expect(vitessImages(await update(latest, old))).toEqual([images.vitess]);
  });

  test("a key that is set wins", async () => {
    expect(switchedOn(await update(shop("0.6.0", false)))).toEqual([]);
    expect(switchedOn(await update(shop("0.6.0", true), old))).toEqual(switches);
  });

  test("raising it deletes nothing, and names what the deployed stores don't get", async () => {
    const raised = await update(latest, old);
    expect(switchedOn(raised)).toEqual([]);
    expect(warnedOf(raised)).toEqual(switches);
    expect(Object.keys(raised.state)).toEqual(expect.arrayContaining(Object.keys(old.state)));
    expect(switchedOn(await update(latest, raised))).toEqual([]);
  });

  test("the version can replace the keys of a deployed stack", async () => {
    const replaced = await update(latest, await update(shop(undefined, true)));
    expect(switchedOn(replaced)).toEqual(switches);
    expect(warnedOf(replaced)).toEqual([]);
  });

  test("the backups of a lost cluster stay", async () => {
    const remaining = Object.entries(old.state).filter(([urn]) => !urn.includes("kubernetes:"));
    const rebuilt = await update(latest, { ...old, state: Object.fromEntries(remaining) });
    expect(switchedOn(rebuilt)).toEqual(["usersWithBrokers", "etcdAcrossZones"]);
  });

  test("etcd doesn't wait for a third zone", async () => {
    const inTwoZones = await update({
      ...latest,
      database: { engine: "vitess", keyspaces, zones: ["a", "b"], durability: "semi_sync" },
    });
    expect(switchedOn(inTwoZones)).toEqual(["usersWithBrokers", "deleteExpired"]);
  });

  test("a rename is refused, unless the key allows it", async () => {
    const renamed = { ...latest, events: { topics: [{ name: "purchases", events: ["order.*"] }] } };
    await expect(update(renamed, fresh)).rejects.toThrow("set allowDataRenames to true");
    expect((await update({ ...renamed, allowDataRenames: true }, fresh)).warnings).toContain("at risk");
  });

  test("lowering it keeps the switches, and no key moves Kafka's users back", async () => {
    expect(switchedOn(await update(shop("0.5.0"), fresh))).toEqual(switches);
    await expect(update(shop("0.5.0", false), fresh)).rejects.toThrow("usersWithBrokers: was true");
  });

  test.each(["9.0.0", 0.6])("the version %j is refused", async (version) => {
    await expect(update(shop(version as string))).rejects.toThrow(/defaultsVersion: must be one of "0.5.0".*upgrade/);
  });
});

test("a program that takes over a stack file's stores leaves them as they are", async () => {
  const program = (): void => {
    const mesh = new classes.Mesh("shop", { defaultsVersion: "0.6.0", fromStackFile: true });
    const zones = ["local-1a", "local-1b", "local-1c"];
    const vitess = { zones, backups: { bucket: "backups", region: "local-1", folder: "shop" } };
    const database = new classes.Database("database", { mesh, engine: "vitess", keyspaces, vitess });
    const events = new classes.EventStream("events", { mesh, topics });
    const uses = [database, events.with({ publishes: ["order.*"] })];
    new classes.Service("web", { mesh, image: "registry.example.com/app:1.0.0", replicas: 2, uses });
  };
  const deployed: Sketch = { ...shop(undefined), database: { engine: "vitess", keyspaces, folder: "shop" } };
  const taken = await updateOf(program, await sketchUpdate("stack file", deployed));
  expect(switchedOn(taken)).toEqual([]);
  expect(warnedOf(taken)).toEqual(switches);
});
