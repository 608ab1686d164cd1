import type * as pulumi from "@pulumi/pulumi";
import { monitoringNamespace, Operators, ServiceMesh } from "../../components";
import { Bulkhead, priorityClassName } from "../../components/mesh/bulkheads";
import type { RegionCloud } from "../foundation/cluster";
import type { PlatformConfig } from "../configuration/platform-config";
import { kedaRole } from "./keda-role";
import { installs, isMonitored, type OperatorName } from "../configuration/operator-needs";
import { Scope } from "../schema";

/** Custom resources depend on the list of their operator. It is empty if this stack doesn't install it. */
export type RegionOperators = Pick<Operators, Exclude<OperatorName, "istio">>;

const noOperators: RegionOperators = {
  gatewayApi: [],
  prometheus: [],
  certManager: [],
  metricsServer: [],
  keda: [],
  chaosMesh: [],
  argoRollouts: [],
  strimzi: [],
  dragonfly: [],
  cloudNativePg: [],
  barmanCloud: [],
};

/** So that services do not evict what they depend on. The scope `services` has no priorities. */
const priorityOf = ({ scope }: PlatformConfig): string | undefined =>
  scope === Scope.Services ? undefined : priorityClassName(Bulkhead.Critical);

export function buildOperators(
  config: PlatformConfig,
  cloud: RegionCloud | undefined,
  options: pulumi.ComponentResourceOptions,
): RegionOperators {
  const { highlyAvailable, metrics } = config.operators;
  const wanted = {
    gatewayApi: installs("gatewayApi", config),
    prometheus: installs("prometheus", config),
    certManager: installs("certManager", config),
    metricsServer: installs("metricsServer", config),
    keda: installs("keda", config),
    chaosMesh: installs("chaosMesh", config),
    argoRollouts: installs("argoRollouts", config),
    strimzi: installs("strimzi", config),
    dragonfly: installs("dragonfly", config),
    cloudNativePg: installs("cloudNativePg", config),
    barmanCloud: installs("barmanCloud", config),
  };
  if (config.scope === Scope.Services && !Object.values(wanted).includes(true)) return noOperators;
  const args = { ...wanted, highlyAvailable, metrics, isMonitored: wanted.prometheus || isMonitored(config) };
  return new Operators(
    "operators",
    { ...args, priorityClassName: priorityOf(config), ...kedaRole(config, cloud) },
    options,
  );
}

/** Istio, unless the cluster has it or nothing needs it. */
export function buildMesh(config: PlatformConfig, options: pulumi.ComponentResourceOptions): pulumi.Resource[] {
  if (!installs("istio", config)) return [];
  const args = {
    highlyAvailable: config.operators.highlyAvailable,
    priorityClassName: priorityOf(config),
    closed: config.scope !== Scope.Services,
    observabilityNamespace: config.observability && monitoringNamespace,
  };
  return [new ServiceMesh("mesh", args, options)];
}
