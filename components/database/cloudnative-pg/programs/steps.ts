import type { System } from "../../programs/system";
import { chosenBy, variable } from "../../programs/variables";
import { backup } from "./backup";
import { Context } from "./context";
import { extensions } from "./extensions";
import { prepare } from "./prepare";
import { ready } from "./ready";

const steps = { prepare, ready, backup, extensions };
export type Step = keyof typeof steps;

/** Takes a Cluster through one step of an update. */
export async function takeStep(system: System): Promise<void> {
  const step = chosenBy(system, "STEP", steps);
  await step(new Context(system), JSON.parse(variable(system, "SETTINGS")));
}
