import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseDocument, visit } from "yaml";
import { edited } from "../../stack-file/edit";
import { projectRoot } from "../../cli/shared/paths";
import { parseStackFile } from "../../stack-file/project";
import { provideTools } from "../harness/tools";

// The stack file belongs to Pulumi's CLI: `stack init` and `config set` write it anew.

jest.setTimeout(120_000);

const listed = (...patterns: string[]) =>
  execFileSync("git", ["ls-files", ...patterns], { cwd: projectRoot, encoding: "utf8" })
    .trim()
    .split("\n");
const read = (file: string) => readFileSync(join(projectRoot, file), "utf8");

const folder = mkdtempSync(join(tmpdir(), "omega-rewritten-"));
const file = join(folder, "Pulumi.any.yaml");
let pulumi = "";

function cli(...argv: string[]): void {
  const own = { PULUMI_HOME: folder, PULUMI_BACKEND_URL: `file://${folder}`, PULUMI_CONFIG_PASSPHRASE: "test" };
  execFileSync(pulumi, argv, { cwd: folder, env: { ...process.env, ...own, PULUMI_SKIP_UPDATE_CHECK: "true" } });
}

beforeAll(async () => {
  ({ pulumi } = await provideTools(["pulumi"]));
  writeFileSync(join(folder, "Pulumi.yaml"), "name: any\nruntime: nodejs\n");
  cli("stack", "init", "any");
});
afterAll(() => rmSync(folder, { recursive: true }));

/** The CLI puts a key's own `true` or `false` in quotes. Programs get such a value as a text either way. */
const configOf = (text: string) =>
  Object.fromEntries(
    Object.entries(parseStackFile("any", text).config).map(([key, value]) => [
      key,
      typeof value === "boolean" ? String(value) : value,
    ]),
  );

/** The CLI replaces each alias by a copy, so a later change of the anchor reaches nothing. */
function aliasesIn(text: string): string[] {
  const found: string[] = [];
  visit(parseDocument(text), { Alias: (_, { source }) => void found.push(source) });
  return found;
}

test.each(listed("*Pulumi.*.yaml"))("%s means the same after the CLI has rewritten it", (shipped) => {
  const text = read(shipped);
  expect(aliasesIn(text)).toEqual([]);
  writeFileSync(file, text);
  cli("config", "set", "--stack", "any", "--path", "omega:images.probe", "v1");
  const rewritten = readFileSync(file, "utf8");
  // The CLI and `omega-platform build` agree, before and after it.
  expect(configOf(rewritten)).toEqual(configOf(edited(shipped, text, [{ path: ["images", "probe"], value: "v1" }])));
  expect(configOf(rewritten)).toMatchObject(configOf(text));
  expect(edited(shipped, rewritten, [{ path: ["images", "probe"], value: "v2" }])).toBe(
    rewritten.replace("probe: v1", "probe: v2"),
  );
});

test("no example of the manual has an alias", () => {
  const blocks = listed("*.md").flatMap((page) => [...read(page).matchAll(/```yaml\n([^]*?)```/g)]);
  expect(blocks.length).toBeGreaterThan(20);
  expect(blocks.flatMap(([, text = ""]) => aliasesIn(text))).toEqual([]);
});
