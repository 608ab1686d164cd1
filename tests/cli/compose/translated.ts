import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { fromCompose } from "../../../cli/compose/stack";
import { parseYaml } from "../../../stack-file/yaml";

const root = mkdtempSync(join(tmpdir(), "omega-compose-"));
afterAll(() => rmSync(root, { recursive: true }));

export type Texts = Record<string, string | Buffer>;

export function folderWith(files: Texts): string {
  const folder = mkdtempSync(join(root, "app-"));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

type Workload = Record<string, unknown> & { name: string; configuration?: Record<string, string> };

/** The stack for files in a new folder, as Pulumi reads it. A text is `compose.yaml`. */
export function translated(files: string | Texts, from = ["compose.yaml"], shell: NodeJS.ProcessEnv = {}) {
  const folder = folderWith(typeof files === "string" ? { "compose.yaml": files } : files);
  const local = (text: string) => text.replaceAll(`${relative(process.cwd(), folder)}/`, "");
  try {
    const paths = from.map((file) => join(folder, file));
    const { stackFile, report, exemptions } = fromCompose(paths, "config:\n  omega:services: []\n", folder, shell);
    const { config } = parseYaml("stack", stackFile).value as { config: Record<string, Workload[]> };
    const all = [...(config["omega:services"] ?? []), ...(config["omega:jobs"] ?? [])];
    const named = (name: string): Workload => all.find((each) => each.name === name) ?? { name: "missing" };
    /** The places below the remark that has these words. */
    const placesOf = (words: string): string[] => {
      const remarks = local(report).split(/^ {2}(?! )/m);
      const found = remarks.filter((each) => each.split("\n")[0]?.includes(words));
      return found.flatMap((each) => each.match(/(?<=^ {4}).*/gm) ?? []);
    };
    return { stackFile, config, report: local(report), exemptions, named, placesOf };
  } catch (error) {
    if (error instanceof Error) error.message = local(error.message);
    throw error;
  }
}
