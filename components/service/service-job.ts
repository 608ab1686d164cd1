import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import {
  applyDefaults,
  type ArgumentProblem,
  boundsProblems,
  checked,
  ifKnown,
  ifUnwrapped,
} from "../shared/arguments";
import { scheduleProblems, timeZoneProblems } from "../kubernetes/cron";
import { Bulkhead, priorityClassName, Protocol } from "../mesh/bulkheads";
import { ServiceTraffic } from "../mesh/service-traffic";
import { type DeepInput, derived, isPending, isPlain, unwrapped } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { disposable } from "../shared/protection";
import { retriedIfFailed, withJobRecovery } from "../updates/job";
import { withErrorHook } from "../updates/hooks";
import { afterOldPods, lastSyncWave, type UpdatedService } from "./after-update";
import { needsCredentials, withRoleHosts } from "./aws-role";
import { configurationDigest, textDigest } from "./configuration-digest";
import { egressProblems } from "./egress";
import { networkPolicySpec } from "./network-policy";
import { proxyAnnotations, taskSpec, undisturbed } from "./pod";
import { patched } from "./pod-patch";
import { noPort } from "./ports";
import { waitProblems } from "./startup-wait";
import { roleEgress, storeEgress } from "./stores";
import { type PodParts, type WorkloadArgs, workloadParts, workloadProblems } from "./workload";

export interface ServiceJobArgs extends WorkloadArgs {
  /** DNS label of at most 40 characters, e.g. `migrate`. Its ServiceAccount has the same name. @default the component's name */
  jobName?: string;
  /** Time of its runs: a cron expression with five fields, e.g. `0 3 * * *`. @default it runs during the update that creates it */
  schedule?: pulumi.Input<string>;
  /** Time zone of its schedule, e.g. Europe/Berlin. @default UTC */
  timeZone?: pulumi.Input<string>;
  /** Whether only a change of its command or arguments starts it again, and a new image doesn't. @default false: every change does */
  runsOnce?: boolean;
  /** Whether it starts no pods here, e.g. because another region does its work. A schedule is suspended, and a run counts as done. @default false */
  isIdle?: pulumi.Input<boolean>;
  /**
   * Services whose old pods must be gone before it starts, e.g. for a migration that drops a column. It runs again for each new revision. Name the
   * services in the option `dependsOn` too, so that it waits for their new pods.
   * @default none
   */
  after?: UpdatedService[];
  /** With `after`: most seconds that it waits for the old pods, in addition to timeoutSeconds. From 0 to 604,800. @default 600 */
  waitSeconds?: pulumi.Input<number>;
  /** Seconds after which the job is stopped and has failed. From 1 to 86,400. @default 600 */
  timeoutSeconds?: pulumi.Input<number>;
  /** Most retries after a failure. From 0 to 10. @default 2 */
  retries?: pulumi.Input<number>;
  /** Names of the services that it calls. @default none */
  dependencies?: DeepInput<string[]>;
  /** Egress: external hosts that it calls, each an `ExternalHost` of its namespace. @default none */
  externalHosts?: pulumi.Input<pulumi.Input<string>[]>;
}

export const jobDefaults = { timeoutSeconds: 600, retries: 2, waitSeconds: 600 };
export const jobBounds = { timeoutSeconds: [1, 86_400], retries: [0, 10], waitSeconds: [0, 604_800] } as const;

/**
 * Work that ends, such as a migration. It reaches the same stores and hosts as a service, but nobody can call it. An update waits
 * for it, and stops if it fails.
 *
 * With `jobName` its pods have the PriorityClass of standard services, and the cluster needs `PriorityClasses`.
 * `priorityClassName` overrides that.
 *
 * @see `Job`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { ServiceJob } from "omega-platform";
 *
 * new ServiceJob("migration", {
 *   namespace: "shop",
 *   image: "registry.example.com/shop/catalog:1.0.0",
 *   command: ["npm", "run", "migrate"],
 * });
 */
export class ServiceJob extends pulumi.ComponentResource {
  readonly serviceAccount: kubernetes.core.v1.ServiceAccount;
  /** Undefined with a schedule. */
  readonly job: kubernetes.batch.v1.Job | undefined;
  /** Undefined without a schedule. */
  readonly cronJob: kubernetes.batch.v1.CronJob | undefined;

  constructor(name: string, args: WithLiterals<ServiceJobArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: ServiceJobArgs, options?: pulumi.ComponentResourceOptions) {
    const problemsOf = (given: ServiceJobArgs) => [
      ...jobProblems({ ...given, jobName: given.jobName ?? name }),
      ...waitProblems(given),
      ...ifUnwrapped(given.externalHosts, (hosts = []) =>
        egressProblems(
          given,
          hosts.map((_, index) => `externalHosts[${index}]`),
        ),
      ),
    ];
    super("omega:index:ServiceJob", name, {}, checked(`ServiceJob "${name}"`, args, problemsOf, options));
    const { jobName = name, namespace, stores = [], dependencies = [] } = args;
    const { timeoutSeconds, retries, waitSeconds } = applyDefaults(jobDefaults, args);
    const { after = [] } = args;
    const isHeld = after.length > 0;
    const deadline = isHeld ? derived([timeoutSeconds, waitSeconds], ([run, wait]) => run + wait) : timeoutSeconds;
    const ownClass = args.jobName === undefined ? undefined : priorityClassName(Bulkhead.Standard);
    const { externalHosts = [], dependencyNamespaces = {}, inMesh = true } = args;
    const child = { parent: this };
    const labels = { "app.kubernetes.io/name": jobName, "app.kubernetes.io/component": "job" };
    const metadata = { name: jobName, namespace, labels };
    const parts = workloadParts(name, args, metadata, child);
    this.serviceAccount = parts.serviceAccount;
    const selector = { "app.kubernetes.io/name": jobName };
    const reach: pulumi.Resource[] = [];
    if (inMesh) {
      reach.push(
        new kubernetes.networking.v1.NetworkPolicy(
          `${name}-network-policy`,
          {
            metadata,
            spec: derived(
              {
                dependencies,
                dependencyNamespaces,
                dependencyPods: args.dependencyPods,
                hasAwsRole: needsCredentials(args),
                hosts: unwrapped(externalHosts, (all) => all.length),
              },
              (known) =>
                networkPolicySpec({
                  ...known,
                  matchLabels: selector,
                  port: noPort,
                  callers: [],
                  reachesOutside: known.hosts > 0,
                  toStores: [...storeEgress(stores, known.hasAwsRole), ...roleEgress(args.awsRole)],
                }),
            ),
          },
          { ...child, ...disposable },
        ),
        new ServiceTraffic(
          name,
          {
            namespace,
            service: jobName,
            port: noPort,
            protocol: Protocol.Http1,
            bulkhead: Bulkhead.Background,
            callers: [],
            dependencies,
            dependencyNamespaces,
            routedHere: unwrapped(args.dependencyPods ?? {}, Object.keys),
            externalHosts: withRoleHosts(externalHosts, args),
            stores,
          },
          child,
        ),
      );
    }
    const template = (pod: PodParts, priority: string | undefined) => ({
      metadata: {
        labels,
        annotations: {
          ...undisturbed,
          // A proxy that is an ordinary container would keep the pod from ending.
          ...(inMesh ? { ...proxyAnnotations, "sidecar.istio.io/nativeSidecar": "true" } : {}),
          ...pod.annotations,
        },
      },
      spec: {
        ...taskSpec({
          ...pod,
          contract: { name: jobName },
          port: noPort,
          portName: Protocol.Http1,
          labels: selector,
          priorityClassName: priority,
        }),
        // It counts from the pod's start on a node, so a try can't use up the time for the wait.
        activeDeadlineSeconds: isHeld ? timeoutSeconds : undefined,
      },
    });
    const { isIdle } = args;
    const isIdleRun = isIdle !== undefined && args.schedule === undefined;
    // Without the field a Job runs one pod too. So a job that runs once has the same spec with `isIdle: false` as without it.
    const usualCompletions = args.runsOnce === true ? undefined : 1;
    const spec: kubernetes.types.input.batch.v1.JobSpec = {
      // An update would wait for a suspended Job forever. One that needs no pod to succeed is complete at once.
      ...(isIdleRun ? { completions: derived(isIdle, (known) => (known ? 0 : usualCompletions)) } : {}),
      backoffLimit: retries,
      activeDeadlineSeconds: deadline,
      template: derived(args.priorityClassName ?? ownClass, (priority) =>
        unwrapped(parts.pod, (pod) =>
          unwrapped(args.pod, (patch) => afterOldPods(patched(template(pod, priority), patch), after)),
        ),
      ),
    };
    const ready = { ...child, dependsOn: reach };
    if (args.schedule !== undefined) {
      this.cronJob = new kubernetes.batch.v1.CronJob(
        `${name}-schedule`,
        {
          metadata,
          spec: {
            schedule: args.schedule,
            suspend: isIdle,
            timeZone: args.timeZone ?? "Etc/UTC",
            // A run that takes longer than its interval doesn't overlap with the next one.
            concurrencyPolicy: "Forbid",
            // A run that couldn't start on time is made up for within a day.
            startingDeadlineSeconds: 86_400,
            jobTemplate: { metadata: { labels }, spec },
          },
        },
        withErrorHook(name, { ...ready, ...disposable }),
      );
    } else {
      // A Job can't be changed, so a new command needs a new Job with another name.
      const command = args.runsOnce === true ? commandDigest(args) : undefined;
      const digest = command ?? configurationDigest(pulumi.jsonStringify(spec));
      const runs = { namespace, prefix: jobName };
      this.job = new kubernetes.batch.v1.Job(
        command === undefined ? `${name}-run` : onceRunName(name, args),
        {
          metadata: {
            ...metadata,
            name: pulumi.interpolate`${jobName}-${digest}`,
            annotations: { ...retriedIfFailed, ...(args.after === undefined ? {} : lastSyncWave) },
          },
          spec,
        },
        withJobRecovery(runs, {
          ...ready,
          ...disposable,
          // Otherwise a failed update would leave the old Job, and a rollback couldn't create one with its name.
          deleteBeforeReplace: true,
          ignoreChanges: args.runsOnce === true ? ["metadata", "spec"] : undefined,
          // An option can't wait for an Output. The Job's own deadline then ends the wait.
          customTimeouts: {
            create: `${(isPending(deadline) ? jobBounds.timeoutSeconds[1] + (isHeld ? jobBounds.waitSeconds[1] : 0) : deadline) + 60}s`,
          },
        }),
      );
    }
    this.registerOutputs({});
  }
}

type JobCommand = Pick<ServiceJobArgs, "command" | "args">;

const commandDigest = ({ command, args }: JobCommand): string => textDigest(JSON.stringify([command, args]));

/** Returns the name in the stack of the Job that a `ServiceJob` with `runsOnce` creates for this command. */
export const onceRunName = (component: string, command: JobCommand): string =>
  `${component}-run-${commandDigest(command)}`;

export function jobProblems(
  args: Omit<ServiceJobArgs, "namespace" | "dependencies" | "externalHosts"> & { jobName: string },
): ArgumentProblem[] {
  const { jobName, schedule } = args;
  return [
    ...(/^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$/.test(jobName)
      ? []
      : [{ path: "jobName", reason: `"${jobName}" must be a DNS label of 40 characters at most` }]),
    ...ifKnown(schedule, (known) => scheduleProblems("schedule", known)),
    ...ifKnown(args.timeZone, (known) => timeZoneProblems("timeZone", known)),
    ...(args.timeZone !== undefined && schedule === undefined
      ? [{ path: "timeZone", reason: "is for a job with a cron schedule: remove it" }]
      : []),
    ...(args.runsOnce === true && !isPlain([args.command, args.args])
      ? [
          {
            path: "runsOnce",
            reason: "needs plain command and args, which name the run: pass Outputs in configuration",
          },
        ]
      : []),
    ...(args.after !== undefined && (schedule !== undefined || args.runsOnce === true)
      ? [{ path: "after", reason: "is for a job that runs with each release: remove schedule and runsOnce" }]
      : []),
    ...boundsProblems("", args, jobBounds),
    ...workloadProblems(args, jobName),
  ];
}
