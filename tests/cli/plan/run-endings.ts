// Prints what programs of endings.ts make: `run-endings.ts <root> <mode> <names>`. It ends by itself, or something was left running.
import { join } from "node:path";
import { compile } from "../../../cli/plan/compile";
import { loadCompilerOnDemand } from "../../../cli/plan/light-sdk";
import { leaveProcessToPrograms } from "../../../cli/plan/program-end";
import { scriptFor } from "../../../cli/plan/script-cache";
import { fail, messageOf } from "../../../cli/shared/errors";
import { endings, folderOf, type Result } from "./endings";

type Resources = (folder: string) => Promise<string[]>;

async function byPlan(): Promise<Resources> {
  const { planStack } = await import("../../../cli/plan/plan.js");
  return async (folder) => (await planStack(folder, "dev")).resources.map(({ name }) => name);
}

/** The stack has a resource that no program makes: only one that succeeds may let the engine delete it. */
async function byEngine(): Promise<Resources> {
  const { automation, ComponentResource } = await import("@pulumi/pulumi");
  const { loadProgram } = await import("../../../cli/plan/program.js");
  (await import("../../../cli/rehearsal/pulumi/connection.js")).connectBeforePrograms();
  const program = async () => void new ComponentResource("test:index:Former", "former");
  const stack = await automation.LocalWorkspace.createStack({ projectName: "inline", stackName: "dev", program });
  await stack.up();
  return async (folder) => {
    const steps: Record<string, string[]> = {};
    const errors: string[] = [];
    await stack
      .preview({
        program: loadProgram(folder),
        onEvent: ({ resourcePreEvent: step, diagnosticEvent: diagnostic }) => {
          if (step) (steps[step.metadata.op] ??= []).push(step.metadata.urn.replace(/.*::/, ""));
          if (diagnostic?.severity === "error") errors.push(diagnostic.message);
        },
      })
      .catch(() => {
        throw new Error(steps.delete === undefined ? errors.join("") : "it failed, and the engine went on to delete");
      });
    if (steps.delete === undefined) throw new Error("it succeeded, but the engine deletes nothing");
    return steps.create ?? [];
  };
}

/** Some of it ends while a program runs, and some never does. */
function startOtherWork(): () => void {
  const ending = [5, 10, 20, 40].map((milliseconds) => setTimeout(() => undefined, milliseconds));
  const starting = setInterval(() => ending.push(setTimeout(() => undefined, 3_600_000)), 25);
  return () => [starting, ...ending].forEach(clearTimeout);
}

async function main([root = "", mode, ...names]: string[]): Promise<void> {
  loadCompilerOnDemand();
  if (mode === "alone") leaveProcessToPrograms();
  const resourcesOf = await (mode === "engine" ? byEngine() : byPlan());
  const results: Record<string, Result> = {};
  for (const [name, ending] of Object.entries(endings).filter(([each]) => names.includes(each))) {
    const file = join(folderOf(root, name), "index.js");
    const timesOut = ending.isEndless === true || (ending.isStuck === true && mode !== "alone");
    // So that on a busy machine a short timeout doesn't come before the program's start.
    if (timesOut) await compile(file, scriptFor(file));
    process.env.OMEGA_PROGRAM_TIMEOUT = !timesOut ? "" : mode === "engine" ? "3" : "0.2";
    const stopOtherWork = mode === "alone" ? undefined : startOtherWork();
    results[name] = await resourcesOf(folderOf(root, name)).then(
      (resources) => ({ resources: resources.sort() }),
      (error: unknown) => ({ error: messageOf(error) }),
    );
    stopOtherWork?.();
    process.exitCode = 0;
    (process as NodeJS.EventEmitter).emit("test-over");
  }
  console.log(`results: ${JSON.stringify(results)}`);
}

main(process.argv.slice(2)).catch(fail);
