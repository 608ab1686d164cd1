/** Only a built store knows the names of its variables. So the builder calls this rule, and `check` doesn't. */

import { referencesIn } from "../../service/environment";
import { variableNames, type WorkloadArgs } from "../../service/workload";
import type { ArgumentProblem } from "../../shared/arguments";
import { isPending } from "../../shared/inputs";
import { listAt, valueAt } from "../../shared/stored-state";
import { suggestion } from "../../shared/suggestion";
import type { Terms } from "../reporter";

type Container = Pick<
  WorkloadArgs,
  "configuration" | "secretConfiguration" | "secrets" | "stores" | "command" | "args" | "pod"
>;

/** Variables that Kubernetes always sets, and those of each Service that is older than the pod. */
const ofKubernetes = /^KUBERNETES_SERVICE_(HOST|PORT)$/;
const ofServices = /_SERVICE_(HOST|PORT)$/;

/** Variables that are ignored, and references that aren't replaced. An Output may be secret, so it isn't read. */
export function variableWarnings(container: Container, { secretsKey }: Pick<Terms, "secretsKey">): ArgumentProblem[] {
  const { configuration = {}, secretConfiguration = {}, secrets = [], stores } = container;
  if (isPending(configuration) || isPending(secrets)) return [];
  const overriding = new Map<string, string>();
  for (const name of variableNames({ stores })) overriding.set(name, "the platform sets this variable");
  for (const { variable } of secrets)
    overriding.set(variable, "secrets has this variable: list the secrets without it");
  for (const name of Object.keys(secretConfiguration)) overriding.set(name, `${secretsKey} sets this variable`);
  const own = Object.keys(configuration);
  const ignored = own
    .filter((name) => overriding.has(name))
    .map((name) => ({ path: `configuration.${name}`, reason: `is ignored, because ${overriding.get(name)}` }));
  return [...referenceWarnings(container, [...overriding.keys(), ...own]), ...ignored];
}

function referenceWarnings(container: Container, known: readonly string[]): ArgumentProblem[] {
  const ofCluster = valueAt(container.pod, "spec", "enableServiceLinks") === true ? ofServices : ofKubernetes;
  const variables: [string, unknown][] = Object.entries(container.configuration ?? {});
  const texts = [
    ...variables.map(([name, text]) => ({ path: `configuration.${name}`, text })),
    ...listAt(container, "command").map((text, index) => ({ path: `command[${index}]`, text })),
    ...listAt(container, "args").map((text, index) => ({ path: `args[${index}]`, text })),
  ];
  return texts.flatMap(({ path, text }) => {
    const references = typeof text === "string" ? referencesIn(text) : [];
    return references
      .filter((name) => !known.includes(name) && !ofCluster.test(name))
      .map((name) => ({ path, reason: `$(${name}) isn't defined, so it isn't replaced${adviceFor(name, known)}` }));
  });
}

function adviceFor(name: string, known: readonly string[]): string {
  if (ofServices.test(name)) return ": write the name and the port of the service";
  const near = suggestion(name, known);
  return near === undefined ? "" : `; did you mean ${near}?`;
}
