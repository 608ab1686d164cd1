import { loadProgram } from "../../../cli/plan/program";
import { projectRoot } from "../../../cli/shared/paths";
import { assortment, region } from "../../stacks/teams/sections";
import { Town } from "../../stacks/teams/town";
import { TestRehearsal } from "../support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
afterAll(() => rehearsal.remove());

test("a region whose cluster can't be reached is one error in the preview", async () => {
  const { outputs } = await new Town().update("town", region);
  await (await rehearsal.stack("town", () => Promise.resolve(outputs))).up();
  const team = await rehearsal.stack("town-assortment", loadProgram(projectRoot));
  const settings = Object.entries(assortment).map(([key, value]) => [
    `omega:${key}`,
    { value: typeof value === "string" ? value : JSON.stringify(value) },
  ]);
  await team.setAllConfig(Object.fromEntries(settings) as Parameters<typeof team.setAllConfig>[0]);
  const errors: string[] = [];
  const preview = team.preview({
    onEvent: ({ diagnosticEvent: event }) => {
      if (event?.severity === "error") errors.push(event.message);
    },
  });
  await expect(preview).rejects.toThrow("unreachable");
  expect(errors).toEqual([expect.stringContaining("unreachable"), expect.stringContaining("preview failed")]);
});
