/** Translates a stack file into the builder's model. */

import * as pulumi from "@pulumi/pulumi";
import type { DeploymentModel, ExistingWorkloadModel, RegionModel } from "../components/builder/model";
import { previewLabel } from "../components/gateway/previews";
import { stackLabel } from "../components/kubernetes/names";
import { noPort } from "../components/service/ports";
import { stackDefaults } from "./configuration/dated-sections";
import { cacheModel } from "./cache";
import { hasDedicatedNodes, namespaceOf } from "./configuration/isolation";
import { hasMesh, isMonitored, operatorsModel } from "./configuration/operator-needs";
import type { StackSettings } from "./configuration/platform-config";
import { prefixedName } from "./configuration/small-stack";
import { clientsOf, withClients } from "./configuration/team-clients";
import { databaseModels } from "./database/database";
import { edgeModel } from "./edge/edge";
import { entityTables } from "./entities";
import { eventsModel } from "./events/events";
import { registryNodes } from "./events/schema-registry";
import { gatewayModel, routesOf } from "./gateway";
import { protectsData } from "./protection";
import { ClusterSource, type RegionSection, Scope } from "./schema";
import { workloadModels } from "./service/workloads";
import { teamModels } from "./teams/party";
import { foreignNodes, foreignServices } from "../components/builder/teams/calls";
import { regionLabels } from "../components/builder/namespaces";

/** The region that a stack builds. In a file with errors it is any region, so that the other rules can run. */
export function ownRegion({ regions, region }: Pick<StackSettings, "regions" | "region">): RegionSection {
  return regions.find(({ name }) => name === region) ?? regions[0] ?? { name: region ?? "" };
}

/** The services of a stack. That is all of a stack that joins a region. */
export function servicesModel(config: StackSettings, region = ownRegion(config)): RegionModel {
  const { relatedStacks } = config;
  const gateway = config.gateway ?? relatedStacks.joined?.platform.gateway ?? relatedStacks.parent?.previews?.gateway;
  const ofOtherStacks = foreignNodes({ ...config, joins: config.platform !== undefined }, relatedStacks);
  return {
    defaults: stackDefaults(config),
    resourcesPreset: config.resourcesPreset,
    deployment: deploymentModel(config, region),
    namespace: config.namespace,
    namespaceSettings: {},
    inMesh: hasMesh(config),
    protectData: protectsData(config),
    // A preview's data goes with its pull request.
    allowDataRenames: config.preview === true ? true : config.allowDataRenames,
    revokeAfterRollout: config.revokeAfterRollout,
    operators: operatorsModel(config),
    workloads: workloadModels(config),
    joined: relatedStacks.joined,
    lacksRegion: config.platform !== undefined && relatedStacks.joined === undefined,
    foreign: {
      callees: foreignServices(config.services, relatedStacks),
      nodes: [...ofOtherStacks, ...registryNodes(config)],
    },
    routes: routesOf(config.services),
    gatewayNamespace: config.ingress === undefined ? gateway?.namespace : config.gateway?.namespace,
    ingressNamespace: config.ingress?.namespace,
    databases: [],
  };
}

/** The services with their namespaces, their stores, the gateway, and the edge of a stack with one region. */
export function regionModel(config: StackSettings, region: RegionSection): RegionModel {
  const { database, cache, events, gateway, edge, cloudflareAccountId: accountId } = config;
  const labels = regionLabels(config.environment, region.name);
  const used = withClients(config);
  const hasOwnEdge = edge !== undefined && accountId !== undefined && config.scope !== Scope.Region;
  return {
    ...servicesModel(config, region),
    labels,
    namespaceSettings: namespaceSettings(config, labels),
    istioRevision: config.istioRevision,
    isMonitored: isMonitored(config),
    runbooksUrl: config.observability?.runbooksUrl,
    observability: config.observability,
    hasDedicatedNodes: hasDedicatedNodes(config),
    teams: teamModels(config),
    guests: clientsOf(config).map((client) => ({ ...client, namespace: namespaceOf(client.name, used) })),
    existingWorkloads: config.existingWorkloads.map(existingModel),
    // A file without regions has that error, and gets none for each region's settings.
    databases:
      database === undefined || config.regions.length === 0
        ? []
        : databaseModels(database, used, region, entityTables(used)),
    cache: cache && cacheModel(cache, config, region),
    events: events && eventsModel(events, used, region),
    gateway: gateway && gatewayModel(gateway, config, region),
    edge: hasOwnEdge ? edgeModel(edge, config, accountId) : undefined,
  };
}

function existingModel(section: StackSettings["existingWorkloads"][number]): ExistingWorkloadModel {
  const { name, namespace, matchLabels, port = noPort, protocol, dependencies } = section;
  return { name, namespace, matchLabels, port, protocol, calls: dependencies.map(({ service }) => service) };
}

function deploymentModel(config: StackSettings, region: RegionSection): DeploymentModel {
  const { scope, regions, foundation, cost } = config;
  return {
    region: scope === Scope.Region ? (config.region ?? "") : region.name,
    regions: regions.length === 0 ? [region] : regions,
    foundation,
    cost,
    isOnAws: config.cluster.source === ClusterSource.Eks,
    needsDigests: scope === Scope.Region || scope === Scope.Global,
    charts: config.charts,
    chaosNamespace: config.chaos?.namespace,
  };
}

function namespaceSettings(config: StackSettings, labels: Record<string, string>): RegionModel["namespaceSettings"] {
  const owner = prefixedName(config.namespacePrefix, pulumi.getStack());
  const gateway = config.relatedStacks.parent?.previews?.gateway;
  return {
    createNamespace: config.createNamespace,
    labels: {
      ...labels,
      ...(owner === undefined ? {} : { [stackLabel]: owner }),
      ...(gateway === undefined ? {} : { [previewLabel]: gateway.namespace }),
    },
    networkPolicy: config.networkPolicy,
    allowsExperiments: config.chaos?.enabled === true,
    imageRegistry: config.imageRegistry,
  };
}
