import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { readFileIfExists } from "../shared/files";
import { packageRoot, projectRoot } from "../shared/paths";

/**
 * The outputs of a resource type, or the results of a function, as its installed SDK declares them: the TypeScript type of each.
 * Empty if no SDK has the token where Pulumi's generator puts it.
 *
 * @param token e.g. `aws:sqs/queue:Queue` or `aws:ec2/getAmi:getAmi`
 */
export function declaredOutputs(token: string): Map<string, string> {
  const [owner = "", module = "", name = ""] = token.split(":");
  const sdk = sdkFolder(owner);
  if (sdk === undefined || !/^\w+$/.test(name)) return new Map();
  const folder = module.split("/")[0]?.replace(/^index$/, "") ?? "";
  const text = readFileIfExists(join(sdk, folder, `${name[0]?.toLowerCase()}${name.slice(1)}.d.ts`)) ?? "";
  const body = new RegExp(`^export (?:declare class ${name}|interface ${name}Result) [^]*?^}`, "im").exec(text)?.[0];
  const fields = [...(body ?? "").matchAll(/^ {4}readonly (\w+)\??: (?:pulumi\.Output<)?(.*?)>?;?$/gm)];
  return new Map(fields.map(([, field = "", type = ""]) => [field, type]));
}

function sdkFolder(owner: string): string | undefined {
  for (const from of [projectRoot, packageRoot]) {
    for (const scope of ["@pulumi", "@pulumiverse"]) {
      try {
        return dirname(createRequire(join(from, "index.js")).resolve(`${scope}/${owner}/package.json`));
      } catch {
        // It may be in the next place.
      }
    }
  }
  return undefined;
}
