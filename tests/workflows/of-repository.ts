import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";

const filesIn = (folder: string): string[] =>
  readdirSync(join(projectRoot, folder))
    .filter((file) => file.endsWith(".yml"))
    .map((file) => join(projectRoot, folder, file));

/** Those that GitHub runs. */
export const activeWorkflows = filesIn(".github/workflows");
/** With those that need accounts, and run only when somebody copies them. */
export const allWorkflows = [...activeWorkflows, ...["examples/workflows", "tests/real"].flatMap(filesIn)];

/** The path of a workflow, e.g. of `drift.yml`. */
export function workflowPath(name: string): string {
  const path = allWorkflows.find((each) => basename(each) === name);
  if (path === undefined) throw new Error(`The repository has no workflow ${name}.`);
  return path;
}
