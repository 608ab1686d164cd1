import { isChartHook } from "../resources/chart-roles";
import { candidatesFor, destinationRules, hostOfRule, matchRule, trafficSettingsOf } from "../resources/istio";
import { namespaceOf } from "../resources/kubernetes";
import { namespacesWithMemoryDefault, servicesByWorkload } from "../resources/lookup";
import { asOne } from "../resources/one-cause";
import { containersOf, podOf } from "../resources/pods";
import { asDeclared } from "../resources/replicas";
import { isZeroQuantity, type Located } from "../resources/requirements";
import type { Resource } from "../resources/resource";
import { type Answer, at, hasUnknown, isMissing, unknown, type Value } from "../resources/values";
import { type Context, exempt, failed, notChecked, type Outcome, passed, unknownValue, worstOf } from "./kind";

/** The DestinationRules of the Services that lead to a workload. With `unknown`, those that may apply. */
export function destinationRulesOf(workload: Resource, context: Context, applies: Answer = true): Resource[] {
  const resources = asDeclared(context.resources);
  const rules = destinationRules(resources);
  const services = rules.length === 0 ? [] : (servicesByWorkload(resources).get(workload) ?? []);
  return services.flatMap((service) =>
    candidatesFor(rules, hostOfRule, service, context.clusterDomain).filter(
      (rule) => matchRule(rule, service, context).answer === applies,
    ),
  );
}

/** In a mesh, connection pools limit a workload's requests. Without one, its bulkhead is the memory that it may take from its node. */
export function podBulkhead(workload: Resource, context: Context): Outcome {
  if (isChartHook(workload)) return exempt("a chart's hook");
  const pools = destinationRulesOf(workload, context).flatMap((rule) => trafficSettingsOf(rule, "connectionPool"));
  if (pools.length > 0) return pools.some(({ value }) => hasUnknown(value)) ? unknownValue : passed("concurrency");
  const memory = checkMemory(workload, context);
  const mayHavePool = memory.status === "failed" && destinationRulesOf(workload, context, unknown).length > 0;
  return mayHavePool ? unknownValue : memory;
}

const memoryLimitOf = (owner: Value): Value => at(owner, "resources", "limits", "memory");

function checkMemory(resource: Resource, context: Context): Outcome {
  const pod = podOf(resource);
  const ofPod = memoryLimitOf(pod?.spec);
  if (pod === undefined || ofPod === unknown || at(pod.spec, "containers") === unknown) return unknownValue;
  if (!isMissing(ofPod) && !isZeroQuantity(ofPod)) return passed("memory");
  const running = containersOf(pod).filter(({ runsOn }) => runsOn);
  const outcomes = running.map(({ container, path, isInjected }): Outcome => {
    const value = memoryLimitOf(container);
    if (isMissing(value) && isInjected !== false) return notChecked("Istio sets it");
    return checkMemoryLimit(resource, { path: `${path}.resources.limits.memory`, value }, context);
  });
  const outcome = worstOf(outcomes);
  return { ...outcome, findings: outcome.findings && asOne(pod.path, outcome.findings) };
}

/** A container without a limit gets the default of its namespace. */
export function checkMemoryLimit(resource: Resource, { path, value }: Located, { resources }: Context): Outcome {
  if (value === unknown) return unknownValue;
  if (isMissing(value)) {
    const defaulted = namespacesWithMemoryDefault(asDeclared(resources));
    const namespace = namespaceOf(resource);
    if (defaulted.has(unknown) || (namespace === unknown && defaulted.size > 0)) return unknownValue;
    if (defaulted.has(namespace)) return passed("memory");
  } else if (!isZeroQuantity(value)) return passed("memory");
  return failed({
    resource,
    path,
    reason: "sets no limit, so under load the container can take the memory of all other pods on its node",
    fix: "set resources.limits.memory above the container's peak, or a LimitRange with a default for the namespace",
  });
}
