import { z } from "zod";
import { jobBounds, jobDefaults } from "../../components/service/service-job";
import { argumentsOf, dnsLabel, image, whole } from "./common";
import { buildSchema } from "./images";
import { workloadKeys } from "./service";
import { jobRuns } from "../../components/builder/job-order";

const jobSchema = argumentsOf("ServiceJobArgs", {
  name: dnsLabel.describe("Name of the job, at most 40 characters"),
  like: dnsLabel
    .exactOptional()
    .describe(
      "Service from which the job takes its image, variables, stores, hosts and files. Whatever the job sets itself replaces them",
    ),
  image: image.exactOptional().describe("Container image. Default: the image of like"),
  build: buildSchema,
  runs: z
    .string()
    .regex(jobRuns.pattern, jobRuns.reason)
    .describe(
      "When it runs. before-update: before services are updated, except those that it calls; again with each new image or command. after-update: after each release of its services, when their old pods are gone. once: after the first update of the services, again only with another command. Or a cron schedule, e.g. 0 3 * * * or @daily",
    ),
  ...workloadKeys,
  // If the job doesn't set a key, the one of the service in `like` holds.
  dependencies: workloadKeys.dependencies.unwrap().exactOptional().describe("Services that it calls"),
  externalHosts: workloadKeys.externalHosts.unwrap().exactOptional().describe("Egress: external hosts that it calls"),
  size: workloadKeys.size
    .unwrap()
    .exactOptional()
    .describe("CPU and memory, as for services. Default: the size of like, otherwise small"),
  timeoutSeconds: whole(jobBounds.timeoutSeconds).default(jobDefaults.timeoutSeconds),
  retries: whole(jobBounds.retries).default(jobDefaults.retries),
  timeZone: z.string().exactOptional(),
});

export const jobsSchema = z
  .array(jobSchema)
  .default([])
  .describe("Work that ends, e.g. migrations, initial data and cron jobs");
export type JobSection = z.output<typeof jobSchema>;
/** Settings that only jobs have, and the index in the stack file's list. */
export type JobRun = Pick<JobSection, "runs" | "timeoutSeconds" | "retries" | "timeZone"> & { index: number };
