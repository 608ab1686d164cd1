import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LiteralCli } from "../literal";
import { installed, pack } from "../packed";
import { succeeded, TestRehearsal } from "../support";

jest.setTimeout(900_000);

const rehearsal = new TestRehearsal();
const folder = mkdtempSync(join(tmpdir(), "omega-linked-"));
afterAll(async () => {
  await rehearsal.remove();
  rmSync(folder, { recursive: true, force: true });
});

test("the example of a queue compiles under Pulumi's own language host, which refuses a wrong type", async () => {
  const project = await installed("examples/linked-queue", await pack(folder), join(folder, "project"));
  const cli = await LiteralCli.of(rehearsal, [], true);
  const add = (code: string) => appendFileSync(join(project, "index.ts"), `${code}\n`);
  add(`void async function unused() {
    const { namespace, providers } = await platform(__dirname);
    const known: pulumi.Input<string> = namespace;
    new pulumi.ComponentResource("acme:index:Own", "own", { known }, { providers });
  };`);
  await succeeded(cli.run(project, "stack", "init", "dev"));
  expect(await succeeded(cli.run(project, "preview"))).toMatch(/aws:iam:RolePolicy +mailer-policy +create/);

  add("void platform(__dirname, { links: { mails: { variables: { PORT: 25 } } } });");
  expect(await cli.run(project, "preview")).toMatchObject({ output: expect.stringContaining("error TS2322") });
});
