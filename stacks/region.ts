import * as pulumi from "@pulumi/pulumi";
import {
  type AgenticService,
  ChaosExperiments,
  monitoringNamespace,
  type EventBus,
  Observability,
  PriorityClasses,
  ReleaseAnalysis,
} from "../components";
import { noPort } from "../components/service/ports";
import { chaosArgs } from "./chaos";
import type { Contracts, PlatformOutput } from "./configuration/stack-outputs";
import { buildEcr, type EcrOutput } from "./foundation/ecr";
import type { RegionCluster } from "./foundation/cluster";
import { regionCluster } from "./foundation/sources";
import { buildClusterSecret } from "./secrets/cluster-secrets";
import type { PlatformConfig } from "./configuration/platform-config";
import { buildGateway } from "./gateway";
import { buildIngress } from "./ingress";
import { namespaceOf } from "./configuration/isolation";
import { hasObjective, objectiveOf } from "./configuration/job-sections";
import type { PlatformArgs } from "./links/link";
import { withLinks } from "./links/links";
import { buildNamespaces } from "./namespaces";
import { operatorReasons } from "./configuration/operator-needs";
import { buildMesh, buildOperators } from "./operators/operators";
import { type RegionSection, Scope } from "./schema";
import { layoutOutput, type LayoutOutput } from "./configuration/previous";
import { buildPreviews, type PreviewsOutputs } from "./previews/previews";
import { protectsData } from "./protection";
import { buildSagas } from "./events/sagas";
import { buildSchemaRegistry } from "./events/schema-registry";
import { buildServiceSecrets } from "./secrets/service-secrets";
import { buildServices } from "./service/services";
import { buildStores } from "./stores";
import { definitionsOf } from "./teams/affected";
import { withClients } from "./configuration/team-clients";
import { contractsOf, platformOutput } from "./teams/contracts";
import { buildOffboarding } from "./tenancy/lifecycle";
import { buildStorage } from "./tenancy/storage";
import { buildTiers } from "./tenancy/tier-pools";

/** Increased when an output is removed or changes its meaning, but not for new outputs. */
export const outputsVersion = 1;

/** Outputs for other programs, by StackReference: docs/guides/extend.md. */
export interface RegionOutputs extends PreviewsOutputs {
  outputsVersion: number;
  region: string;
  cluster: RegionCluster["name"];
  /** Without credentials. Only if the platform created the cluster. */
  kubeconfig?: pulumi.Output<string>;
  namespace: pulumi.Output<string>;
  /** Host names inside the cluster, by service. */
  services: Record<string, pulumi.Output<string>>;
  /** DNS name or IP address of the gateway's load balancer, for the edge. */
  gateway?: pulumi.Output<string>;
  /** Only with the section `ecr`. */
  ecr?: EcrOutput;
  /** For `events.regions[].msk` of the other regions. */
  msk?: EventBus["source"];
  /** Only with the scope `services`: what the stack installed besides its own namespaces, with reasons. */
  operators?: string[];
  /** For stacks of teams. */
  platform?: pulumi.Output<PlatformOutput>;
  /** Contracts of its services, for those of teams. */
  contracts?: Contracts;
  /** Diagrams of the sagas, in Mermaid's format. */
  sagas?: Record<string, string>;
  /** How data is divided, for the next update. */
  [layoutOutput]: LayoutOutput;
}

/** Creates everything in one region. */
export function buildRegion(
  config: PlatformConfig,
  region: RegionSection,
  args: PlatformArgs,
): { outputs: RegionOutputs; services: Record<string, AgenticService> } {
  const regional = regionCluster(config, region);
  const { name: cluster, options, withCloudObjects, defaults, cloud } = regional;
  const after = (...dependsOn: pulumi.Resource[]) => ({ ...options, dependsOn });
  // Priorities hold for the whole cluster, so these pods would evict others.
  const priorities = config.scope === Scope.Services ? [] : [new PriorityClasses("priorities", {}, options)];
  const operators = buildOperators(config, cloud, after(...defaults, ...priorities));
  const mesh = buildMesh(config, after(...priorities));
  const namespaces = buildNamespaces(config, region, cloud, after(...mesh));
  const namespace = namespaces.shared;
  // A pod must start after its namespace's policies, or it would be outside the mesh.
  const stores = buildStores(withClients(config), region, regional, namespaces, operators);
  const tiers = buildTiers(config, namespace, after(namespace));
  const releases = config.services.some(({ release }) => release !== undefined)
    ? [new ReleaseAnalysis("release-analysis", {}, after(...operators.argoRollouts))]
    : [];
  const beforeServices = [...namespaces.resources, ...priorities, ...tiers, ...operators.keda, ...releases];
  const secrets = buildServiceSecrets(config, namespaces, after(...namespaces.resources));
  const context = {
    providers: regional.providers,
    namespace: namespace.namespaceName,
    awsRegion: region.aws,
    vpc: cloud && { id: cloud.vpcId, cidrBlock: cloud.cidrBlock, dataSubnetIds: cloud.dataSubnetIds },
  };
  const linked = withLinks(stores, args, config, { context, namespaces, options: after(...namespaces.resources) });
  const services = buildServices(config, namespaces, linked, cloud, after(...beforeServices, ...secrets));
  // Services first get settings without the tenant's own schema or database, which is dropped only then.
  const leaving = buildOffboarding(config, region.name, stores.database, after(...Object.values(services)));
  if (config.schemaRegistry !== undefined && stores.events !== undefined) {
    buildSchemaRegistry(config.schemaRegistry, config, {
      namespace: namespace.namespaceName,
      events: stores.events,
      protectData: protectsData(config),
      region: region.name,
      inCluster: after(namespace, ...priorities),
    });
  }
  const sagas = buildSagas(config, namespace.namespaceName, after(namespace, ...operators.prometheus));
  if (config.observability !== undefined) {
    const afterPrometheus = after(...mesh, ...operators.prometheus);
    buildClusterSecret("telemetryAuthorization", config, monitoringNamespace, afterPrometheus);
    new Observability(
      "observability",
      {
        ...config.observability,
        namespace: monitoringNamespace,
        objectives: config.services
          .filter(hasObjective)
          .map((each) => objectiveOf(each, namespaceOf(each.name, config))),
      },
      afterPrometheus,
    );
  }
  buildStorage(config, regional.providers.kubernetes, after(...mesh, ...operators.prometheus));
  if (config.chaos?.enabled === true) {
    new ChaosExperiments(
      "chaos",
      { ...chaosArgs(config.chaos, config.services), targetNamespace: namespace.namespaceName },
      after(...mesh, ...operators.chaosMesh),
    );
  }
  const gateway =
    config.gateway === undefined
      ? {}
      : {
          gateway: buildGateway(config.gateway, config, region, namespace.namespaceName, {
            inCluster: after(...mesh, ...priorities),
            withCloudObjects,
            operators: [...operators.gatewayApi, ...operators.certManager],
            caches: stores.caches,
          }),
        };
  const afterServices = [namespace, ...Object.values(services)];
  buildIngress(config, namespace.namespaceName, { provider: regional.providers.kubernetes, dependsOn: afterServices });
  const msk = stores.events?.bus.source;
  const isWorker = (service: string) => config.services.some(({ name, port }) => name === service && port === noPort);
  const reasons = config.scope === Scope.Services ? operatorReasons(config) : [];
  const outputs: RegionOutputs = {
    outputsVersion,
    region: region.name,
    cluster,
    namespace: namespace.namespaceName,
    ...gateway,
    ...buildPreviews(config, region, namespace.namespaceName, regional.providers.kubernetes, after(...afterServices)),
    services: Object.fromEntries(
      Object.entries(services).flatMap(([name, { host }]) => (isWorker(name) ? [] : [[name, host]])),
    ),
    // Pulumi warns about an output without a value.
    ...(regional.kubeconfig === undefined ? {} : { kubeconfig: regional.kubeconfig }),
    ...buildEcr(config, region, cloud),
    ...(msk === undefined ? {} : { msk }),
    ...(reasons.length === 0 ? {} : { operators: reasons }),
    ...(config.teams.length === 0
      ? {}
      : {
          platform: platformOutput(config, region.name, stores),
          contracts: { ...contractsOf(config), definitions: definitionsOf(config, config.relatedStacks) },
        }),
    ...(config.sagas.length === 0 ? {} : { sagas }),
    [layoutOutput]: { ...stores.layout, ...leaving },
  };
  return { outputs, services };
}
