import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { prometheusUrl } from "../foundation/operators/monitoring";
import { releaseAnalysis } from "../service/release";
import { disposableByDefault } from "../shared/protection";
import { fewestBadRequests } from "./burn-rate";
import { evaluationSeconds, indicators } from "./recording-rules";

/**
 * How long Prometheus may be down during a canary. A restart of it takes some minutes. After that nobody knows whether the new
 * version is good, so it is rolled back.
 */
const silentMinutes = 10;

export interface ReleaseAnalysisArgs {
  /** Address of Prometheus. Default: the one of `Operators`. */
  prometheusUrl?: pulumi.Input<string>;
}

/** Restarts of one pod that show that a program crashes again and again. */
const fewestRestarts = 3;

/**
 * Queries with which Argo Rollouts judges a new version: whether more requests to the service fail than its SLO allows, and
 * whether a pod of it crashes again and again. Needs an `Observability`. A cluster needs it once.
 *
 * @example
 * import { ReleaseAnalysis } from "omega-platform";
 *
 * new ReleaseAnalysis("release-analysis", {});
 */
export class ReleaseAnalysis extends pulumi.ComponentResource {
  readonly template: kubernetes.apiextensions.CustomResource;

  constructor(name: string, args: ReleaseAnalysisArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:ReleaseAnalysis", name, {}, disposableByDefault(options));
    const { bad, budget, ratio } = indicators.availability;
    const service = '{namespace="{{args.namespace}}", service="{{args.service}}"}';
    const query =
      `${ratio("5m")}${service} > ${budget} ` +
      `and sum_over_time(${bad}${service}[5m]) * ${evaluationSeconds} >= ${fewestBadRequests}`;
    // Each time that such a pod is ready for a moment, its Rollout's deadline begins anew. Pods are found by their ReplicaSet,
    // because Kubernetes cuts their own names.
    const restarts =
      'max(kube_pod_container_status_restarts_total{namespace="{{args.namespace}}"} and on (namespace, pod) ' +
      `kube_pod_owner{owner_kind="ReplicaSet", owner_name="{{args.service}}-{{args.version}}"}) >= ${fewestRestarts}`;
    const never = (metric: string, found: string) => ({
      name: metric,
      interval: `${evaluationSeconds}s`,
      consecutiveErrorLimit: (silentMinutes * 60) / evaluationSeconds,
      successCondition: "len(result) == 0",
      provider: { prometheus: { address: args.prometheusUrl ?? prometheusUrl, query: found } },
    });
    this.template = new kubernetes.apiextensions.CustomResource(
      `${name}-template`,
      {
        apiVersion: "argoproj.io/v1alpha1",
        kind: "ClusterAnalysisTemplate",
        metadata: { name: releaseAnalysis },
        spec: {
          // A release that began before this version has no argument `version`, and so no pods.
          args: [{ name: "namespace" }, { name: "service" }, { name: "version", value: "unknown" }],
          metrics: [never("errors-above-objective", query), never("crashes", restarts)],
        },
      },
      { parent: this },
    );
    this.registerOutputs({});
  }
}
