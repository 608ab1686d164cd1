import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { projectRoot } from "../../cli/shared/paths";
import { madeUpImages } from "../../stack-file/images";
import { readStack, withImages } from "../../stack-file/stack";
import { filtered, type Settings } from "../../stack-file/values";
import { parseStackFile } from "../../stack-file/project";

const pathOf = (stack: string): string => join(projectRoot, `Pulumi.${stack}.yaml`);

/** A sample's sections as one file would have them: with what it inherits and patches, and with made-up digests for its builds. */
export function sampleSections(stack: string, path = pathOf(stack)): Settings {
  const file = parseStackFile(stack, readFileSync(path, "utf8"), projectRoot);
  const config = withImages(file.config, madeUpImages(readStack(projectRoot, stack, file).images));
  const { sections } = readStack(projectRoot, stack, { ...file, config });
  return filtered(sections, (key) => key !== "inherits" && key !== "images");
}

/** The same as a file's `config`, for a test that takes parts away. It inherits nothing. */
export function standaloneConfig(stack: string, path = pathOf(stack)): Settings {
  const { config } = parse(readFileSync(path, "utf8")) as { config: Settings };
  const sections = Object.entries(sampleSections(stack, path)).map(([key, value]) => [`omega:${key}`, value]);
  const own = filtered(config, (key) => key !== "omega:inherits" && key !== "omega:servicePatches");
  return { ...own, ...Object.fromEntries(sections) };
}

/** On MSK a schema registry needs a PostgreSQL, because its own client can't sign in to the brokers. */
export const registryOnMsk = {
  database: {
    host: "registry.{region}.shop.example",
    username: "registry",
    password: { secretName: "schema-registry-database", key: "password" },
  },
};
