import { Egress, Isolation } from "../../components";
import { teamNamespace } from "../../components/builder/teams/parties";
import { engineFacts } from "../../components/database/engines";
import { fieldsOntoDedicatedNodes } from "../../components/service/isolation";
import { ClusterSource, type PlatformSections, type Workload } from "../schema";
import type { ConfigurationError } from "./configuration-error";

type IsolatedService = Pick<Workload, "name" | "isolation" | "ofTeam">;

export const isDedicated = ({ isolation }: Pick<Workload, "isolation">): boolean => isolation === Isolation.Dedicated;

/** Services with a namespace, nodes and a database cluster of their own. */
export const dedicatedServices = <Service extends IsolatedService>(services: readonly Service[]): Service[] =>
  services.filter(isDedicated);

/** Whether the cluster has nodes that take only the pods of a dedicated service. */
export const hasDedicatedNodes = ({ services, cluster }: Pick<PlatformSections, "services" | "cluster">): boolean =>
  services.some(isDedicated) && (cluster.source === ClusterSource.Eks || cluster.dedicatedNodes);

/** What in the services' `pod` would let them onto the nodes of a dedicated service. */
export const placementErrors = (services: readonly Workload[]): ConfigurationError[] =>
  services.flatMap((service, index) =>
    // A pool has the pod of its service.
    service.pool !== undefined
      ? []
      : fieldsOntoDedicatedNodes(service.pod?.spec ?? {}, isDedicated(service) ? service.name : undefined).map(
          (field) => ({
            path: `services[${index}].pod.spec.${field}`,
            reason:
              "lets the pod onto the nodes of a dedicated service, which take no others: choose nodes by nodeSelector, and tolerate only their own taints",
          }),
        ),
  );

/** A dedicated service's namespace is named like a team's. */
export const dedicatedNamespace = teamNamespace;

/** The dedicated service whose namespace it is. Undefined for the shared one. */
const homeOf = (service: IsolatedService | undefined): string | undefined =>
  service === undefined ? undefined : (service.ofTeam ?? (isDedicated(service) ? service.name : undefined));

/** Namespace of a service's pods. Services that aren't in the list are in the shared one. */
export function namespaceOf(
  service: string,
  { namespace, services }: { namespace: string; services: readonly IsolatedService[] },
): string {
  const own = homeOf(services.find(({ name }) => name === service));
  return own === undefined ? namespace : dedicatedNamespace(namespace, own);
}

/** Settings that a dedicated service can't have, because it would share something. */
export function isolationErrors(sections: PlatformSections): ConfigurationError[] {
  const { services, namespace, database, chaos } = sections;
  const errors = hasDedicatedNodes(sections) ? placementErrors(services) : [];
  const report = (path: string, reason: string) => errors.push({ path, reason });
  const dedicated = new Set(dedicatedServices(services).map(({ name }) => name));
  services.forEach((service, index) => {
    const at = `services[${index}]`;
    service.routes.forEach(({ backends = [{ service: service.name }] }, position) => {
      const reached = backends.find((backend) => dedicated.has(backend.service));
      if (reached === undefined) return;
      const reason = `leads from the gateway to "${reached.service}", which is dedicated: only services may call it`;
      report(`${at}.routes[${position}]`, reason);
    });
    const keyspace = service.database?.keyspace;
    const owner = services.find((other) => dedicated.has(other.name) && other.database?.keyspace === keyspace);
    if (keyspace !== undefined && owner !== undefined && owner.name !== service.name) {
      report(`${at}.database.keyspace`, `"${keyspace}" belongs only to "${owner.name}", whose isolation is dedicated`);
    }
    if (service.pool !== undefined) return;
    if (!dedicated.has(service.name)) {
      if (service.database?.size === undefined) return;
      report(`${at}.database.size`, "is of a database of its own, which isolation dedicated makes: see database.size");
      return;
    }
    if (Object.keys(service.tierPools).length > 0) {
      report(`${at}.tierPools`, "are reached from the gateway, and its isolation is dedicated: leave them out");
    }
    if (service.egress === Egress.Public) {
      report(`${at}.egress`, "is public, and its isolation is dedicated: list its externalHosts");
    }
    if (service.cache !== undefined) {
      report(`${at}.cache`, "is shared with other services, and its isolation is dedicated: leave it out");
    }
    if (
      service.database !== undefined &&
      database !== undefined &&
      !engineFacts(database, sections.cluster.source === ClusterSource.Eks).canBeDedicated
    ) {
      report(
        `${at}.isolation`,
        `is dedicated, and database.engine ${database.engine} is one database for all: use another engine`,
      );
    }
    const own = dedicatedNamespace(namespace, service.name);
    if (own.length > 63) report(`${at}.name`, `makes the namespace "${own}", which must have 63 characters at most`);
  });
  sections.entities.forEach(({ keyspace, owner }, index) => {
    const of = services.find(({ name, database: used }) => dedicated.has(name) && used?.keyspace === keyspace);
    if (of === undefined || of.name === owner) return;
    report(`entities[${index}].keyspace`, `"${keyspace}" belongs only to "${of.name}", whose isolation is dedicated`);
  });
  chaos?.targets.forEach(({ service, entry = service }, index) => {
    for (const [key, name] of Object.entries({ service, entry })) {
      if (!dedicated.has(name) || (key === "entry" && entry === service)) continue;
      report(`chaos.targets[${index}].${key}`, `"${name}" takes no experiments: its isolation is dedicated`);
    }
  });
  return errors;
}
