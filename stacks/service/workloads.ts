import type * as pulumi from "@pulumi/pulumi";
import type { AgenticServiceArgs, WorkloadArgs } from "../../components";
import { calledServices } from "../../components/service/contract-graph";
import { clusterCidrs } from "../configuration/egress";
import type { RegionCloud } from "../foundation/cluster";
import type { PlatformConfig } from "../configuration/platform-config";
import { placementArgs, type RegionNamespaces } from "../namespaces";
import { hasMesh } from "../configuration/operator-needs";
import { podRole } from "../foundation/pod-role";
import { sagaEnvironment } from "../events/sagas";
import type { Workload } from "../schema";
import type { LinkedStores } from "../links/links";
import { secretArgs } from "../secrets/external-secrets";
import { secretValuesOf } from "../secrets/secret-variables";
import { serviceSecretsOf } from "../secrets/service-secrets";
import { awaitedBy } from "./depends-on";
import { podWithSharedVolumes, sharesVolumes } from "./shared-volumes";

export interface ServiceContext {
  namespaces: RegionNamespaces;
  stores: LinkedStores;
  cloud: RegionCloud | undefined;
  sharedClaims: pulumi.Resource[];
}

/**
 * Common arguments of services and jobs, with what must exist before their pods: their IAM role, and what they use of the stores. Pods
 * without it don't get ready, and Pulumi's engine handles few resources at a time: those that wait would keep the others from starting.
 */
export function workloadArgs(
  service: Workload,
  config: PlatformConfig,
  { namespaces, stores, cloud, sharedClaims }: ServiceContext,
): WorkloadArgs & Pick<AgenticServiceArgs, "isolation"> & { before: pulumi.Resource[] } {
  const { namespaceName, imagePullSecretName } = namespaces.of(service.name);
  const { name, awsPolicies = [] } = service;
  const configuration = { ...service.configuration, ...sagaEnvironment(config, name) };
  const connections = stores.connectionsOf(service);
  const role = cloud && podRole(name, namespaceName, connections, cloud, awsPolicies);
  const mounted = { ...service, pod: podWithSharedVolumes(service) };
  return {
    ...mounted,
    ...secretArgs(mounted, config),
    namespace: namespaceName,
    stores: connections,
    dependsOn: awaitedBy(service, connections, config),
    hasAwsRole: awsPolicies.length > 0,
    inMesh: hasMesh(config),
    clusterCidrs: clusterCidrs(config),
    configuration: Object.keys(configuration).length === 0 ? undefined : configuration,
    secretConfiguration: { ...stores.linkedSecretsOf(service), ...secretValuesOf(service, config.stack) },
    restartTriggers: serviceSecretsOf(service, config),
    ...placementArgs(service, calledServices(service), config, cloud),
    imagePullSecretName,
    before: [
      ...stores.requiredBy(service),
      ...(role === undefined ? [] : [role]),
      ...(sharesVolumes(service) ? sharedClaims : []),
    ],
  };
}
