import { join } from "node:path";
import { parse } from "yaml";
import { UserError } from "./shared/errors";
import { readFileIfExists } from "./shared/files";
import { projectRoot } from "./shared/paths";

interface Project {
  name: string;
  /** Path of the program. */
  main: string;
}

/** The project of a folder, as its Pulumi.yaml describes it. */
export function readProject(directory = projectRoot): Project {
  const text = readFileIfExists(join(directory, "Pulumi.yaml"));
  if (text === undefined) {
    throw new UserError(`there is no Pulumi.yaml in ${directory} or above it: change to the folder of your project`);
  }
  const { name, main = "index.ts" } = parse(text) as { name: string; main?: string };
  return { name, main: join(directory, main) };
}

/** `<project>/<stack>` of a stack, which may be said without its project if that is this one. */
export const inProject = (stack: string): string => (stack.includes("/") ? stack : `${readProject().name}/${stack}`);

/** The same without the organization, and without the project if that is this one. @param name as the engine says it */
export function fromHere(name: string): string {
  const [stack = "", project = readProject().name] = name.split("/").reverse();
  return project === readProject().name ? stack : `${project}/${stack}`;
}
