import { join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";
import { parseStackFile, type StackFile } from "../../stack-file/project";
import { readYaml } from "../../stack-file/yaml";

export const fullStackPath = join(__dirname, "full-stack.yaml");

/** A stack `dev` that has nearly every section, and inherits nothing. */
export const fullStack = (): StackFile => parseStackFile("dev", readYaml(fullStackPath), projectRoot);
