import type { IssuerReference } from "../certificates/certificates";
import { type ArgumentProblem, boundsProblems } from "../shared/arguments";
import { type RecoveryObjectives, recoveryProblems } from "../data/recovery";
import type { CacheMonitoring } from "./alerts";
import { CacheEngine, type CacheSettings, EvictionPolicy } from "./engine";
import { type CachePlacement, placementProblems } from "./elasticache/engine";
import { isDaily, snapshotProblems, type Snapshots } from "./snapshots";
import { CacheProfile, cacheTiers, tierProblems, type TierSettings } from "./tiers";

export const cacheDefaults = { gibibytes: 2, replicas: 3, snapshotMinutes: 30 };
export const cacheBounds = { gibibytes: [1, 512], replicas: [1, 10] } as const;

export function withDefaults(args: RegionalCacheArgs): RegionalCacheArgs & CacheSettings {
  const { gibibytes = cacheDefaults.gibibytes, replicas = cacheDefaults.replicas, snapshots, ...others } = args;
  const { evictionPolicy = EvictionPolicy.LeastUsed, protectData = false } = args;
  const everyMinutes =
    snapshots?.everyMinutes ?? (args.engine === CacheEngine.ElastiCache ? 1440 : cacheDefaults.snapshotMinutes);
  return {
    ...others,
    gibibytes,
    replicas,
    evictionPolicy,
    protectData,
    recovery: args.recovery ?? defaultRecovery(args, everyMinutes),
    snapshots: snapshots && { ...snapshots, everyMinutes },
  };
}

const daySeconds = 86_400;

function defaultRecovery({ engine, snapshots, tiers }: RegionalCacheArgs, everyMinutes: number): RecoveryObjectives {
  const { seconds, staleSeconds } = cacheTiers(CacheProfile.Private, tiers).regional;
  const pointSeconds = snapshots === undefined ? seconds + staleSeconds : 60 * everyMinutes;
  const timeSeconds = { [CacheEngine.Dragonfly]: 600, [CacheEngine.ElastiCache]: 1800 }[engine];
  return { pointSeconds: Math.min(pointSeconds, daySeconds), timeSeconds };
}

/** Everything that is wrong with the arguments. */
export function cacheProblems(args: RegionalCacheArgs): ArgumentProblem[] {
  const { engine, snapshots, recovery, tiers = {} } = args;
  const problems = [
    ...boundsProblems("", args, cacheBounds),
    ...snapshotProblems("snapshots", snapshots ?? {}),
    ...(recovery === undefined ? [] : recoveryProblems("recovery", recovery)),
    ...tierProblems("tiers", tiers),
  ];
  if (args.clients.length === 0) problems.push({ path: "clients", reason: "must have at least one entry" });
  return [...problems, ...(engine === CacheEngine.ElastiCache ? elastiCacheProblems(args) : dragonflyProblems(args))];
}

function dragonflyProblems({ namespace, issuer }: RegionalCacheArgs): ArgumentProblem[] {
  return Object.entries({ namespace, issuer })
    .filter(([, value]) => value === undefined)
    .map(([path]) => ({ path, reason: "is missing: Dragonfly needs it" }));
}

function elastiCacheProblems({ evictionPolicy, snapshots, placement }: RegionalCacheArgs): ArgumentProblem[] {
  const problems: ArgumentProblem[] = [];
  if (evictionPolicy === EvictionPolicy.Never) {
    const reason = `is never, but ElastiCache Serverless always evicts: use the engine ${CacheEngine.Dragonfly}`;
    problems.push({ path: "evictionPolicy", reason });
  }
  if (snapshots?.everyMinutes !== undefined && !isDaily(snapshots)) {
    const reason = `is ${snapshots.everyMinutes}, must be 1440: ElastiCache Serverless takes one a day`;
    problems.push({ path: "snapshots.everyMinutes", reason });
  }
  if (placement === undefined)
    problems.push({ path: "placement", reason: "is missing: ElastiCache needs a VPC and subnets" });
  return [...problems, ...placementProblems("placement", placement)];
}

export interface RegionalCacheArgs {
  engine: CacheEngine;
  /** Name of the namespace for all objects of the cache in the cluster: a `DataNamespace`. Required for Dragonfly. */
  namespace?: string;
  /** Name of the namespace of its clients. */
  clientsNamespace: string;
  /** Namespaces of clients that are in another one, by the client's name. Default none. */
  clientNamespaces?: Readonly<Record<string, string>>;
  /** `app.kubernetes.io/name` of the clients' pods; no others are let in. */
  clients: string[];
  /**
   * dragonfly: GiB of memory of each replica, three quarters of it for data. elasticache: GiB of data at most. Default 2, from 1
   * to 512.
   */
  gibibytes?: number;
  /** dragonfly: number of replicas, including the primary. Production needs at least 2. Default 3, from 1 to 10. */
  replicas?: number;
  /** Default: evicts the entries that are used least. */
  evictionPolicy?: EvictionPolicy;
  /**
   * Copies on disk, so that a restarted cache isn't empty. Adding or removing this section recreates dragonfly without data.
   * Default: no snapshots.
   */
  snapshots?: Snapshots;
  /**
   * Objectives for the loss of the whole cache. Default: writes since the last snapshot, or without snapshots all data, and ten
   * minutes until pods are there again; half an hour on ElastiCache.
   */
  recovery?: RecoveryObjectives;
  /** How long copies live. Services get these numbers in their environment. */
  tiers?: TierSettings;
  /** Default: no monitoring. ElastiCache's metrics are in CloudWatch. */
  monitoring?: CacheMonitoring;
  /** Issuer of the certificate. The clients' Secret `stores-trust` must contain its authority. Required for Dragonfly. */
  issuer?: IssuerReference;
  /** Where the cache is in AWS. Required for ElastiCache. */
  placement?: CachePlacement;
  /** true: an update that would delete the cache is refused. Set it if services can't rebuild what is in it. Default false. */
  protectData?: boolean;
}
