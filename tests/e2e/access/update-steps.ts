/** The steps by which Pulumi may get from one plan's objects to another's. */

import type { PlannedResource } from "../../../cli/plan/plan";
import type { MeshObject } from "../../harness/mesh/adapt";
import { Dice } from "./model/dice";
import { objectsOf } from "./stacks";

export interface Step {
  action: "apply" | "remove";
  object: MeshObject;
  /** Of its resource. */
  name: string;
}

/** Chooses among the steps that wait for nothing. */
export type Order = (ready: Step[]) => Step | undefined;

export const orders: Record<string, Order> = {
  "as registered": (ready) => ready[0],
  "last first": (ready) => ready.at(-1),
  shuffled: (ready) => new Dice(ready.map(({ name }) => name).join()).pick(ready),
};

export interface Change {
  before: PlannedResource[];
  after: PlannedResource[];
  /** Names of the resources that the one of this name waits for. */
  awaitedBy: (name: string) => string[];
}

export const titleOf = ({ kind, metadata }: MeshObject): string => `${kind} ${metadata.namespace}/${metadata.name}`;

/**
 * Dependencies come first, and deletions last. Deletions come in any order, which is more than Pulumi allows.
 *
 * @param running the objects of both plans that the bed applies
 */
export function stepsOf({ before, after, awaitedBy }: Change, running: MeshObject[], order: Order): Step[] {
  const stepsFor = (action: Step["action"], resources: PlannedResource[]): Step[] =>
    resources.flatMap(({ name, props }) => {
      const object = running.find((each) => each === props);
      return object === undefined ? [] : [{ action, object, name }];
    });
  const unchanged = new Set(objectsOf(before).map((object) => JSON.stringify(object)));
  const kept = new Set(objectsOf(after).map(titleOf));
  const changes = stepsFor("apply", after).filter(({ object }) => !unchanged.has(JSON.stringify(object)));
  const deletions = stepsFor("remove", before).filter(({ object }) => !kept.has(titleOf(object)));
  return [...sorted(changes, awaitedBy, order), ...sorted(deletions, () => [], order)];
}

function sorted(steps: Step[], awaitedBy: Change["awaitedBy"], order: Order): Step[] {
  if (steps.length === 0) return [];
  const waits = (step: Step) => steps.some((other) => other !== step && awaitedBy(step.name).includes(other.name));
  const next = order(steps.filter((step) => !waits(step)));
  if (next === undefined) throw new Error("The remaining resources wait for each other");
  const remaining = steps.filter((step) => step !== next);
  return [next, ...sorted(remaining, awaitedBy, order)];
}
