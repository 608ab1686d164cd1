import type { Pod } from "./pods";
import { at, list, type Value } from "./values";

const systemLabels = ["kubernetes.io/os", "beta.kubernetes.io/os"];

/** Whether a pod's node selector or its required affinity allows only nodes with Windows. */
export function selectsWindows({ spec }: Pod): boolean {
  if (systemLabels.some((label) => at(spec, "nodeSelector", label) === "windows")) return true;
  const required = at(spec, "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution");
  // A node must match one of the terms, and all expressions of that term.
  const terms = list(at(required, "nodeSelectorTerms"));
  return terms.length > 0 && terms.every((term) => list(at(term, "matchExpressions")).some(asksForWindows));
}

function asksForWindows(expression: Value): boolean {
  const isAboutSystem = systemLabels.some((label) => at(expression, "key") === label);
  const systems = list(at(expression, "values"));
  const isOnlyWindows = systems.length > 0 && systems.every((system) => system === "windows");
  return isAboutSystem && at(expression, "operator") === "In" && isOnlyWindows;
}
