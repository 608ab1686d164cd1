import * as pulumi from "@pulumi/pulumi";
import {
  type AgenticServiceArgs,
  type Caller,
  DedicatedNodes,
  dedicatedPlacement,
  Isolation,
  isolationLabel,
  MeshNamespace,
  PodSecurityLevel,
} from "../components";
import { previewLabel } from "../components/gateway/previews";
import { stackLabel } from "../components/kubernetes/names";
import type { RegionCloud } from "./foundation/cluster";
import { placementInPool } from "./foundation/node-pools";
import type { PlatformConfig } from "./configuration/platform-config";
import {
  dedicatedNamespace,
  dedicatedServices,
  isDedicated,
  namespaceOf,
  namespacesElsewhere,
  regionLabels,
} from "./configuration/isolation";
import { hasMesh } from "./configuration/operator-needs";
import { prefixedName } from "./configuration/small-stack";
import { protectsData } from "./protection";
import type { RegionSection, Workload } from "./schema";
import { buildTeamSpaces } from "./team-spaces";

/** A namespace with its services. */
export interface NamespaceHome {
  namespaceName: pulumi.Output<string>;
  services: Workload[];
  /** Prefix for the names of each namespace's own resources. Empty for the shared one. */
  prefix: string;
}

/** A namespace that this stack creates, or gets from the region that it joins. */
export type ServicesNamespace = pulumi.ComponentResource & Pick<MeshNamespace, "namespaceName" | "imagePullSecretName">;

/** Namespaces of a region's services. */
export interface RegionNamespaces {
  /** For all services that aren't dedicated, and for resources without a service. */
  shared: ServicesNamespace;
  /** By name of the dedicated service. */
  dedicated: ReadonlyMap<string, MeshNamespace>;
  of(service: string): ServicesNamespace;
  /** All namespaces with their services. */
  homes: NamespaceHome[];
  /** Namespaces of teams whose services use this region's stores, by the team's name. */
  teams: ReadonlyMap<string, ServicesNamespace>;
  /** All namespaces, with their nodes. */
  resources: pulumi.Resource[];
}

/** Creates the services' namespace. Each dedicated service also gets its own, and its own nodes if AWS runs the cluster. */
export function buildNamespaces(
  config: PlatformConfig,
  region: RegionSection,
  cloud: RegionCloud | undefined,
  options: pulumi.ComponentResourceOptions,
): RegionNamespaces {
  const labels = regionLabels(config.environment, region.name);
  const gateway = config.relatedStacks.parent?.previews?.gateway;
  const registry = config.imageRegistry === undefined ? {} : { imageRegistry: config.imageRegistry };
  const keepsVolumes = (namespace: string): boolean =>
    protectsData(config) &&
    config.services.some(
      ({ name, volumes = [], sharedVolumes = [] }) =>
        volumes.length + sharedVolumes.length > 0 && namespaceOf(name, config) === namespace,
    );
  const owner = prefixedName(config.namespacePrefix, pulumi.getStack());
  const shared = new MeshNamespace(
    config.namespace,
    {
      name: config.namespace,
      createNamespace: config.createNamespace,
      retainOnDelete: keepsVolumes(config.namespace),
      labels: {
        ...labels,
        ...(owner === undefined ? {} : { [stackLabel]: owner }),
        ...(gateway === undefined ? {} : { [previewLabel]: gateway.namespace }),
      },
      inMesh: hasMesh(config),
      networkPolicy: config.networkPolicy,
      allowsBaseline: config.services.some(({ podSecurity }) => podSecurity === PodSecurityLevel.Baseline),
      allowsExperiments: config.chaos?.enabled === true,
      ...registry,
    },
    options,
  );
  const dedicated = new Map<string, MeshNamespace>();
  const nodes: DedicatedNodes[] = [];
  for (const { name: service } of dedicatedServices(config.services)) {
    const name = dedicatedNamespace(config.namespace, service);
    const own = { ...labels, [isolationLabel]: Isolation.Dedicated };
    const args = { name, labels: own, retainOnDelete: keepsVolumes(name), ...registry };
    dedicated.set(service, new MeshNamespace(name, args, options));
    const settings = cloud?.dedicatedNodes[service];
    if (settings !== undefined) nodes.push(new DedicatedNodes(name, { service, ...settings }, options));
  }
  const teams = buildTeamSpaces(config, region, cloud, options);
  return {
    shared,
    dedicated,
    teams,
    of: (service) => dedicated.get(service) ?? shared,
    homes: [
      {
        namespaceName: shared.namespaceName,
        prefix: "",
        services: config.services.filter(({ name }) => !dedicated.has(name)),
      },
      ...[...dedicated].map(([service, { namespaceName }]) => ({
        namespaceName,
        prefix: `${service}-`,
        services: config.services.filter(({ name }) => name === service),
      })),
    ],
    resources: [shared, ...dedicated.values(), ...teams.values(), ...nodes],
  };
}

/** Adds the namespace to callers from other namespaces. */
export function callersFrom(
  callee: string,
  callers: Caller[],
  config: Pick<PlatformConfig, "namespace" | "services">,
): Caller[] {
  const own = namespaceOf(callee, config);
  return callers.map((caller) => {
    const namespace = caller.namespace ?? namespaceOf(caller.service, config);
    return namespace === own ? caller : { ...caller, namespace };
  });
}

/** Namespace of a called service, which may be in another stack. */
export const calledNamespace = (service: string, config: PlatformConfig): string =>
  config.foreign.find(({ name }) => name === service)?.namespace ?? namespaceOf(service, config);

/** Arguments of an `AgenticService` about its own namespace and those of the services that it calls. */
export function placementArgs(
  service: Workload,
  called: readonly string[],
  config: PlatformConfig,
  cloud: RegionCloud | undefined,
): Pick<AgenticServiceArgs, "dependencyNamespaces" | "isolation" | "placement"> {
  const own = namespaceOf(service.name, config);
  const elsewhere = called
    .map((name) => [name, calledNamespace(name, config)] as const)
    .filter(([, namespace]) => namespace !== own);
  const hasNodes = cloud !== undefined || config.cluster.dedicatedNodes;
  return {
    isolation: service.isolation,
    dependencyNamespaces: elsewhere.length === 0 ? undefined : Object.fromEntries(elsewhere),
    placement: isDedicated(service) && hasNodes ? dedicatedPlacement(service.name) : placementInPool(service, config),
  };
}

/** Namespaces of a store's clients. */
export function clientNamespaces(config: Parameters<typeof namespacesElsewhere>[0]): {
  clientNamespaces?: Record<string, string>;
} {
  const namespaces = namespacesElsewhere(config);
  return Object.keys(namespaces).length === 0 ? {} : { clientNamespaces: namespaces };
}
