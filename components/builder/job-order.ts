/** When each job runs among the services of an update. */

import type * as pulumi from "@pulumi/pulumi";
import { ExternalProtocol } from "../mesh/external-host";
import type { AgenticServiceArgs } from "../service/agentic-service-args";
import { isStopped } from "../service/autoscaling";
import { mostRolloutRounds, workerReadySeconds } from "../service/availability";
import { textDigest } from "../service/configuration-digest";
import { reachable, type ServiceNode } from "../service/contract-graph";
import { Bulkhead } from "../mesh/bulkheads";
import { rolloutSecondsOf } from "../service/objects";
import { gracePeriodFor } from "../service/pod";
import { releaseDefaults, requestWaitMinutes } from "../service/release";
import { jobBounds } from "../service/service-job";
import { derived, picked, unwrapped } from "../shared/inputs";
import type { JobModel, RegionModel, Workload } from "./model";

/** The values of a job's `runs`. A schedule's fields are checked with the job. */
export const jobRuns = {
  pattern: /^(before-update|after-update|once|@.+|\S+( \S+){4})$/,
  reason: 'must be before-update, after-update, once, or a schedule of cron such as "0 3 * * *" or "@daily"',
};

export const isBeforeUpdate = ({ runs }: Pick<JobModel, "runs">): boolean => runs === "before-update";

export const isAfterUpdate = ({ runs }: Pick<JobModel, "runs">): boolean => runs === "after-update";

/** Undefined for a job that an update starts. */
export const scheduleOf = (job: Pick<JobModel, "runs">): string | undefined =>
  job.runs === "once" || isBeforeUpdate(job) || isAfterUpdate(job) ? undefined : job.runs;

/** A service or a job, with the services that it calls. */
interface Part extends ServiceNode {
  workload: Workload;
  /** What it may have in common with another part of its application: its image, its database wherever that is, and its callees. */
  basis: pulumi.Input<string>[];
}

export class JobOrder {
  /** Services that must run before the jobs with `before-update`, such as a database. All others wait for these jobs. */
  readonly beforeJobs: ReadonlySet<string>;
  private readonly parts: Map<string, Part>;
  /** For each job with `after-update`, the services whose releases it follows. */
  private readonly followed: Map<string, Workload[]>;

  constructor(model: RegionModel) {
    const hasJobs = model.workloads.some(({ job }) => job !== undefined);
    this.parts = new Map(hasJobs ? model.workloads.map((workload) => [workload.name, partOf(workload, model)]) : []);
    const parts = [...this.parts.values()];
    const jobsThatRun = (runs: typeof isBeforeUpdate): Part[] =>
      parts.filter(({ workload: { job } }) => job !== undefined && runs(job));
    this.beforeJobs = this.calledFirst(jobsThatRun(isBeforeUpdate));
    this.followed = new Map(jobsThatRun(isAfterUpdate).map((job) => [job.name, followedBy(job, parts)]));
  }

  /** Undefined for a job without `after-update`. */
  servicesFollowedBy(job: string): Workload[] | undefined {
    return this.followed.get(job);
  }

  /** The services that a job calls or follows. */
  servicesNeededBy(job: string): string[] {
    const followed = this.followed.get(job) ?? [];
    return [...reachable(job, this.parts), ...followed.map(({ name }) => name)];
  }

  /** Whether they have their image, a database or a callee in common. */
  areOneApplication(job: string, service: string): boolean {
    const basisOf = (name: string): Part["basis"] => this.parts.get(name)?.basis ?? [];
    return basisOf(job).some((base) => basisOf(service).includes(base));
  }

  /** Undefined for a service that no job follows, because a new label would restart it. */
  revisionOf(service: Workload): pulumi.Input<string> | undefined {
    return [...this.followed.values()].some((services) => services.includes(service)) ? service.revision() : undefined;
  }

  /**
   * The services that these jobs call, and those that these call.
   *
   * A job that has copied a service's calls also seems to call parts of the application that it prepares. These have the image or a
   * database in common with a job, or call such a service. So they wait. A job that names its calls gets each of them first, unless
   * another job has its image.
   */
  private calledFirst(jobs: readonly Part[]): Set<string> {
    const prepared = new Set(jobs.flatMap(({ basis }) => basis));
    const isPrepared = (name: string): boolean =>
      [name, ...reachable(name, this.parts)].some((each) =>
        this.parts.get(each)?.basis.some((base) => prepared.has(base)),
      );
    return new Set(
      jobs.flatMap((job) => {
        const otherImages = jobs.filter((other) => other !== job).map(imageOf);
        const hasOtherImage = (name: string): boolean => otherImages.includes(imageOf(this.parts.get(name)));
        const waits = job.workload.job?.hasCopiedCalls === true ? isPrepared : hasOtherImage;
        return [...reachable(job.name, this.parts)].filter((name) => !waits(name));
      }),
    );
  }
}

/** Two Outputs count as one image if they are the same object. */
const imageOf = (part: Part | undefined): pulumi.Input<string> | undefined => part?.workload.settings.image;

function partOf(workload: Workload, model: RegionModel): Part {
  const { name, bulkhead, contract, settings } = workload;
  const dependencies = [...workload.dependencies, ...(model.inMesh ? [] : mentionedBy(workload, model))];
  const user = model.databases.flatMap(({ users }) => users).find((each) => each.name === name);
  const tcpHosts = (contract.externalHosts ?? []).filter(({ protocol }) => protocol === ExternalProtocol.Tcp);
  const basis = [
    settings.image,
    ...(user === undefined ? [] : [`keyspace ${user.database.keyspace}`]),
    ...tcpHosts.map(({ host, port }) => (typeof host === "string" ? `host ${host}:${JSON.stringify(port)}` : host)),
    ...dependencies.map(({ service }) => `service ${service}`),
  ];
  return { name, bulkhead, dependencies, workload, basis };
}

/**
 * The services with the job's image or its database. A job with an image of its own, such as a smoke test, also follows the services
 * that it calls, except those with volumes: they are its stores.
 */
function followedBy(job: Part, parts: readonly Part[]): Workload[] {
  const running = parts.filter(({ workload }) => workload.job === undefined && isRunning(workload));
  const hasOwnImage = running.every((service) => imageOf(service) !== imageOf(job));
  const isFollowed = ({ name, basis, workload }: Part): boolean =>
    basis.some((base) => job.basis.includes(base)) ||
    (hasOwnImage && job.basis.includes(`service ${name}`) && (workload.settings.volumes ?? []).length === 0);
  return running.filter(isFollowed).map(({ workload }) => workload);
}

const isRunning = ({ replicas, settings }: Workload): boolean => !isStopped(settings.replicas ?? replicas);

/** Variables that name a database or an account, such as `DB_NAME`. */
const noHost = /((?<!HOST)NAME|USER|DATABASE|DB|SCHEMA)$/i;

/** Whether a service is a host in a text: `db`, `db:3306`, `jdbc:mysql://db/shop`, `user@tcp(db.shop.svc:3306)`. */
const isHostIn = (text: string, name: string): boolean =>
  new RegExp(`(^|//|[@(,\\s])${name}(\\.[a-z0-9-]+(\\.svc(\\.cluster\\.local)?)?)?(:\\d+)?([/,)\\s]|$)`).test(text);

/** Without a mesh nobody has to declare calls. Then a workload calls the services in its `dependsOn`, and the hosts in its variables. */
function mentionedBy({ name: own, settings }: Workload, { workloads }: RegionModel): ServiceNode["dependencies"] {
  const variables: [string, unknown][] = Object.entries(settings.configuration ?? {});
  const texts = variables.flatMap(([key, text]) => (typeof text === "string" && !noHost.test(key) ? [text] : []));
  const isCalled = (name: string): boolean =>
    settings.dependsOn?.includes(name) === true || texts.some((text) => isHostIn(text, name));
  return workloads
    .filter(({ name, job }) => job === undefined && name !== own && isCalled(name))
    .map(({ name }) => ({ service: name, bulkhead: Bulkhead.Standard }));
}

/**
 * What tells a service's pods from those of its other releases.
 *
 * @param further texts that change with the release too
 */
export function releaseDigest(
  release: Pick<AgenticServiceArgs, "image" | "command" | "args" | "configuration" | "files">,
  further: readonly string[] = [],
): pulumi.Input<string> {
  const parts = picked(release, "image", "command", "args", "configuration", "files");
  return derived(parts, ({ image, command, args, configuration = {}, files }) =>
    textDigest(JSON.stringify([image, command, args, Object.entries(configuration).sort(), files, ...further])),
  );
}

/** Seconds for which a job waits until the last old pod of these services is gone. With manifests that is a whole release. */
export const waitSecondsFor = (services: readonly Workload[]): pulumi.Input<number> =>
  derived(services.map(longestReleaseSeconds), (all) => Math.min(Math.max(0, ...all), jobBounds.waitSeconds[1]));

function longestReleaseSeconds({ contract, settings }: Workload): pulumi.Input<number> {
  const graceSeconds = unwrapped(settings.pod, (pod): unknown => pod?.spec?.terminationGracePeriodSeconds);
  const times = { ...picked(settings, "rolloutSeconds", "minReadySeconds", "release"), graceSeconds };
  return derived(times, (known) => {
    const { rolloutSeconds = rolloutSecondsOf(contract.health?.startupSeconds), release } = known;
    // Not by its replicas, because the job would run again when they change.
    const rollout = rolloutSeconds + mostRolloutRounds * (known.minReadySeconds ?? workerReadySeconds);
    const { steps, minutes } = { ...releaseDefaults, ...release };
    const canary = release === undefined ? 0 : steps.length * (60 * minutes + rollout);
    const requestWait = release?.requests === undefined ? 0 : 60 * requestWaitMinutes;
    return rollout + canary + requestWait + Number(known.graceSeconds ?? gracePeriodFor(settings.drainSeconds));
  });
}
