import * as pulumi from "@pulumi/pulumi";
import {
  callersOf,
  databaseConnection,
  EventBusEngine,
  ExternalStore,
  registryContract,
  RegistryTopics,
  SchemaRegistry,
  type StoreConnection,
} from "../../components";
import type { RegionEvents } from "../../components/builder/events";
import { Bulkhead } from "../../components/mesh/bulkheads";
import type { ServiceNode } from "../../components/service/contract-graph";
import type { ConfigurationError } from "../configuration/configuration-error";
import { namespaceOf } from "../configuration/isolation";
import type { PlatformConfig } from "../configuration/platform-config";
import type { PlatformSections, SchemaRegistrySection } from "../schema";
import { buildClusterSecret } from "../secrets/cluster-secrets";
import { platformSchemas } from "./schemas";

/** The registry as a service in the graph of contracts, if there is one. Services that depend on it may read it. */
export function registryNodes({ schemaRegistry }: Pick<PlatformSections, "schemaRegistry">): ServiceNode[] {
  if (schemaRegistry === undefined) return [];
  return [{ name: registryContract.name, bulkhead: Bulkhead.Background, dependencies: [] }];
}

/** Rules of the registry, also together with the bus and the services. */
export function schemaRegistryErrors({ schemaRegistry, events, services }: PlatformSections): ConfigurationError[] {
  if (schemaRegistry === undefined) return [];
  const errors: ConfigurationError[] = [];
  const { database, replicas } = schemaRegistry;
  if (events === undefined) {
    errors.push({ path: "schemaRegistry", reason: "needs the section events, which is missing" });
  }
  if (events?.engine === EventBusEngine.Msk && database === undefined) {
    const reason =
      "is missing: with events.engine msk the registry can't store schemas in Kafka, so it needs a database";
    errors.push({ path: "schemaRegistry.database", reason });
  }
  if (replicas.max < replicas.min) {
    const reason = `must be at least replicas.min, which is ${replicas.min}`;
    errors.push({ path: "schemaRegistry.replicas.max", reason });
  }
  services.forEach(({ name }, index) => {
    if (![registryContract.name, `${registryContract.name}-registrar`].includes(name)) return;
    errors.push({
      path: `services[${index}].name`,
      reason: `"${name}" is reserved for the schema registry: choose another name`,
    });
  });
  return errors;
}

export interface SchemaRegistryOptions {
  /** Name of the region. */
  region: string;
  namespace: pulumi.Input<string>;
  events: RegionEvents;
  /** For resources in the cluster, after the services' namespace. */
  inCluster: pulumi.ComponentResourceOptions;
  protectData: boolean;
  usersWithBrokers: boolean;
}

export function buildSchemaRegistry(
  section: SchemaRegistrySection,
  config: PlatformConfig,
  context: SchemaRegistryOptions,
): void {
  const { namespace } = context;
  const { storage, options } = storageOf(section, config, context);
  const readers = callersOf(registryContract.name, config.services).map((caller) => {
    const home = namespaceOf(caller.service, config);
    return home === config.namespace ? caller : { ...caller, namespace: home };
  });
  new SchemaRegistry(
    registryContract.name,
    {
      namespace,
      storage,
      schemas: platformSchemas(config),
      replicas: section.replicas,
      readers,
    },
    options,
  );
}

function storageOf(
  { database }: SchemaRegistrySection,
  config: PlatformConfig,
  { region, namespace, events, inCluster, protectData, usersWithBrokers }: SchemaRegistryOptions,
): { storage: StoreConnection; options: pulumi.ComponentResourceOptions } {
  if (database === undefined) {
    // Kafka waits for a user that moves to its namespace. Topics and other users wait for Kafka themselves.
    const dependsOn = usersWithBrokers ? [events.namespace] : [events.bus];
    const topics = new RegistryTopics(
      registryContract.name,
      { bus: events.bus, namespace: config.namespace, protectData },
      pulumi.mergeOptions(inCluster, { dependsOn }),
    );
    return { storage: topics.connection, options: pulumi.mergeOptions(inCluster, { dependsOn: [topics] }) };
  }
  buildClusterSecret("schemaRegistryPassword", config, namespace, inCluster);
  const storage = databaseConnection({ ...database, host: database.host.replaceAll("{region}", region) });
  const hosts = storage.endpoints.map(
    (endpoint, index) => new ExternalStore(`${storage.name}-${index}`, { namespace, endpoint }, inCluster),
  );
  return { storage, options: pulumi.mergeOptions(inCluster, { dependsOn: hosts }) };
}
