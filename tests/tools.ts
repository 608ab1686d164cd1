// Installs the tools of the parts of tests/parts.ts that the arguments name.
import { obstacleOfMachine } from "../cli/rehearsal/cluster/nodes/choice";
import { allTools } from "../cli/rehearsal/environment";
import { screen } from "../cli/rehearsal/shared/screen";
import { provideTools } from "./harness/tools";
import { ciParts, longParts } from "./parts";

const hasNodes = obstacleOfMachine() === undefined;
const names = Object.entries({ ...ciParts, ...longParts })
  .filter(([name]) => process.argv.includes(name))
  .flatMap(([, { tools = [], nodeTools = [] }]) => [...tools, ...(hasNodes ? nodeTools : [])]);

provideTools([...new Set([...allTools, ...names])], screen).catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
});
