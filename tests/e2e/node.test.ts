import { projectRoot } from "../../cli/shared/paths";
import { provideTools } from "../harness/tools";
import { run } from "./support";

jest.setTimeout(300_000);

test("a plan is the same on the newest Node with long-term support", async () => {
  const tools = await provideTools(["node-lts"]);
  const plan = (node: string) => run(node, ["bin/omega-platform.js", "plan", "--stack", "dev"], { cwd: projectRoot });
  const [newest, ours] = [await plan(tools["node-lts"]), await plan(process.execPath)];
  expect(newest).toEqual(ours);
  expect(newest.code).toBe(0);
});
