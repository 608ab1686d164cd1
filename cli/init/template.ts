import { readdirSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { UserError } from "../shared/errors";
import { packageRoot } from "../shared/paths";
import { type Files, filesIn, jsonFile } from "./files";

const templates = join(packageRoot, "templates");

/** The newest SDK that the tests run, and the oldest Node that it supports. The templates name the last one for Node 20. */
export const currentSdk = { version: "3.279.0", node: 22 };

/** The lines of the templates' .gitignore, a file that npm leaves out of packages. */
export const ignored = ["node_modules/", ".rehearsal/", "dist/", "*.key", "!omega-platform-*.tgz"];

interface Choices {
  name: string;
  /** The platform as a dependency: a version, or its archive. */
  platform: string;
  /** Its major version. */
  node: number;
}

/** A template's files, filled in as by `pulumi new`, with the platform and an SDK for that Node. */
export function projectFrom(
  template: string,
  { name, platform, node }: Choices,
): { files: Files; description: string } {
  const known = readdirSync(templates);
  if (!known.includes(template)) {
    const fix = `For a project of that name, write --name ${template}, or --dir ${template} for its folder`;
    throw new UserError(`there is no template "${template}": ${known.join(", ")}. ${fix}`);
  }
  const files = filesIn(join(templates, template));
  files.delete(".gitignore");

  const project = parseDocument(String(files.get("Pulumi.yaml")));
  const description = String(project.getIn(["template", "description"]));
  project.set("name", name);
  project.set("description", description);
  const prefix = ["config", "omega:namespacePrefix", "value"];
  if (project.hasIn(prefix)) project.setIn(prefix, name);
  project.delete("template");
  files.set("Pulumi.yaml", Buffer.from(project.toString({ lineWidth: 0 })));

  const manifest = JSON.parse(String(files.get("package.json"))) as { dependencies: object };
  const dependencies = {
    ...manifest.dependencies,
    ...(node >= currentSdk.node && { "@pulumi/pulumi": `^${currentSdk.version}` }),
    "omega-platform": platform,
  };
  files.set("package.json", jsonFile({ ...manifest, dependencies }));
  return { files, description };
}
