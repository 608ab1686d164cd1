/** A stack by its name, as the commands read it. */

import { existsSync } from "node:fs";
import { parseStackFile, type StackFile, stackFilePath, stackNames } from "../../stack-file/project";
import { readStack, type Stack } from "../../stack-file/stack";
import { readYaml } from "../../stack-file/yaml";
import { option } from "../shared/command-line";
import { UserError } from "../shared/errors";

export { type StackFile, stackNames };

export function readStackFile(directory: string, stack: string): StackFile {
  const file = stackFilePath(directory, stack);
  if (!existsSync(file)) {
    const stacks = stackNames(directory);
    const fix =
      stacks.length === 0
        ? `create ${file}, e.g. with the line "config: {}"`
        : `stacks here: ${stacks.join(", ")} (${option("stack")})`;
    throw new UserError(`there is no stack "${stack}"; ${fix}`);
  }
  return parseStackFile(stack, readYaml(file), directory);
}

/** With its errors, for a command that also plans it. Others take `checkedStack`. */
export const stackIn = (directory: string, name: string): Stack =>
  readStack(directory, name, readStackFile(directory, name));

/** Lines of a stack's configuration and of those that it inherits from, without empty ones and comments. */
export function configurationLines({ layers }: Stack): { own: number; inherited: number } {
  const [own = 0, ...others] = layers.map(
    ({ file }) =>
      readYaml(file)
        .split("\n")
        .filter((line) => line.startsWith(" ") && !/^\s*(#|$)/.test(line)).length,
  );
  return { own, inherited: others.reduce((sum, lines) => sum + lines, 0) };
}
