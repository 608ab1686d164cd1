import { packageRoot } from "../../plan/shared/paths";
import { writeSchemaFiles } from "../../stacks/events/schema-files";
import { sectionsOfStack } from "../../stacks/read";

/**
 * As `omega-platform event-schemas`, but without a plan, and for a stack of any folder.
 *
 * @param project folder of the stack file. Default: this repository
 */
export function writeEventSchemas(stack: string, folder: string, project: string = packageRoot): void {
  writeSchemaFiles(sectionsOfStack(project, stack), folder);
}

if (require.main === module) {
  const [stack, folder, project] = process.argv.slice(2);
  if (stack === undefined || folder === undefined) throw new Error("Usage: npm run event-schemas -- <stack> <folder>");
  writeEventSchemas(stack, folder, project);
}
