import * as pulumi from "@pulumi/pulumi";
import type { PlannedResource } from "../../../cli/plan/plan";
import { differencesOf } from "../../../scripts/upgrades/plan-differences";
import { kindOf } from "../../../cli/shared/urn";
import { holdsData, isReplacedByUpdates } from "../conventions/protection";
import { bookshop, type Edit, edits, type Engine, engines } from "./bookshop";
import { resourcesOf } from "./planned";

jest.setTimeout(120_000);

const planned = (engine: Engine, edit?: Edit) => resourcesOf(() => bookshop(engine, edit, { protect: true }));
const titleOf = ({ type, name }: PlannedResource) => `${kindOf(type)} ${name}`;

/** Protected resources that the update would replace or delete. */
function refused(before: PlannedResource[], after: PlannedResource[]): string[] {
  const protectedOnes = new Set(before.filter(({ isProtected }) => isProtected).map(titleOf));
  return differencesOf({ resources: before, outputs: {} }, { resources: after, outputs: {} }, new Set())
    .filter(({ what }) => what === "gone" || what === "replaced")
    .map(({ kind, name }) => `${kind} ${name}`)
    .filter((title) => protectedOnes.has(title));
}

describe.each(engines)("with `protect` on all classes, and %s", (engine) => {
  let before: PlannedResource[];
  beforeAll(async () => {
    before = await planned(engine);
  });

  test("data is protected, although `protectData` is off", () => {
    const data = before.filter(holdsData);
    const kinds = ["Kafka", "KafkaTopic", "Dragonfly", "Namespace", "PersistentVolumeClaim", "R2Bucket"];
    expect(data.map(({ type }) => kindOf(type))).toEqual(expect.arrayContaining(kinds));
    expect(data.filter(({ isProtected }) => !isProtected).map(titleOf)).toEqual([]);
  });

  test("nothing is protected that is replaced when its content changes", () => {
    expect(before.filter(({ type, isProtected }) => isProtected && isReplacedByUpdates(type)).map(titleOf)).toEqual([]);
  });

  const ofDatabase: Edit[] = ["new service", "no uses", "new table"];
  test.each(engine === "postgres" ? edits : ofDatabase)("an update passes: %s", async (edit) => {
    const after = await planned(engine, edit);
    expect(refused(before, after)).toEqual([]);
    // The way back of these two deletes topics.
    if (edit !== "new service" && edit !== "new topic") expect(refused(after, before)).toEqual([]);
  });
});

test("a consumer's dead letters are protected, and its retry topics aren't", async () => {
  const gone = refused(await planned("external", "new service"), await planned("external"));
  expect(gone.filter((title) => title.startsWith("KafkaTopic"))).toEqual([expect.stringContaining("dead")]);
});

test("`protect` on a parent does the same", async () => {
  const below = await resourcesOf(() => {
    const parent = new pulumi.ComponentResource("acme:index:Shop", "shop", {}, { protect: true });
    bookshop("postgres", undefined, { parent });
  });
  const protectedIn = (all: PlannedResource[]) =>
    all
      .filter(({ isProtected }) => isProtected)
      .map(titleOf)
      .sort();
  expect(protectedIn(below)).toEqual([...protectedIn(await planned("postgres")), "Shop shop"].sort());
});
