import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const components = join(__dirname, "../../components");
const folder = join(__dirname, "code-examples");

/** What examples take from the program around them. */
const context = `
declare const bus: import("omega-platform").EventBus;
declare const plan: import("omega-platform").EventPlan;
declare const topics: import("omega-platform").TopicDeclaration[];
declare const contracts: import("omega-platform").ServiceContract[];
declare const schemas: import("omega-platform").EventSchema[];
declare const provider: import("@pulumi/pulumi").ProviderResource;
`;

/** Writes the example of each exported component's comment to a file of its own, for the compiler. */
function writeExamples(): string[] {
  const entryPoints = ["", "edge", "events", "service"].map((path) => join(components, path, "index.ts"));
  const exported = new Set(entryPoints.flatMap((file) => readFileSync(file, "utf8").match(/\b[A-Z]\w+/g) ?? []));
  const missing: string[] = [];
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  for (const file of readdirSync(components, { recursive: true, encoding: "utf8" })) {
    if (!file.endsWith(".ts")) continue;
    const text = readFileSync(join(components, file), "utf8");
    for (const { 1: name = "", index } of text.matchAll(
      /^export class (\w+)(?:<[^>]*>)? extends pulumi\.ComponentResource/gm,
    )) {
      if (!exported.has(name)) continue;
      const comment = text.slice(text.lastIndexOf("/**", index), index);
      const [, example] = /@example\n([^]*?)\n \*\//.exec(comment) ?? [];
      if (example === undefined) missing.push(`components/${file}: ${name} has no @example`);
      else writeFileSync(join(folder, `${name}.ts`), `${example.replaceAll(/^ \* ?/gm, "")}\n${context}`);
    }
  }
  return missing;
}

const missing = writeExamples();
if (missing.length > 0) {
  console.error(missing.join("\n"));
  process.exitCode = 1;
}
