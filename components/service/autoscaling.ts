import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { kedaAutoscalerName } from "../kubernetes/names";
import { type ArgumentProblem, boundsProblems } from "../shared/arguments";
import { text } from "../shared/inputs";
import { type ConcurrencyTarget, concurrencyTrigger } from "./concurrency";

export interface Replicas {
  /**
   * A service may have 1 outside production, or if `max` is 1 too. With 0 it has no pods until `consumerLag` shows events.
   * @default 2, because one replica is a single point of failure
   */
  min: number;
  /** @default 100 */
  max: number;
}

/** Whether there is exactly one replica at any time: no autoscaler, and no overlap in a rollout. */
export const isSingle = ({ min, max }: Replicas): boolean => min === 1 && max === 1;

/** Whether it has no pods, and keeps its address and volumes. */
export const isStopped = ({ min, max }: Replicas): boolean => min === 0 && max === 0;

/** Whether it has no pods while no events wait for it. */
export const scalesToZero = ({ min, max }: Replicas): boolean => min === 0 && max > 0;

export const defaultReplicas: Replicas = { min: 2, max: 100 };
/** Without an autoscaler, for clusters that may not measure their pods. */
export const fixedReplicas: Replicas = { min: 2, max: 2 };
export const maxReplicas = 10_000;

/** Problems of components that always have two or more replicas. */
export function replicaProblems(replicas: Replicas, most: number): ArgumentProblem[] {
  return boundsProblems("replicas.", replicas, { min: [2, replicas.max], max: [2, most] });
}

export const defaultAutoscaling: Autoscaling = { cpuPercent: 70 };
export const autoscalingBounds = { cpuPercent: [1, 100], memoryPercent: [1, 100] } as const;

export const defaultMessagesPerReplica = 100;
export const wakingDefaults = { pollingSeconds: 10, cooldownSeconds: 300 };
export const consumerLagBounds = {
  messagesPerReplica: [1, 1_000_000],
  pollingSeconds: [1, 300],
  cooldownSeconds: [10, 86_400],
} as const;

export interface Autoscaling {
  /** Adds replicas if they use more than this percentage of their requested CPU. From 1 to 100. */
  cpuPercent: number;
  /**
   * Also adds replicas if they use more than this percentage of their requested memory. Only for programs whose memory follows their load. From 1 to
   * 100.
   * @default memory doesn't count
   */
  memoryPercent?: number;
}

/** Kafka topics whose lag shows how much work a service has. */
export interface ConsumerLag {
  /** `host:port` of the brokers, separated by commas. */
  bootstrapServers: pulumi.Input<string>;
  /** At least one. */
  subscriptions: ConsumedTopic[];
  /** One replica is added for each this many unread messages, up to the number of partitions. From 1 to 1,000,000. @default 100 */
  messagesPerReplica?: pulumi.Input<number>;
  /** With replicas.min 0: seconds between two looks for events that wake the service. From 1 to 300. @default 10 */
  pollingSeconds?: pulumi.Input<number>;
  /** With replicas.min 0: seconds without waiting events after which the last pod stops. From 10 to 86,400. @default 300 */
  cooldownSeconds?: pulumi.Input<number>;
  /** TriggerAuthentication in the namespace, with credentials and the CA. @default no TLS and no credentials */
  authentication?: pulumi.Input<string>;
  /** AWS region of brokers with IAM sign-in. @default another kind of sign-in */
  awsRegion?: pulumi.Input<string>;
}

export interface ConsumedTopic {
  topic: pulumi.Input<string>;
  /** Consumer group of the service. */
  group: pulumi.Input<string>;
  /** Topics from which the group reads failed events again. They wake a service that has no pods. @default none */
  retryTopics?: pulumi.Input<string>[];
}

/** The object that an autoscaler changes. */
interface ScaleTarget {
  apiVersion: string;
  kind: string;
}

export interface AutoscalingArgs {
  name: string;
  /** @default a Deployment */
  target?: ScaleTarget;
  replicas: Replicas;
  autoscaling: Autoscaling;
  consumerLag?: ConsumerLag;
  concurrency?: ConcurrencyTarget;
}

/** Adds replicas quickly, because users notice waiting, and removes them slowly, so that a short dip doesn't hurt. */
const behavior = {
  scaleUp: {
    stabilizationWindowSeconds: 0,
    selectPolicy: "Max",
    policies: [
      { type: "Percent", value: 100, periodSeconds: 15 },
      { type: "Pods", value: 4, periodSeconds: 15 },
    ],
  },
  scaleDown: {
    stabilizationWindowSeconds: 300,
    selectPolicy: "Max",
    policies: [{ type: "Percent", value: 10, periodSeconds: 60 }],
  },
};

/**
 * Each change of the replicas stops the whole consumer group for a moment. So it scales as fast, but in fewer and larger steps.
 */
const consumerBehavior = {
  scaleUp: { ...behavior.scaleUp, policies: [{ type: "Percent", value: 400, periodSeconds: 60 }] },
  scaleDown: { ...behavior.scaleDown, policies: [{ type: "Percent", value: 40, periodSeconds: 300 }] },
};

/** Targets of use, by resource. */
const useTargets = ({ cpuPercent, memoryPercent }: Autoscaling): { type: "cpu" | "memory"; percent: number }[] => [
  { type: "cpu", percent: cpuPercent },
  ...(memoryPercent === undefined ? [] : [{ type: "memory" as const, percent: memoryPercent }]),
];

export function horizontalPodAutoscalerSpec({
  name,
  target = { apiVersion: "apps/v1", kind: "Deployment" },
  replicas,
  autoscaling,
}: AutoscalingArgs): kubernetes.types.input.autoscaling.v2.HorizontalPodAutoscalerSpec {
  return {
    scaleTargetRef: { ...target, name },
    minReplicas: replicas.min,
    maxReplicas: replicas.max,
    metrics: useTargets(autoscaling).map(({ type, percent }) => ({
      type: "Resource",
      resource: { name: type, target: { type: "Utilization", averageUtilization: percent } },
    })),
    behavior,
  };
}

export interface ScaledObjectSpec {
  scaleTargetRef: { name: string } & Partial<ScaleTarget>;
  minReplicaCount: number;
  maxReplicaCount: number;
  pollingInterval?: pulumi.Input<number>;
  cooldownPeriod?: pulumi.Input<number>;
  fallback: { failureThreshold: number; replicas: number; behavior: "currentReplicasIfHigher" };
  advanced: {
    restoreToOriginalReplicaCount?: boolean;
    horizontalPodAutoscalerConfig: { name?: string; behavior: typeof consumerBehavior };
  };
  triggers: {
    type: "cpu" | "memory" | "kafka" | "prometheus";
    metricType?: "Utilization" | "AverageValue";
    metadata: Record<string, pulumi.Input<string>>;
    authenticationRef?: { name: pulumi.Input<string> };
  }[];
}

/**
 * Annotation of a service's own HorizontalPodAutoscaler. While a service gets or loses its ScaledObject, both exist for a moment,
 * which KEDA refuses without this.
 */
export const allowKedaTakeover = { "validations.keda.sh/hpa-ownership": "false" };

/**
 * KEDA creates the HorizontalPodAutoscaler `keda-hpa-<name>` from it. It scales by the same use, by the lag of each topic and
 * by requests in flight. The highest result counts.
 */
export function scaledObjectSpec(args: AutoscalingArgs, lag?: ConsumerLag): ScaledObjectSpec {
  const { name, target, replicas, autoscaling, concurrency } = args;
  const sleeps = scalesToZero(replicas);
  const autoscaler = kedaAutoscalerName(name);
  const { pollingSeconds = wakingDefaults.pollingSeconds, cooldownSeconds = wakingDefaults.cooldownSeconds } =
    lag ?? {};
  return {
    scaleTargetRef: { ...target, name },
    minReplicaCount: replicas.min,
    maxReplicaCount: replicas.max,
    pollingInterval: sleeps ? pollingSeconds : undefined,
    cooldownPeriod: sleeps ? cooldownSeconds : undefined,
    // While the brokers or Prometheus don't answer, all replicas stay: scaling in without data would add to the outage. With 0 KEDA would stop all.
    fallback: { failureThreshold: 3, replicas: Math.max(1, replicas.min), behavior: "currentReplicasIfHigher" },
    advanced: {
      // A HorizontalPodAutoscaler that takes over leaves a Deployment without replicas alone.
      restoreToOriginalReplicaCount: sleeps ? true : undefined,
      horizontalPodAutoscalerConfig: {
        name: autoscaler === `keda-hpa-${name}` ? undefined : autoscaler,
        behavior: lag === undefined ? behavior : consumerBehavior,
      },
    },
    triggers: [
      ...useTargets(autoscaling).map(({ type, percent }) => ({
        type,
        metricType: "Utilization" as const,
        metadata: { value: String(percent) },
      })),
      ...(lag === undefined ? [] : lagTriggers(lag, sleeps)),
      ...(concurrency === undefined ? [] : [requestTrigger(name, concurrency)]),
    ],
  };
}

type Trigger = ScaledObjectSpec["triggers"][number];

const requestTrigger = (name: string, target: ConcurrencyTarget): Trigger => ({
  type: "prometheus",
  metricType: "AverageValue",
  metadata: concurrencyTrigger(name, target),
});

function lagTriggers(lag: ConsumerLag, sleeps: boolean): Trigger[] {
  const watched = lag.subscriptions.flatMap(({ topic, group, retryTopics = [] }) =>
    [topic, ...(sleeps ? retryTopics : [])].map((each) => ({ topic: each, group })),
  );
  return watched.map(({ topic, group }) => ({
    type: "kafka",
    metricType: "AverageValue",
    metadata: {
      bootstrapServers: lag.bootstrapServers,
      consumerGroup: group,
      topic,
      lagThreshold: text`${lag.messagesPerReplica ?? defaultMessagesPerReplica}`,
      // Without this, a group that has never committed would look idle.
      offsetResetPolicy: "earliest",
      ...(lag.authentication === undefined ? {} : { tls: "enable" }),
      ...(lag.awsRegion === undefined ? {} : { awsRegion: lag.awsRegion }),
    },
    authenticationRef: lag.authentication === undefined ? undefined : { name: lag.authentication },
  }));
}

export interface ScaledObjectArgs {
  metadata: pulumi.Input<kubernetes.types.input.meta.v1.ObjectMeta>;
  spec: pulumi.Input<ScaledObjectSpec>;
}

export class ScaledObject extends kubernetes.apiextensions.CustomResource {
  constructor(name: string, args: ScaledObjectArgs, options: pulumi.CustomResourceOptions) {
    super(name, { apiVersion: "keda.sh/v1alpha1", kind: "ScaledObject", ...args }, options);
  }
}
