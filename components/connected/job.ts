import type * as pulumi from "@pulumi/pulumi";
import { noPort } from "../service/ports";
import type { ServiceJob, ServiceJobArgs } from "../service/service-job";
import type { WithLiterals } from "../shared/literals";
import { MeshComponent } from "./member";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { assertPlain } from "./plain";
import { present } from "./present";
import { inMesh, relationsOf } from "./relations";
import { assertRequired } from "./required";
import type { ServiceArgs, WorkloadKey } from "./service";
import { assertUsable, declareWorkload, plainWorkloadKeys, relationProblems } from "./workload";

export interface JobArgs
  extends
    Pick<ServiceArgs, "mesh" | "uses" | "dependsOn" | "externalHosts" | "awsPolicies" | WorkloadKey>,
    Pick<ServiceJobArgs, "timeoutSeconds" | "retries" | "timeZone"> {
  /** Its name in Kubernetes, at most 40 characters. @default the component's name */
  nameOverride?: string;
  /**
   * `before-update`: before the services are updated, except those that it calls, and again with each change. `after-update`: after each
   * release of the services with its image or its database, when their old pods are gone. `once`: after the first update, and again only
   * with another command. Or a cron schedule, e.g. `0 3 * * *` or `@daily`.
   */
  runs: string;
}

/**
 * Work that ends, such as a migration or a nightly report. It reaches what it has in `uses`, like a service, and nobody can call it.
 * Unless it has a schedule, the update waits for it, and stops if it fails.
 *
 * Creates a Job or a CronJob, with its account and its network and Istio policies.
 *
 * @example
 * import { Database, Job, Mesh, Service } from "omega-platform";
 *
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
 * const database = new Database("database", { mesh, engine: "postgres", keyspaces: [{ name: "books" }] });
 * const app = { mesh, image: "registry.example.com/web:1.0.0", uses: [database] };
 * new Service("web", app);
 * new Job("migrate", { ...app, command: ["npm", "run", "migrate"], runs: "before-update" });
 * new Job("report", { ...app, command: ["npm", "run", "report"], runs: "0 3 * * *" });
 */
export class Job extends MeshComponent {
  /** The Job or the CronJob, and the policies. */
  readonly serviceJob: pulumi.Output<ServiceJob>;

  constructor(name: string, args: WithLiterals<JobArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(resourceName: string, given: JobArgs, options?: pulumi.ComponentResourceOptions) {
    const title = `Job "${resourceName}"`;
    assertPlain(title, given, [...plainWorkloadKeys, "runs"]);
    assertRequired(title, given, { image: "registry.example.com/web:1.0.0" });
    assertUsable(title, given);
    super("omega:index:Job", resourceName, {}, inMesh(given.mesh, options));
    const {
      nameOverride: name = resourceName,
      runs,
      timeoutSeconds,
      retries,
      timeZone,
      ...own
    } = ownArguments(title, given, argumentNames.Job);
    const args = { ...own, port: noPort, replicas: 1 };
    const relations = relationsOf(args.mesh);
    const declared = declareWorkload(name, args);
    const workload = { ...declared.workload, job: { runs, timeoutSeconds, retries, timeZone } };
    const output = relations.join(this, { title, args, problems: () => relationProblems(name, args) });
    relations.services.push({ ...declared, workload, resource: this, resourceName });
    this.serviceJob = output(({ jobs }) => present(jobs[name]));
    this.registerOutputs({ mesh: relations.mesh.resourceName });
  }
}
