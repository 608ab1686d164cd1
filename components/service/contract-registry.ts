import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked, ifKnown, placed } from "../shared/arguments";
import {
  type BulkheadExposure,
  bulkheadExposure,
  callLimits,
  inboundLimits,
  type ReplicaRange,
} from "../mesh/bulkheads";
import { callPolicy } from "../mesh/call-policy";
import { externalConnection } from "../mesh/external-host";
import { reachingBulkheads } from "../mesh/routing";
import { type DeepInput, derived } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { disposable } from "../shared/protection";
import { dependencyDeadline, healthPaths, metricsPath, type ServiceContract } from "./contract";
import { callersOf, contractGraphProblems, type ServiceNode } from "./contract-graph";

export interface RegisteredServiceArgs extends ServiceNode {
  contract: DeepInput<ServiceContract>;
  replicas: ReplicaRange;
  /** Requests that one replica works on at once. @default the sum over the classes that call it */
  containerConcurrency?: number;
}

/** A service whose contract has no Outputs. */
export interface RegisteredService extends RegisteredServiceArgs {
  contract: ServiceContract;
}

export interface ContractRegistryArgs {
  /** Name of the services' namespace. */
  namespace: pulumi.Input<string>;
  services: RegisteredServiceArgs[];
  /** Services of other stacks that these call. @default none */
  others?: DeepInput<ServiceNode[]>;
}

/**
 * Contracts of a region, each in a ConfigMap `<service>.contract` with the label `omega-platform/registry: contracts`. A contract
 * has what a service offers, its calls with their limits, its callers, and how many of their requests can reach a replica at
 * once. Each has its own ConfigMap, because all together would exceed the API server's limit of 1 MiB at some hundred services.
 *
 * @see `Mesh`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { ContractRegistry } from "omega-platform";
 *
 * new ContractRegistry("contracts", { namespace: "shop", services: [] });
 */
export class ContractRegistry extends pulumi.ComponentResource {
  /** By service. */
  readonly configMaps: Record<string, kubernetes.core.v1.ConfigMap> = {};

  constructor(name: string, args: WithLiterals<ContractRegistryArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: ContractRegistryArgs, options?: pulumi.ComponentResourceOptions) {
    super(
      "omega:index:ContractRegistry",
      name,
      {},
      checked(`ContractRegistry "${name}"`, args, registryProblems, options),
    );
    const { namespace, services } = args;
    const labels = { "omega-platform/registry": "contracts" };
    for (const service of services) {
      const contract = derived(service.contract, (known) =>
        JSON.stringify(publishedContract({ ...service, contract: known }, services), undefined, 2),
      );
      this.configMaps[service.name] = new kubernetes.core.v1.ConfigMap(
        `${name}-${service.name}-contract`,
        { metadata: { name: `${service.name}.contract`, namespace, labels }, data: { "contract.json": contract } },
        { parent: this, ...disposable },
      );
    }
    this.registerOutputs({});
  }
}

const registryProblems = ({ services, others = [] }: ContractRegistryArgs): ArgumentProblem[] =>
  ifKnown(others, (known) => placed("services", contractGraphProblems([...services, ...known])));

interface PublishedCaller {
  service: string;
  bulkhead: string;
  exposure: BulkheadExposure;
}

/** A contract with its defaults, and with what follows from other contracts. */
export function publishedContract(
  { contract, bulkhead, replicas, containerConcurrency }: RegisteredService,
  all: RegisteredServiceArgs[],
) {
  const callers = callersOf(contract.name, all);
  return {
    ...contract,
    bulkhead,
    health: healthPaths(contract),
    metricsPath: metricsPath(contract),
    dependencies: contract.dependencies.map((dependency) => ({
      ...dependency,
      ...callPolicy(dependency),
      deadlineMilliseconds: dependencyDeadline(dependency),
    })),
    externalHosts: (contract.externalHosts ?? []).map((external) =>
      externalConnection(external) === undefined
        ? { ...external, ...callPolicy(external) }
        : { host: external.host, protocol: external.protocol, port: external.port ?? 443 },
    ),
    acceptedPerReplica: inboundLimits(reachingBulkheads(callers, bulkhead), containerConcurrency),
    callers: callers.flatMap(({ service, calls = [] }) => {
      const caller = all.find(({ name }) => name === service);
      if (caller === undefined) return [];
      return calls.map((call): PublishedCaller => ({
        service,
        bulkhead: call.bulkhead,
        exposure: bulkheadExposure(callLimits(call, caller.containerConcurrency), caller.replicas, replicas),
      }));
    }),
  };
}
