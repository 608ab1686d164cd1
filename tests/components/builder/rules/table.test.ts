import { isRecord } from "../../../../components/shared/records";
import type { Sketch } from "../front-ends";
import { frontEnds, sketchUpdate, sketchVerdict, type Update } from "../next-update";
import {
  cache,
  database,
  events,
  far,
  gateway,
  home,
  onAws,
  plain,
  refused,
  type Row,
  toleratedInPrograms,
  warned,
} from "./mistakes";
import { shop, unsafeEdits } from "./unsafe-edits";

/** The guard of the brokers' volumes trusts only what Strimzi has confirmed. */
function confirmed(update: Update): Update {
  const { urn, props } = update.named("events-kafka")!;
  const metadata = { ...(isRecord(props.metadata) ? props.metadata : {}), generation: 1 };
  const status = { observedGeneration: 1, conditions: [{ type: "Ready", status: "True" }] };
  return { ...update, state: { ...update.state, [urn]: { ...props, metadata, status } } };
}

describe.each(frontEnds)("a %s", (frontEnd) => {
  const isProgram = frontEnd === "program";

  function expectLine(text: string, [, , paths, reason]: Row): void {
    const place = `${paths[frontEnds.indexOf(frontEnd)]}: `;
    expect(text).toContain(place);
    const reasons = text.split("\n").flatMap((line) => line.split(place).slice(1));
    expect(reasons.join("\n")).toMatch(reason);
  }

  test.each<[string, Sketch]>([
    ["a service", plain],
    ["a database", database({})],
    ["RDS", onAws(database({}))],
    ["a cache", cache({})],
    ["Kafka", events({})],
    ["a gateway", gateway({})],
  ])("with %s and no mistake passes the rules", async (_, sketch) => {
    const { refusal, warnings } = await sketchVerdict(frontEnd, sketch);
    const ofStackFiles = /warnings?:$|nobody can call it|sample's values|also installs|installs .* too/;
    expect(refusal).toBe("");
    expect(warnings.split("\n").filter((line) => line !== "" && !ofStackFiles.test(line))).toEqual([]);
  });

  test.each(isProgram ? refused : [...refused, ...toleratedInPrograms])("is refused with %s", async (...row) => {
    const [, sketch] = row;
    expectLine((await sketchVerdict(frontEnd, sketch)).refusal, row);
  });

  test.each(isProgram ? [...warned, ...toleratedInPrograms] : warned)("is warned of %s", async (...row) => {
    const [, sketch] = row;
    const { refusal, warnings } = await sketchVerdict(frontEnd, sketch);
    expect(refusal).toBe("");
    expectLine(warnings, row);
  });

  test("is warned of a variable that its store sets, and of a misspelt reference", async () => {
    const configuration = { DATABASE_URL: "postgresql://own", COPY: "$(DATABSE_URL)", FINE: "$(DATABASE_URL)" };
    const { warnings } = await sketchUpdate(frontEnd, database({}, { configuration }));
    expect(warnings).toContain("configuration.DATABASE_URL: is ignored, because the platform sets this variable");
    expect(warnings).toMatch(/configuration.COPY: \$\(DATABSE_URL\) isn't defined.*did you mean DATABASE_URL\?/);
    expect(warnings).not.toContain("FINE");
  });

  describe("that is deployed", () => {
    let last: Update;
    beforeAll(async () => {
      last = confirmed(await sketchUpdate(frontEnd, shop));
    });

    test("passes without an edit", async () => {
      const { refusal, warnings } = await sketchVerdict(frontEnd, { ...shop, allowDataRenames: false }, last);
      expect(refusal).toBe("");
      expect(warnings).not.toContain("This change");
    });

    test.each(unsafeEdits)("is refused with %s", async (...row) => {
      const [, sketch] = row;
      expectLine((await sketchVerdict(frontEnd, sketch, last)).refusal, row);
    });
  });

  test("with a deployed Aurora is refused with a second region", async () => {
    const last = await sketchUpdate(frontEnd, onAws(database({ engine: "aurora" })));
    const global = database({ engine: "aurora", aurora: { primaryRegion: "home", failoverOrder: ["far"] } });
    const { refusal } = await sketchVerdict(frontEnd, onAws(global, [home, far]), last);
    expect(refusal).toMatch(/keyspaces: "database" was created for one region.*set spansRegions: false in app/);
  });
});
