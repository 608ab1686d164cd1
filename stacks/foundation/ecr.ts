import * as pulumi from "@pulumi/pulumi";
import { z } from "zod";
import { ImageRepositories } from "../../components";
import { repositoryProblems } from "../../components/foundation/image-repositories";
import type { RegionCloud } from "../../components/foundation/region-cloud";
import { placed } from "../../components/shared/arguments";
import { runError } from "../../components/shared/run-error";
import { isAwaited } from "../../stack-file/images";
import type { ConfigurationError } from "../configuration/configuration-error";
import { isJob } from "../configuration/job-sections";
import type { PlatformConfig } from "../configuration/platform-config";
import { deletionArgs } from "../protection";
import { ownName, readOutputs } from "../references";
import { ClusterSource, type PlatformSections, type RegionSection, Scope } from "../schema";

export interface EcrOutput {
  /** For `omega-platform build --registry`. Only of the first region, which has the repositories. */
  registry?: pulumi.Output<string>;
  /** Services that have an image, for the next update. */
  running: string[];
}

export function ecrErrors({ ecr, cluster, environment }: PlatformSections): ConfigurationError[] {
  if (ecr === undefined || cluster.source !== ClusterSource.Eks) return [];
  if (ecr.repositories.length === 0) {
    return [{ path: "ecr", reason: "has no repository: give a service a build and no image, or set ecr.repositories" }];
  }
  return placed("ecr", repositoryProblems({ prefix: environment, ...ecr }));
}

const waitingIn = ({ services }: PlatformConfig) => services.filter(({ image }) => isAwaited(image));

/** Creates the repositories in the first region. All regions run the same references, and so pull from there. */
export function buildEcr(
  config: PlatformConfig,
  region: RegionSection,
  cloud: RegionCloud | undefined,
): { ecr?: EcrOutput } {
  const { ecr, environment, regions } = config;
  if (ecr === undefined || cloud === undefined) return {};
  const waiting = waitingIn(config).map(({ name }) => name);
  if (waiting.length > 0) {
    void pulumi.log.warn(
      `${waiting.join(", ")} won't run yet, because their images aren't built. After this update run omega-platform build ` +
        "--registry <the output ecr.registry>, and update again",
    );
  }
  const running = config.services.filter((each) => !isJob(each) && !isAwaited(each.image)).map(({ name }) => name);
  if (region.name !== regions[0]?.name) return { ecr: { running } };
  const args = { prefix: environment, ...ecr, ...deletionArgs(config) };
  return { ecr: { registry: new ImageRepositories("images", args, cloud.options).registry, running } };
}

const lastOutputs = z.object({
  services: z.record(z.string(), z.unknown()).catch({}),
  ecr: z.object({ running: z.array(z.string()) }).optional(),
});

/**
 * Only a new service may wait for its image. An entry of `images` that was lost must not stop a running one.
 *
 * @throws pulumi.RunError with each service that would stop
 */
export async function refuseStoppedServices(config: PlatformConfig): Promise<void> {
  const waiting = waitingIn(config).filter((service) => !isJob(service));
  if (waiting.length === 0 || config.scope === Scope.Global) return;
  const { services, ecr } = lastOutputs.parse((await readOutputs(ownName())) ?? {});
  const running = ecr?.running ?? Object.keys(services);
  const stopped = waiting.map(({ name }) => name).filter((name) => running.includes(name));
  if (stopped.length === 0) return;
  throw runError(
    `images: has no entry for ${stopped.join(", ")}, so this update would stop them: run omega-platform build, ` +
      "or write the reference that runs now into images",
  );
}
