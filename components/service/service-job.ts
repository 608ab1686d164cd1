import { AsyncResource } from "node:async_hooks";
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
import { scheduleProblems } from "../kubernetes/cron";
import { Bulkhead, priorityClassName, Protocol } from "../mesh/bulkheads";
import { ServiceTraffic } from "../mesh/service-traffic";
import { type DeepInput, derived, isPending, isPlain, unwrapped } from "../shared/inputs";
import { configurationDigest, textDigest } from "./configuration-digest";
import { egressProblems } from "./egress";
import { networkPolicySpec } from "./network-policy";
import { proxyAnnotations, taskSpec, undisturbed } from "./pod";
import { patched } from "./pod-patch";
import { noPort } from "./ports";
import { storeEgress } from "./stores";
import { type PodParts, type WorkloadArgs, workloadParts, workloadProblems } from "./workload";

export interface ServiceJobArgs extends WorkloadArgs {
  /** DNS label of at most 40 characters, e.g. `migrate`. Its ServiceAccount has the same name. Default: the component's name. */
  jobName?: string;
  /**
   * Time of its runs: a cron expression with five fields in UTC, e.g. `0 3 * * *`. Default: it runs during the update that
   * creates it.
   */
  schedule?: pulumi.Input<string>;
  /**
   * Whether only a change of its command or arguments starts it again, and a new image doesn't. Default false: every change does.
   */
  runsOnce?: boolean;
  /** Seconds after which the job is stopped and has failed. Default 600, from 1 to 86,400. */
  timeoutSeconds?: pulumi.Input<number>;
  /** Most retries after a failure. Default 2, from 0 to 10. */
  retries?: pulumi.Input<number>;
  /** Names of the services that it calls. Default none. */
  dependencies?: DeepInput<string[]>;
  /** Egress: external hosts that it calls, each an `ExternalHost` of its namespace. Default none. */
  externalHosts?: pulumi.Input<pulumi.Input<string>[]>;
}

export const jobDefaults = { timeoutSeconds: 600, retries: 2 };
export const jobBounds = { timeoutSeconds: [1, 86_400], retries: [0, 10] } as const;

/**
 * Work that ends, such as a migration. It reaches the same stores and hosts as a service, but nobody can call it. An update waits
 * for it, and stops if it fails.
 *
 * With `jobName` its pods have the PriorityClass of standard services, and the cluster needs `PriorityClasses`.
 * `priorityClassName` overrides that.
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

  constructor(name: string, args: ServiceJobArgs, options?: pulumi.ComponentResourceOptions) {
    const problemsOf = (given: ServiceJobArgs) => [
      ...jobProblems({ ...given, jobName: given.jobName ?? name }),
      ...ifUnwrapped(given.externalHosts, (hosts = []) =>
        egressProblems(
          given,
          hosts.map((_, index) => `externalHosts[${index}]`),
        ),
      ),
    ];
    super("omega:index:ServiceJob", name, {}, checked(`ServiceJob "${name}"`, args, problemsOf, options));
    const { jobName = name, namespace, stores = [], dependencies = [] } = args;
    const { timeoutSeconds, retries } = applyDefaults(jobDefaults, args);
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
                hasAwsRole: args.hasAwsRole,
                hosts: unwrapped(externalHosts, (all) => all.length),
              },
              (known) =>
                networkPolicySpec({
                  ...known,
                  matchLabels: selector,
                  port: noPort,
                  callers: [],
                  reachesOutside: known.hosts > 0,
                  toStores: storeEgress(stores, known.hasAwsRole),
                }),
            ),
          },
          child,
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
            externalHosts,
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
      spec: taskSpec({
        ...pod,
        contract: { name: jobName },
        port: noPort,
        portName: Protocol.Http1,
        labels: selector,
        priorityClassName: priority,
      }),
    });
    const spec: kubernetes.types.input.batch.v1.JobSpec = {
      backoffLimit: retries,
      activeDeadlineSeconds: timeoutSeconds,
      template: derived(args.priorityClassName ?? ownClass, (priority) =>
        unwrapped(parts.pod, (pod) => unwrapped(args.pod, (patch) => patched(template(pod, priority), patch))),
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
            timeZone: "Etc/UTC",
            // A run that takes longer than its interval doesn't overlap with the next one.
            concurrencyPolicy: "Forbid",
            // A run that couldn't start on time is made up for within a day.
            startingDeadlineSeconds: 86_400,
            jobTemplate: { metadata: { labels }, spec },
          },
        },
        ready,
      );
    } else {
      // A Job can't be changed, so a new command needs a new Job with another name.
      const command = args.runsOnce === true ? textDigest(JSON.stringify([args.command, args.args])) : undefined;
      const digest = command ?? configurationDigest(pulumi.jsonStringify(spec));
      this.job = new kubernetes.batch.v1.Job(
        command === undefined ? `${name}-run` : `${name}-run-${command}`,
        {
          metadata: {
            ...metadata,
            name: pulumi.interpolate`${jobName}-${digest}`,
            // The next update replaces a failed Job.
            annotations: { "pulumi.com/replaceUnready": "true" },
          },
          spec,
        },
        {
          ...ready,
          // Otherwise a failed update would leave the old Job, and a rollback couldn't create one with its name.
          deleteBeforeReplace: true,
          ignoreChanges: args.runsOnce === true ? ["metadata", "spec"] : undefined,
          // An option can't wait for an Output. The Job's own deadline then ends the wait.
          customTimeouts: {
            create: `${(isPending(timeoutSeconds) ? jobBounds.timeoutSeconds[1] : timeoutSeconds) + 60}s`,
          },
          ...explained(name, jobName),
        },
      );
    }
    this.registerOutputs({});
  }
}

/** Adds to the error what failed and where its log is. Without an engine, as in unit tests, nothing can fail. */
function explained(name: string, container: string): pulumi.CustomResourceOptions {
  if (pulumi.runtime.getEngine() === undefined) return {};
  // The engine calls this from outside the program, where it couldn't log.
  const explain = AsyncResource.bind(async ({ newInputs, oldInputs }: pulumi.ErrorHookArgs) => {
    await pulumi.log.error(failureMessage(container, newInputs ?? oldInputs));
    return false;
  });
  const hook = new pulumi.ErrorHook(`${name}-failed`, explain);
  return { hooks: { onError: [hook] } };
}

/** @param inputs of the Job */
export function failureMessage(
  container: string,
  inputs: { metadata?: { name?: string; namespace?: string } } = {},
): string {
  const { name = "", namespace = "default" } = inputs.metadata ?? {};
  return (
    `The job "${container}" failed, so what waits for it was not updated. ` +
    `Read its log: kubectl -n ${namespace} logs job/${name} -c ${container}`
  );
}

export function jobProblems(
  args: Omit<ServiceJobArgs, "namespace" | "dependencies" | "externalHosts"> & { jobName: string },
): ArgumentProblem[] {
  const { jobName, schedule } = args;
  return [
    ...(/^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$/.test(jobName)
      ? []
      : [{ path: "jobName", reason: `"${jobName}" must be a DNS label of 40 characters at most` }]),
    ...ifKnown(schedule, (known) => scheduleProblems("schedule", known)),
    ...(args.runsOnce === true && !isPlain([args.command, args.args])
      ? [
          {
            path: "runsOnce",
            reason: "needs plain command and args, which name the run: pass Outputs in configuration",
          },
        ]
      : []),
    ...boundsProblems("", args, jobBounds),
    ...workloadProblems(args, jobName),
  ];
}
