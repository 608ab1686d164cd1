import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { componentExamples, manualSections } from "./component-examples";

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

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder);
writeFileSync(join(folder, "reuse.ts"), [...manualSections().values()].join("\n"));
// Each gets a file of its own, for the compiler.
for (const { name, file, source } of componentExamples()) {
  if (source !== undefined) writeFileSync(join(folder, `${name}.ts`), `${source}\n${context}`);
  else {
    console.error(`components/${file}: ${name} has no @example`);
    process.exitCode = 1;
  }
}
