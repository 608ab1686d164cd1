import {
  AgenticService,
  type AgenticServiceArgs,
  callersOf,
  ContractRegistry,
  ExternalHost,
  gatewayCaller,
  requestFaults,
  type ServiceContract,
} from "../../components";
import { versionOfImage } from "../../components/service/image-version";
import { wireExternalHosts } from "../../components/wiring/external-hosts";
import * as pulumi from "@pulumi/pulumi";
import type { RegionCloud } from "../foundation/cluster";
import type { PlatformConfig } from "../configuration/platform-config";
import { registryNodes } from "../events/schema-registry";
import { gatewayName, isRouted } from "../gateway";
import { backendAnnotations } from "../ingress";
import { revisionForJobs } from "./after-jobs";
import { servicesBeforeJobs } from "./before-jobs";
import { isAwaited } from "../../stack-file/images";
import { isBeforeUpdate, isJob } from "../configuration/job-sections";
import { buildJobs } from "./jobs";
import { callersFrom, type RegionNamespaces } from "../namespaces";
import { hasMesh, isAutoscaled } from "../configuration/operator-needs";
import { protectsData } from "../protection";
import type { Workload } from "../schema";
import { buildTenantFiles, settingsOf } from "./settings";
import { buildSharedVolumes } from "./shared-volumes";
import { stackFileError } from "../configuration/configuration-error";
import { keepExternalSecrets } from "../secrets/external-secrets";
import { copiedSecretArgs } from "../secrets/service-secrets";
import { storeVariableErrors } from "../secrets/secret-variables";
import { serviceWarnings } from "./warnings";
import { foreignCallers, foreignNodes } from "../teams/calls";
import { type ServiceContext, workloadArgs } from "./workloads";

/** Creates the services of a region, the external hosts that they call, and their published contracts. */
export function buildServices(
  config: PlatformConfig,
  namespaces: RegionNamespaces,
  stores: ServiceContext["stores"],
  cloud: RegionCloud | undefined,
  options: pulumi.ComponentResourceOptions,
): Record<string, AgenticService> {
  const context = { namespaces, stores, cloud, sharedClaims: buildSharedVolumes(config, namespaces.shared) };
  const errors = storeVariableErrors(config, stores);
  if (errors.length > 0) throw stackFileError(config.stack, errors);
  const warnings = serviceWarnings(config, stores);
  if (warnings.length > 0) void pulumi.log.warn(warnings.join("\n"));
  const hosts = buildExternalHosts(namespaces, options);
  buildTenantFiles(config, namespaces);
  const services = config.services.filter((service) => !isJob(service));
  const build = (isNow: (service: string) => boolean, dependsOn: pulumi.Resource[]): Record<string, AgenticService> =>
    Object.fromEntries(
      services
        .filter(({ name }) => isNow(name))
        .map((service) => {
          const { before, ...args } = serviceArgs(service, config, context);
          const component = new AgenticService(service.name, args, after(options, [...dependsOn, ...before]));
          keepExternalSecrets(component, service, config);
          return [service.name, component];
        }),
    );
  // A job without its hosts, stores and services would fail, and stop the update.
  const beforeJobs = servicesBeforeJobs(config);
  const called = build((service) => beforeJobs.has(service), []);
  const forJobs = after(options, [...hosts, ...Object.values(called)]);
  const migrations = buildJobs(config, context, isBeforeUpdate, forJobs);
  const others = build((service) => !beforeJobs.has(service), migrations);
  buildJobs(config, context, (job) => !isBeforeUpdate(job), after(forJobs, Object.values(others)));
  // It says who calls whom, which is only known with a mesh.
  if (hasMesh(config)) {
    new ContractRegistry(
      "registry",
      {
        namespace: namespaces.shared.namespaceName,
        services: services.map((service) => ({ ...service, contract: contractOf(service) })),
        others: [...foreignNodes(config, config.relatedStacks), ...registryNodes(config)],
      },
      options,
    );
  }
  return { ...called, ...others };
}

const after = (options: pulumi.ComponentResourceOptions, dependsOn: pulumi.Resource[]) =>
  pulumi.mergeOptions(options, { dependsOn });

/** The part of a service that other services see. */
export function contractOf(service: Workload): ServiceContract {
  const { name, capabilities, owns, publishes, consumes, dependencies, externalHosts, health } = service;
  const version = service.version ?? versionOfImage(service.image);
  return { name, version, capabilities, owns, publishes, consumes, dependencies, externalHosts, health };
}

function serviceArgs(
  service: Workload,
  config: PlatformConfig,
  context: ServiceContext,
): AgenticServiceArgs & Pick<ReturnType<typeof workloadArgs>, "before"> {
  const { services, chaos, relatedStacks } = config;
  const gateway = config.gateway ?? relatedStacks.joined?.platform.gateway ?? relatedStacks.parent?.previews?.gateway;
  const { name, consumerLag, pool } = service;
  const workload = workloadArgs(service, config, context);
  const lag = consumerLag && context.stores.lagOf(name, consumerLag.messagesPerReplica);
  const takesFaults = chaos?.enabled === true && chaos.targets.some((target) => target.service === name);
  return {
    // Most settings are arguments of the component, with the same names.
    ...service,
    ...workload,
    ...copiedSecretArgs(service, config),
    stores: [...(workload.stores ?? []), ...settingsOf(service, contractOf(service), config)],
    replicas: isAwaited(service.image) ? { min: 0, max: 0 } : service.replicas,
    revision: revisionForJobs(service, config),
    serviceAnnotations: backendAnnotations(name, config),
    tier: pool?.tier,
    isAutoscaled: isAutoscaled(service),
    consumerLag: lag && { ...lag, ...consumerLag },
    protectData: protectsData(config),
    contract: contractOf(service),
    callers: [
      ...callersFrom(name, callersOf(name, services), config),
      ...foreignCallers(service, config),
      ...(gateway !== undefined && !config.ingress && isRouted(name, services)
        ? [gatewayCaller(gateway.namespace, gatewayName)]
        : []),
    ],
    faults: takesFaults ? requestFaults(chaos.faults) : undefined,
  };
}

/** Each host once in every namespace whose services call it, because others don't see it. */
function buildExternalHosts({ homes }: RegionNamespaces, options: pulumi.ComponentResourceOptions): ExternalHost[] {
  return homes.flatMap(({ namespaceName, services, prefix }) =>
    wireExternalHosts(prefix, namespaceName, services, options),
  );
}
