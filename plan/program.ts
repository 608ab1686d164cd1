import type { PulumiFn } from "@pulumi/pulumi/automation";
import { loadAnew } from "./load";
import { readProject } from "./project";

/**
 * A folder's Pulumi program, which runs in this process. Its modules are evaluated again for each run, like in a new process of
 * the language host: a second run must not see the first one's resources.
 */
export function loadProgram(directory: string): PulumiFn {
  const { main } = readProject(directory);
  return async () => ((await loadAnew(main)) as PulumiFn)();
}
