import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { storedResources } from "../../../cli/plan/stored-state";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { projectRoot } from "../../../cli/shared/paths";
import { sectionsOf, type Sketch } from "../../components/builder/front-ends";
import { type Outcome, ProjectCopy } from "../support";

export const frontEnds = ["stack file", "program"] as const;
export type FrontEnd = (typeof frontEnds)[number];

/** The releases with the classes. */
const commits = { "0.4.0": "78ea29ac", "0.5.0": "98244575", "0.6.0": "3cc27a64" };
type Release = keyof typeof commits;

const programs = {
  "stack file": (platform: string) => `import { platform } from "${platform}/stacks";
export = () => platform(__dirname);
`,
  program: (platform: string) => `import * as classes from "${platform}/components";
import { declare } from "./front-ends";
import sketch from "./sketch.json";
declare(sketch, classes);
`,
};

/** A project whose stack `dev` follows a sketch, on real Pulumi and a real API server. Pods and operators are simulated. */
export class EditedProject extends ProjectCopy {
  constructor(private readonly frontEnd: FrontEnd) {
    super();
    copyFileSync(join(projectRoot, "tests/components/builder/front-ends.ts"), join(this.root, "front-ends.ts"));
  }

  /** The folder with a release's sources, from the project's root. */
  sourcesOf(release: Release): string {
    const cwd = join(this.root, release);
    mkdirSync(cwd, { recursive: true });
    const folders = ["components", "stacks", "stack-file", "templates", "package.json"];
    const input = execFileSync("git", ["archive", commits[release], ...folders], {
      cwd: projectRoot,
      maxBuffer: Infinity,
    });
    execFileSync("tar", ["-x"], { cwd, input });
    return `./${release}`;
  }

  /** Makes the program import this version of the platform. */
  use(version: Release | "current"): this {
    const platform = version === "current" ? "." : this.sourcesOf(version);
    writeFileSync(join(this.root, "index.ts"), programs[this.frontEnd](platform));
    return this;
  }

  /** @param sections further ones, for a stack file */
  write(sketch: Sketch, version: Release | "current" = "current", sections: object = {}): this {
    const all = this.frontEnd === "program" ? {} : { ...sectionsOf(sketch), ...sections };
    const config = Object.fromEntries(Object.entries(all).map(([key, value]) => [`omega:${key}`, value]));
    writeFileSync(join(this.root, "Pulumi.dev.yaml"), stringify({ config }));
    writeFileSync(join(this.root, "sketch.json"), JSON.stringify(sketch));
    return this.use(version);
  }

  /** An update without a preview, which could hide a late refusal. */
  apply(sketch: Sketch, version?: Release): Promise<Outcome> {
    return this.write(sketch, version).update();
  }

  /** Everything that an update could change in the state, except the stack's own outputs. */
  state(): string[] {
    const resources = storedResources(rehearsalPaths(this.rehearsal), "dev").filter(({ custom }) => custom);
    // Pulumi encrypts each secret anew whenever it writes the state. The time of the last change stands for its value.
    const withoutCiphertext = (key: string, value: unknown): unknown => (key === "ciphertext" ? undefined : value);
    const lines = resources.map((resource) => {
      const { urn, id, inputs } = resource;
      return JSON.stringify([urn, id, Reflect.get(resource, "modified"), inputs], withoutCiphertext);
    });
    return lines.sort();
  }
}
