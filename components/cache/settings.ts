import type * as pulumi from "@pulumi/pulumi";
import type { IssuerReference } from "../certificates/certificates";
import { type ArgumentProblem, emptyProblems, ifKnown, ifUnwrapped, wholeNumberProblems } from "../shared/arguments";
import { type RecoveryObjectives, recoveryProblems } from "../data/recovery";
import { type DeepInput, picked, type Plain } from "../shared/inputs";
import type { CacheMonitoring } from "./alerts";
import { CacheEngine, type CacheSettings, EvictionPolicy } from "./engine";
import { type CachePlacement, placementProblems } from "./elasticache/engine";
import { smallestGibibytes } from "./size";
import { isDaily, snapshotProblems, type Snapshots } from "./snapshots";
import { CacheProfile, cacheTiers, tierProblems, type TierSettings } from "./tiers";

/** The arguments that settings are computed from. */
export const valuesOf = (args: RegionalCacheArgs) =>
  picked(args, "engine", "gibibytes", "replicas", "evictionPolicy", "snapshots", "recovery", "tiers");
type CacheValues = Plain<ReturnType<typeof valuesOf>>;

export const cacheDefaults = { gibibytes: 2, replicas: 3, snapshotMinutes: 30 };
export const cacheBounds = { gibibytes: [1, 512], replicas: [1, 10] } as const;

export function withDefaults(args: CacheValues): CacheSettings {
  const { gibibytes = cacheDefaults.gibibytes, replicas = cacheDefaults.replicas, snapshots } = args;
  const { evictionPolicy = EvictionPolicy.LeastUsed } = args;
  const everyMinutes =
    snapshots?.everyMinutes ?? (args.engine === CacheEngine.ElastiCache ? 1440 : cacheDefaults.snapshotMinutes);
  return {
    gibibytes,
    replicas,
    evictionPolicy,
    recovery: args.recovery ?? defaultRecovery(args, everyMinutes),
    snapshots: snapshots && { ...snapshots, everyMinutes },
  };
}

const daySeconds = 86_400;

function defaultRecovery({ engine, snapshots, tiers }: CacheValues, everyMinutes: number): RecoveryObjectives {
  const { seconds, staleSeconds } = cacheTiers(CacheProfile.Private, tiers).regional;
  const pointSeconds = snapshots === undefined ? seconds + staleSeconds : 60 * everyMinutes;
  const timeSeconds = { [CacheEngine.Dragonfly]: 600, [CacheEngine.ElastiCache]: 1800 }[engine];
  return { pointSeconds: Math.min(pointSeconds, daySeconds), timeSeconds };
}

/** What is wrong with the settings, wherever the cache runs and whoever uses it. */
export function cacheSettingProblems(args: Pick<RegionalCacheArgs, keyof CacheValues>): ArgumentProblem[] {
  const { engine, evictionPolicy, snapshots, recovery, tiers = {} } = args;
  return [
    ...ifKnown(args.gibibytes, (gibibytes) => memoryProblems(gibibytes, engine)),
    ...wholeNumberProblems("replicas", args.replicas, ...cacheBounds.replicas),
    ...ifKnown(snapshots ?? {}, (known) => snapshotProblems("snapshots", known)),
    ...(recovery === undefined ? [] : recoveryProblems("recovery", recovery)),
    ...ifKnown(tiers, (known) => tierProblems("tiers", known)),
    ...(engine === CacheEngine.ElastiCache ? ifKnown({ evictionPolicy, snapshots }, serverlessProblems) : []),
  ];
}

function memoryProblems(gibibytes: number | undefined, engine: CacheEngine): ArgumentProblem[] {
  const problems = wholeNumberProblems("gibibytes", gibibytes, ...cacheBounds.gibibytes);
  if (engine === CacheEngine.ElastiCache) return problems;
  if (gibibytes === smallestGibibytes) return [];
  return problems.map(({ path, reason }) => ({ path, reason: `${reason}, or ${smallestGibibytes}` }));
}

/** Everything that is wrong with the arguments. */
export const cacheProblems = (args: RegionalCacheArgs): ArgumentProblem[] => [
  ...cacheSettingProblems(args),
  ...ifKnown(args.clients, (clients) => emptyProblems("clients", clients)),
  ...(args.engine === CacheEngine.ElastiCache ? elastiCacheProblems(args) : dragonflyProblems(args)),
];

function dragonflyProblems({ namespace, issuer }: RegionalCacheArgs): ArgumentProblem[] {
  return Object.entries({ namespace, issuer })
    .filter(([, value]) => value === undefined)
    .map(([path]) => ({ path, reason: "is missing: Dragonfly needs it" }));
}

function serverlessProblems({
  evictionPolicy,
  snapshots,
}: Pick<CacheValues, "evictionPolicy" | "snapshots">): ArgumentProblem[] {
  const problems: ArgumentProblem[] = [];
  if (evictionPolicy === EvictionPolicy.Never) {
    const reason = `is never, but ElastiCache Serverless always evicts: use the engine ${CacheEngine.Dragonfly}`;
    problems.push({ path: "evictionPolicy", reason });
  }
  if (snapshots?.everyMinutes !== undefined && !isDaily(snapshots)) {
    const reason = `is ${snapshots.everyMinutes}, must be 1440: ElastiCache Serverless takes one a day`;
    problems.push({ path: "snapshots.everyMinutes", reason });
  }
  return problems;
}

const elastiCacheProblems = ({ placement }: RegionalCacheArgs): ArgumentProblem[] => [
  ...(placement === undefined
    ? [{ path: "placement", reason: "is missing: ElastiCache needs a VPC and subnets" }]
    : []),
  ...ifUnwrapped(placement, (known) => placementProblems("placement", known)),
];

export interface RegionalCacheArgs {
  engine: CacheEngine;
  /** Name of the namespace for all objects of the cache in the cluster: a `DataNamespace`. Required for Dragonfly. */
  namespace?: pulumi.Input<string>;
  /** Whether the cluster has Istio. false: Dragonfly gets no DestinationRules. @default true */
  inMesh?: boolean;
  /** Name of the namespace of its clients. */
  clientsNamespace: pulumi.Input<string>;
  /** Namespaces of clients that are in another one, by the client's name. @default none */
  clientNamespaces?: Readonly<Record<string, string>>;
  /** `app.kubernetes.io/name` of the clients' pods; no others are let in. */
  clients: DeepInput<string[]>;
  /** Clients that its NetworkPolicy leaves out, because another one admits their pods. @default none */
  unlistedClients?: DeepInput<string[]>;
  /** Whether clients also get `CACHE_URL`, which contains the password. @default false */
  hasUrl?: boolean;
  /**
   * dragonfly: GiB of memory of each replica, three quarters of it for data. elasticache: GiB of data at most. A whole number, or on Dragonfly 0.5,
   * which resourcesPreset small sets. From 0.5 to 512.
   * @default 2
   */
  gibibytes?: pulumi.Input<number>;
  /** dragonfly: number of replicas, including the primary. Production needs at least 2, which resourcesPreset small sets. From 1 to 10. @default 3 */
  replicas?: pulumi.Input<number>;
  /**
   * What a full cache does. least-used: it evicts entries. never: it refuses writes, as queues and sessions need. Only dragonfly has never.
   * @default least-used
   */
  evictionPolicy?: pulumi.Input<EvictionPolicy>;
  /**
   * Copies on disk, so that a restarted cache isn't empty. Adding or removing this section recreates dragonfly without data.
   * @default no snapshots
   */
  snapshots?: DeepInput<Snapshots>;
  /**
   * RPO and RTO for the loss of the whole cache.
   * @default writes since the last snapshot, or without snapshots all data, and ten minutes until pods are there again; half an hour on ElastiCache
   */
  recovery?: DeepInput<RecoveryObjectives>;
  /** TTLs. Services get these numbers in their environment. */
  tiers?: DeepInput<TierSettings>;
  /** @default no monitoring. ElastiCache's metrics are in CloudWatch */
  monitoring?: DeepInput<CacheMonitoring>;
  /** Issuer of the certificate. The clients' Secret `stores-trust` must contain its CA. Required for Dragonfly. */
  issuer?: pulumi.Input<IssuerReference>;
  /** Where the cache is in AWS. Required for ElastiCache. */
  placement?: pulumi.Input<CachePlacement>;
  /** true: an update that would delete the cache is refused. Set it if services can't rebuild what is in it. @default false */
  protectData?: boolean;
}
