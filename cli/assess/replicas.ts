/** A workload's replicas and autoscaler, as the policy pack reads them. */

import { autoscalerOf, replicasOf } from "../../policies/resources/replicas";
import type { Resource as PackResource } from "../../policies/resources/resource";
import { toValue, unknown } from "../../policies/resources/values";
import { type Design, ofKind, type Resource } from "./design";
import { numberAt } from "./values";

/** The cost of each load reads the resources again. */
const converted = new WeakMap<Resource, PackResource>();

function forPack(resource: Resource): PackResource {
  const { type, name, urn, props } = resource;
  const result: PackResource = converted.get(resource) ?? {
    type,
    name,
    urn,
    props: toValue(props),
    isProtected: unknown,
  };
  converted.set(resource, result);
  return result;
}

interface Scaling {
  /** The HorizontalPodAutoscaler or ScaledObject. */
  scaler: Resource | undefined;
  /** The fewest pods. */
  least: number;
  /** Whether the autoscaler stops all pods while there is no work, and starts one when there is. */
  scalesToZero: boolean;
}

export function scalingOf(workload: Resource, design: Design): Scaling {
  const kinds = ["kubernetes:HorizontalPodAutoscaler", "kubernetes:ScaledObject", "kubernetes:Rollout"];
  const controllers = ofKind(design, ...kinds).filter(({ region }) => region === workload.region);
  const resources = controllers.map(forPack);
  const own = forPack(workload);
  const autoscaler = autoscalerOf(own, resources);
  const scaler = controllers.find((_, index) => resources[index] === autoscaler);
  const replicas = replicasOf(own, resources);
  const least = typeof replicas === "number" ? replicas : (numberAt(workload.props, "spec.replicas") ?? 1);
  return { scaler, least, scalesToZero: scaler !== undefined && least === 0 };
}
