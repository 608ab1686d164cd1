import type * as pulumi from "@pulumi/pulumi";
import { breakerBounds } from "../mesh/breaker";
import { type ArgumentProblem, boundsProblems, ifKnown, ifUnwrapped } from "../shared/arguments";
import { Protocol } from "../mesh/bulkheads";
import { isPlain, picked } from "../shared/inputs";
import { type AgenticServiceArgs, serviceBounds } from "./agentic-service-args";
import {
  autoscalingBounds,
  type ConsumerLag,
  consumerLagBounds,
  defaultReplicas,
  isSingle,
  isStopped,
  maxReplicas,
  scalesToZero,
} from "./autoscaling";
import { contractProblems, type HealthCheck } from "./contract";
import { filledContract } from "./contract-args";
import { egressProblems, httpHostPaths } from "./egress";
import { noPort, type PortArgs, portProblems, portsOf } from "./ports";
import { releaseProblems } from "./release";
import { waitProblems } from "./startup-wait";
import { workloadProblems } from "./workload";

/** The kubelet's checks are HTTP/1.1 or gRPC: a server with only HTTP/2 would never get ready. */
export function healthPortProblems({
  contract: { health },
  ...args
}: PortArgs & { contract: { health?: HealthCheck } }): ArgumentProblem[] {
  const path = "contract.health.port";
  if (portsOf(args).some(({ targetPort }) => targetPort === health?.port)) {
    return [{ path, reason: `is ${health?.port}, must be another one than the service's own` }];
  }
  const isAsked = args.port !== noPort && health?.command === undefined && health?.tcp !== true;
  return isAsked && args.protocol === Protocol.Http2 && health?.port === undefined
    ? [
        {
          path,
          reason:
            "is missing: health checks use HTTP/1.1, so a service with protocol http2 needs another port for them",
        },
      ]
    : [];
}

/** Only requests can be counted. */
export function concurrencyProblems({
  containerConcurrency,
  port,
  protocol,
}: PortArgs & { containerConcurrency?: number }): ArgumentProblem[] {
  if (containerConcurrency === undefined || (port !== noPort && protocol !== Protocol.Tcp)) return [];
  const kind = port === noPort ? "a worker" : "a service with protocol tcp";
  return [{ path: "containerConcurrency", reason: `limits HTTP requests, and ${kind} gets none: remove it` }];
}

/** Settings that only a service with one replica can have, and those that it can't have. */
export function singleProblems({
  replicas,
  volumes = [],
  consumerLag,
}: Pick<AgenticServiceArgs, "replicas" | "volumes"> & { consumerLag?: object }): ArgumentProblem[] {
  if (replicas !== undefined && isStopped(replicas)) return [];
  const hasOneReplica = replicas !== undefined && isSingle(replicas);
  if (volumes.length > 0 && !hasOneReplica) {
    return [
      { path: "volumes", reason: "need exactly one replica, because a disk belongs to one pod: set replicas: 1" },
    ];
  }
  return hasOneReplica && consumerLag !== undefined
    ? [{ path: "consumerLag", reason: "adds replicas, but replicas is 1: remove one of these settings" }]
    : [];
}

/** Why requests in flight couldn't add replicas. */
export function targetConcurrencyProblems(
  args: Pick<AgenticServiceArgs, "targetConcurrency" | "replicas" | "isAutoscaled" | "inMesh" | "port" | "protocol">,
): ArgumentProblem[] {
  const { targetConcurrency, replicas = defaultReplicas, isAutoscaled = true, inMesh = true } = args;
  if (targetConcurrency === undefined || isStopped(replicas)) return [];
  const reasons: string[] = [];
  if (!isAutoscaled || replicas.min === replicas.max) {
    reasons.push("adds replicas, but their number is fixed: give replicas a min and a higher max");
  }
  if (args.port === noPort || args.protocol === Protocol.Tcp) {
    reasons.push("counts HTTP requests, and the service gets none: remove it");
  }
  if (!inMesh)
    reasons.push("needs Istio's sidecar, which counts the requests: put the service in a mesh, or remove it");
  return reasons.map((reason) => ({ path: "targetConcurrency", reason }));
}

/** The builder checks a service before its brokers exist. */
type CheckedArgs = Omit<AgenticServiceArgs, "consumerLag"> & { consumerLag?: pulumi.Input<Partial<ConsumerLag>> };

function serviceReplicaProblems(args: CheckedArgs): ArgumentProblem[] {
  const { replicas, isAutoscaled = true, consumerLag, callers = [] } = args;
  if (replicas === undefined || isSingle(replicas) || isStopped(replicas)) return [];
  const problems = boundsProblems("replicas.", replicas, {
    min: [isAutoscaled ? 0 : 2, replicas.max],
    max: [1, maxReplicas],
  });
  if (!scalesToZero(replicas)) return problems;
  const report = (reason: string) => problems.push({ path: "replicas.min", reason: `is 0, but ${reason}` });
  if (consumerLag === undefined) report("only events wake a service: set consumerLag, or raise it");
  if (callers.length > 0) report("the service has callers, and no request wakes it: raise it");
  return problems;
}

/**
 * All problems of the arguments, in their order.
 *
 * @param component its name, which is the service's by default
 */
export function argumentProblems(args: CheckedArgs, component = ""): ArgumentProblem[] {
  const { contract = {}, consumerLag } = args;
  const { name = component, externalHosts } = contract;
  const ports = picked(args, "port", "targetPort", "ports", "protocol");
  // Hosts often are Outputs. The rest of the contract doesn't wait for them.
  const parts = isPlain(externalHosts) ? contract : { ...contract, externalHosts: undefined };
  const problems = ifKnown(parts, (known) => contractProblems(filledContract(name, known)));
  if (parts !== contract) problems.push(...ifKnown(externalHosts, () => []));
  problems.push(
    ...ifKnown(ports, portProblems),
    ...ifKnown({ ...ports, contract: { health: contract.health } }, healthPortProblems),
  );
  problems.push(...boundsProblems("", args, serviceBounds));
  problems.push(
    ...serviceReplicaProblems(args),
    ...singleProblems(args),
    ...ifKnown(picked(args, "containerConcurrency", "port", "protocol"), concurrencyProblems),
    ...targetConcurrencyProblems(args),
    ...ifKnown(picked(args, "release", "replicas", "port", "protocol"), releaseProblems),
  );
  problems.push(
    ...boundsProblems("autoscaling.", args.autoscaling ?? {}, autoscalingBounds),
    ...boundsProblems("breaker.", args.breaker ?? {}, breakerBounds),
    ...boundsProblems("consumerLag.", consumerLag ?? {}, consumerLagBounds),
  );
  problems.push(...egressProblems(args, httpHostPaths("contract.externalHosts", externalHosts)));
  problems.push(...workloadProblems(args, name), ...waitProblems(args));
  problems.push(
    ...ifUnwrapped(consumerLag, (lag) =>
      lag?.subscriptions?.length === 0
        ? [{ path: "consumerLag.subscriptions", reason: "must have at least one topic" }]
        : [],
    ),
  );
  return problems;
}
