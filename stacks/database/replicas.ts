import { z } from "zod";
import { DatabaseEngine, Size } from "../../components";
import { engineFacts } from "../../components/database/engines";
import { isRecord } from "../../components/shared/records";

const choice = z.object({ engine: z.enum(DatabaseEngine), size: z.enum(Size).optional() });

/**
 * Sets `replicas.max` of the database's services where it is missing, if the engine has too few connections for the usual one.
 *
 * @param given the sections as they stand in the files
 */
export function withDatabaseReplicas(given: Record<string, unknown>): Record<string, unknown> {
  const { data: database } = choice.safeParse(given.database);
  const most = database && engineFacts(database).usualMaxReplicas;
  if (most === undefined || !Array.isArray(given.services)) return given;
  const services = given.services.map((service: unknown) => {
    if (!isRecord(service) || service.database === undefined) return service;
    const { replicas = {} } = service;
    if (!isRecord(replicas)) return service;
    const max = typeof replicas.min === "number" ? Math.max(most, replicas.min) : most;
    return { ...service, replicas: { max, ...replicas } };
  });
  return { ...given, services };
}
