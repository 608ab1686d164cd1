import * as cloudflare from "@pulumi/cloudflare";
import * as pulumi from "@pulumi/pulumi";
import type { AgenticService } from "../../components";
import { indexKey, type Release, type ReleaseIndex, releaseKey } from "../../components/edge/worker/releases";
import { coversPath } from "../../components/edge/worker/requests";
import { textDigest } from "../../components/service/configuration-digest";
import { releaseDefaults } from "../../components/service/release";
import type { PlatformConfig } from "../configuration/platform-config";
import type { Workload } from "../schema";

/** The key-value store in which the Worker looks for releases. */
export interface ReleaseStore {
  accountId: string;
  namespaceId: pulumi.Input<string>;
}

/** Whose releases these are. */
interface Owner {
  region: string;
  team?: string;
  /** Paths that the edge caches for it. */
  cachedPaths: readonly string[];
}

/** An old pod may get requests until the proxies know that it has ended. */
const drainSeconds = 20;

/** Tells the edge about each finished rollout of a service with cached routes. */
export function buildPurges(
  { services }: Pick<PlatformConfig, "services">,
  built: Readonly<Record<string, AgenticService>>,
  store: ReleaseStore,
  { region, team, cachedPaths }: Owner,
): void {
  const isCached = (path: string) => cachedPaths.some((each) => coversPath(each, path) || coversPath(path, each));
  const cached = services.flatMap((service) => {
    const { routes = [] } = services.find(({ name }) => name === (service.pool?.of ?? service.name)) ?? {};
    const cachedRoutes = routes.filter(({ path, isPublic }) => isPublic && isCached(path));
    const paths = [...new Set(cachedRoutes.flatMap(({ hosts = [""], path }) => hosts.map((host) => host + path)))];
    const deployment = built[service.name]?.deployment;
    return paths.length === 0 || deployment === undefined ? [] : [{ service, paths, deployment }];
  });
  if (cached.length === 0) return;
  const provider = new cloudflare.Provider("cloudflare-releases", {});
  const entry = (name: string, keyName: string, value: pulumi.Input<string>) =>
    new cloudflare.WorkersKv(name, { ...store, keyName, value }, { provider });
  const index: ReleaseIndex = Object.fromEntries(cached.map(({ service, paths }) => [service.name, paths]));
  entry("releases", indexKey(region, team), JSON.stringify(index));
  for (const { service, deployment } of cached) {
    const value = rolloutOf(deployment).apply((rollout) => JSON.stringify(releaseOf(service, rollout)));
    // One secret in the pods' settings would make it secret too.
    entry(`release-${service.name}`, releaseKey(region, team, service.name), pulumi.unsecret(value));
  }
}

interface Rollout {
  uid: string;
  revision: string | undefined;
  readyAt: string | undefined;
  deadlineSeconds: number;
}

/** Made of the Deployment's outputs, which are known once its pods are ready. Scaling changes none of these. */
const rolloutOf = ({ metadata, spec, status }: NonNullable<AgenticService["deployment"]>): pulumi.Output<Rollout> =>
  pulumi
    .all([metadata, spec.progressDeadlineSeconds, status])
    .apply(([{ uid, annotations }, deadlineSeconds, now]) => ({
      uid,
      revision: annotations?.["deployment.kubernetes.io/revision"],
      readyAt: now?.conditions?.find(({ type }) => type === "Progressing")?.lastUpdateTime,
      deadlineSeconds,
    }));

/** The image isn't enough: pods of a failed rollout may have answered, and its rollback has the image that the edge knows. */
export function releaseOf(
  service: Pick<Workload, "image" | "release">,
  { uid, revision, readyAt, deadlineSeconds }: Rollout,
): Release {
  const seconds = drainSeconds + canarySeconds(service, deadlineSeconds);
  return {
    id: textDigest(JSON.stringify([service.image, uid, revision])),
    mixedUntil: readyAt === undefined ? undefined : Date.parse(readyAt) + 1000 * seconds,
  };
}

/** No update waits for a canary. After its pauses and a deadline for each step, it has all replicas or was rolled back. */
function canarySeconds({ release }: Pick<Workload, "release">, deadlineSeconds: number): number {
  if (release === undefined) return 0;
  const { steps = releaseDefaults.steps, minutes = releaseDefaults.minutes } = release;
  return steps.length * minutes * 60 + (steps.length + 1) * deadlineSeconds;
}
