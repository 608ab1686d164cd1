import type { Sketch } from "../../components/builder/front-ends";
import {
  atStep,
  keyspace,
  renamedKeyspace,
  shop,
  table,
  unsafeEdits,
  withKeyspace,
} from "../../components/builder/rules/unsafe-edits";
import { succeeded } from "../support";
import { EditedProject, frontEnds } from "./edited-project";

jest.setTimeout(900_000);

// tests/components/builder/rules/table.test.ts has all edits. This guard also reads the status that the cluster has written.
const onEngine = unsafeEdits.filter(([edit]) => edit === "smaller volumes for the brokers");

describe.each(frontEnds)("a %s that 0.4.0 deployed", (frontEnd) => {
  const project = new EditedProject(frontEnd);
  beforeAll(() => succeeded(project.apply(shop, "0.4.0")));
  afterAll(() => project.remove());

  async function expectRefusal(sketch: Sketch, message: string): Promise<void> {
    const before = project.state();
    const { code, output } = await project.apply(sketch);
    expect(output).toContain(message);
    expect(output).not.toMatch(/^ +at /m);
    expect(code).toBe(1);
    expect(project.state()).toEqual(before);
  }

  test.each(onEngine)("refuses %s, and changes nothing", (_, sketch, paths, reason) =>
    expectRefusal(sketch, `${paths[frontEnds.indexOf(frontEnd)]}: ${reason}`),
  );

  test("only warns of a renamed keyspace, unless it is a new project", async () => {
    const output = await succeeded(project.write(renamedKeyspace(shop)).omega("preview"));
    expect(output).toContain('keyspaces: no longer has "app"');
  });

  test("goes on with a resharding that 0.4.0 began, one step after the other", async () => {
    await succeeded(project.apply(atStep("copy"), "0.4.0"));
    await expectRefusal(atStep("complete"), "needs a successful update with reshardStep: switch first");
    await succeeded(project.apply(atStep("switch")));
    await expectRefusal(withKeyspace({ shards: 4 }), "a resharding is under way");
    const tables = [...keyspace.tables, table("notes")];
    const withTable = withKeyspace({ reshardTo: 4, reshardStep: "complete", tables });
    await expectRefusal(withTable, "can't change during a resharding");
    await succeeded(project.apply(atStep("complete")));
    await succeeded(project.apply(withKeyspace({ shards: 4 })));
    await expectRefusal(shop, "was 4 and can't be changed in place");
  });
});
