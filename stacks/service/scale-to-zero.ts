import { isRecord } from "../../components/shared/records";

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
