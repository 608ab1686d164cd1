import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { rollingUpdate } from "../service/availability";
import { derived, unwrapped } from "../shared/inputs";
import type { LoadBalancer } from "./gateway-args";

const targetType = "service.beta.kubernetes.io/aws-load-balancer-nlb-target-type";

/**
 * Whether AWS sends requests to pods directly. Then it needs 3 to 5 minutes to add a pod, and as long to remove one. Kubernetes
 * only knows that by readiness gates, which EKS Auto Mode doesn't have: https://github.com/aws/containers-roadmap/issues/2511
 */
export const targetsPods = (loadBalancer: pulumi.Input<LoadBalancer> = {}): pulumi.Input<boolean> =>
  unwrapped(loadBalancer, ({ annotations }) => derived(annotations?.[targetType], (type) => type === "ip"));
const awsSeconds = 300;

/** Seconds for which a replica keeps serving while the load balancer removes it. */
export const leavingSeconds = (isDirect: boolean): number => (isDirect ? awsSeconds : 15);

/** Replaces replicas without a gap: none stops before the load balancer uses a new one. */
export function rollout(
  isDirect: boolean,
): Pick<types.input.apps.v1.DeploymentSpec, "strategy" | "minReadySeconds" | "progressDeadlineSeconds"> {
  if (!isDirect) return { strategy: rollingUpdate };
  return {
    // All at once, because each batch would take five minutes.
    strategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 0, maxSurge: "100%" } },
    minReadySeconds: awsSeconds,
    progressDeadlineSeconds: rolloutSeconds,
  };
}

/** Seconds after which an incomplete rollout has failed. */
export const rolloutSeconds = awsSeconds + 600;
