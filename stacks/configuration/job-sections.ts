import { noPort } from "../../components/service/ports";
import { Isolation } from "../../components";
import type { ConfigurationError } from "./configuration-error";
import { isDedicated } from "./isolation";
import { lenient } from "./lenient";
import type { JobWorkload, PlatformSections, Workload } from "../schema";
import type { JobSection } from "../schema/jobs";
import { serviceSchema } from "../schema/service";

/** The services, followed by each job as a service that nobody calls. So stores, networks and rights include jobs. */
export const withJobs = (services: readonly Workload[], jobs: readonly JobSection[]): Workload[] => [
  ...services,
  ...jobs.map((job, index) => asService(job, index, services)),
];

export const isJob = (workload: Workload): workload is JobWorkload => workload.job !== undefined;

/** Whether it answers requests, which jobs and workers don't. */
export const isServing = ({ port }: Pick<Workload, "port">): boolean => port !== noPort;

const bare = lenient(serviceSchema).parse({});

/** Keys that a job doesn't take from its service: those about other services, and about the service's own program. */
const own = [
  "command",
  "args",
  "ports",
  "targetPort",
  "volumes",
  "consumer",
  "consumerLag",
  "targetConcurrency",
  "drainSeconds",
  "rolloutSeconds",
  "minReadySeconds",
  "pool",
  "allOnSpot",
] as const;

function asService(job: JobSection, index: number, services: readonly Workload[]): JobWorkload {
  const { runs, timeoutSeconds, retries, timeZone } = job;
  const shared: Workload = { ...(services.find(({ name }) => name === job.like) ?? bare) };
  for (const key of own) delete shared[key];
  const configuration = { ...shared.configuration, ...job.configuration };
  return {
    ...shared,
    ...job,
    ...(Object.keys(configuration).length === 0 ? {} : { configuration }),
    port: noPort,
    replicas: { min: 1, max: 1 },
    health: bare.health,
    isolation: Isolation.Shared,
    routes: [],
    owns: [],
    consumes: [],
    tierPools: {},
    job: { runs, timeoutSeconds, retries, timeZone, index },
    callers: [],
  };
}

export function jobErrors({ jobs, services }: Pick<PlatformSections, "jobs" | "services">): ConfigurationError[] {
  return jobs.flatMap(({ like, image }, index) => {
    const at = `jobs[${index}]`;
    const errors: ConfigurationError[] = [];
    const other = services.find((service) => service.name === like && !isJob(service));
    if (like === undefined && image === undefined) {
      errors.push({
        path: `${at}.image`,
        reason: "is missing: set image, or set like to a service whose image it uses",
      });
    }
    if (like !== undefined && other === undefined) {
      errors.push({ path: `${at}.like`, reason: `"${like}" must be one of the services` });
    }
    if (other !== undefined && isDedicated(other)) {
      errors.push({
        path: `${at}.like`,
        reason: `"${like}" is dedicated, so no job may use its settings: set them in the job`,
      });
    }
    return errors;
  });
}
