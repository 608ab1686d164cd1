import { packageRoot } from "../../cli/shared/paths";
import { stackIn } from "../../cli/plan/stack-file";
import { writeSchemaFiles } from "../../stacks/events/schema-files";

/**
 * As `omega-platform event-schemas`, but without a plan, and for a stack of any folder.
 *
 * @param project folder of the stack file. Default: this repository
 */
export function writeEventSchemas(stack: string, folder: string, project: string = packageRoot): void {
  writeSchemaFiles(stackIn(project, stack).sections, folder);
}

if (require.main === module) {
  const [stack, folder, project] = process.argv.slice(2);
  if (stack === undefined || folder === undefined) throw new Error("Usage: npm run event-schemas -- <stack> <folder>");
  writeEventSchemas(stack, folder, project);
}
