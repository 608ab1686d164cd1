import { scalesToZero } from "../../components/service/autoscaling";
import { callersOf } from "../../components/service/contract-graph";
import { isRecord } from "../../components/shared/records";
import type { ConfigurationError } from "../configuration/configuration-error";
import { isRouted } from "../gateway";
import type { PlatformSections, Workload } from "../schema";

/**
 * Adds `consumerLag` to consumers with `replicas.min: 0`, because their lag wakes them.
 *
 * @param given the sections as they stand in the files
 */
export function withWakingLag(given: Record<string, unknown>): Record<string, unknown> {
  if (!Array.isArray(given.services)) return given;
  const services = given.services.map((service: unknown) => {
    if (!isRecord(service) || !isRecord(service.replicas) || service.replicas.min !== 0) return service;
    const { consumes } = service;
    return Array.isArray(consumes) && consumes.length > 0 ? { consumerLag: {}, ...service } : service;
  });
  return { ...given, services };
}

type Sections = Pick<PlatformSections, "services" | "sagas" | "platform">;

/** Why a service with `replicas.min: 0` can't be without pods. */
export function scaleToZeroErrors(service: Workload, { services, sagas, platform }: Sections): ConfigurationError[] {
  if (!scalesToZero(service.replicas)) return [];
  const { name } = service;
  const callers = [...callersOf(name, services), ...service.callers].map((caller) => `"${caller.service}"`);
  const noRequest = "and no request wakes it";
  const reasons = [
    service.consumerLag === undefined &&
      (platform === undefined
        ? "only events wake a service, and it consumes none"
        : "KEDA reads the lag only of services in the region's own stack"),
    callers.length > 0 && `it is called by ${[...new Set(callers)].join(", ")}, ${noRequest}`,
    isRouted(name, services) && `the gateway has routes to it, ${noRequest}`,
    sagas.some((saga) => saga.service === name) && "it coordinates a saga, whose deadline only its pods watch",
  ];
  return reasons
    .filter((reason) => reason !== false)
    .map((reason) => ({ path: "replicas.min", reason: `is 0, but ${reason}: raise it` }));
}
