/** What each `defaultsVersion` changes. This file imports nothing, so that code without Pulumi can read it. */

const oldestDefaultsVersion = "0.5.0";
/** The newest version that changed a default. */
export const latestDefaultsVersion = "0.7.1";

/** In ascending order. The oldest one has the defaults of a stack without the setting. */
export const defaultsVersions = [oldestDefaultsVersion, "0.6.0", "0.6.1", "0.7.0", latestDefaultsVersion] as const;

export type DefaultsVersion = (typeof defaultsVersions)[number];

export interface DatedDefault<Value> {
  since: DefaultsVersion;
  /** true: the version of the stack's first update decides, so that a later version changes nothing that runs. */
  isForNewStacks?: boolean;
  /** The value in older versions, and without the setting. */
  before: Value;
  value: Value;
  /** The key of a stack file that overrides it, if there is one. */
  key?: string;
  /** What the new value does, in whole sentences for the manual. */
  effect: string;
}

const row = <Value>(entry: DatedDefault<Value>): DatedDefault<Value> => entry;

/** A released version's rows never change. `npm run tables` writes them to docs/reference/defaults.md. */
export const datedDefaults = {
  allowDataRenames: row<boolean | undefined>({
    since: "0.6.0",
    before: undefined,
    value: false,
    key: "allowDataRenames",
    effect: "An update is refused if it would leave data behind under an old name, or if a table can't follow an edit.",
  }),
  allowClusterChange: row<boolean | undefined>({
    since: "0.6.0",
    before: undefined,
    value: false,
    key: "allowClusterChange",
    effect: "A stack file's update is refused if it would go to another cluster than the last one.",
  }),
  strictInheritance: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    key: "strictInheritance",
    effect: "A stack file inherits no key that lowers its protection.",
  }),
  strictNames: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    key: "strictNames",
    effect: "A stack file is refused if it shares a host, namespace, zone or cloud environment with another.",
  }),
  strictPreviews: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    key: "strictPreviews",
    effect: "A pull request's stack is refused if an inherited value points outside its namespace.",
  }),
  containerConcurrency: row<number | undefined>({
    since: "0.6.0",
    before: undefined,
    value: 80,
    key: "services[].containerConcurrency",
    effect: "A replica works on 80 requests at once, whichever classes call it.",
  }),
  drainsLongRequests: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect: "`drainSeconds` of a service and of the gateway is their longest timeout, if that is over 30 seconds.",
  }),
  asksForTokens: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect: "The gateway answers a missing token with 401 and `WWW-Authenticate`, instead of 403.",
  }),
  passesHealthPath: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect: "A public route that covers `/healthz` gets visitors' requests for that path.",
  }),
  keepsSessions: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect:
      "The edge repeats a cached route's read if the anonymous answer doesn't fit the visitor. List one-time links in `edge.uncachedPaths`.",
  }),
  cacheJsonValues: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect: "`service.cached` keeps up to 32 MiB of JSON, and parses it for each caller. A `Date` is always a string.",
  }),
  cacheStaleIfError: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect: "`cache.tiers.staleIfErrorSeconds` also limits the library's stale copies.",
  }),
  strictKeys: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect:
      "A table is refused if its engine can't keep one of its keys, such as a timestamp as Vitess' sharding column.",
  }),
  usersWithBrokers: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    key: "events.usersWithBrokers",
    effect: "A new Kafka on Strimzi has its users in the brokers' namespace.",
  }),
  ownTiersOnly: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect:
      "If `requestsPerMinute` names a tier other than free, pro and enterprise, only the tiers that it names exist.",
  }),
  exactPartitions: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect: "A topic's `partitions` aren't rounded up to a multiple of 6. A deployed topic keeps those that it has.",
  }),
  etcdAcrossZones: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    key: "database.vitess.etcdAcrossZones",
    effect: "A new Vitess with three zones or more has each member of etcd in a zone of its own.",
  }),
  deleteExpired: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    key: "database.vitess.backups.deleteExpired",
    effect: "A new Vitess deletes its expired backups.",
  }),
  currentVitess: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    effect: "Vitess is 24.0.5 or later, with fixes for SQL injection. A deployed Vitess restarts.",
  }),
  vitessOperator: row<boolean>({
    since: "0.6.0",
    before: false,
    value: true,
    key: "operators.vitess",
    effect: "The stack installs the operator of a new Vitess.",
  }),
  sharesCluster: row<boolean>({
    since: "0.7.0",
    isForNewStacks: true,
    before: false,
    value: true,
    effect:
      "`ownsCluster` is false unless the stack creates the cluster. Its pods then evict no others, and need no zones.",
  }),
  startsSmall: row<boolean>({
    since: "0.7.0",
    isForNewStacks: true,
    before: false,
    value: true,
    effect: "`resourcesPreset` is `small` outside production.",
  }),
  sameInBothFrontEnds: row<boolean>({
    since: "0.7.0",
    isForNewStacks: true,
    before: false,
    value: true,
    effect: "Programs and all scopes have [the same defaults](#the-same-in-programs-and-stack-files).",
  }),
  asksBeforeMesh: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "Running services [join the mesh](../guides/networking.md#join-the-mesh) only once keys say what becomes of their egress and their callers.",
  }),
  meshOnDemand: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "Kafka, the databases and the cache need no Istio. A deployed stack keeps its mesh, until `sidecars` is false.",
  }),
  tcpProbes: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    key: "services[].health.tcp",
    effect: "A new service's probes only open a TCP connection, unless `health` has a path, a port or a command.",
  }),
  // A busy kubelet can report a new pod as ready, and then briefly as not ready: kubernetes/kubernetes#103717.
  minReadySeconds: row<number | undefined>({
    since: "0.7.0",
    before: undefined,
    value: 5,
    effect:
      "A rollout of a server stops an old pod only after a new one has been ready for 5 seconds: `minReadySeconds`.",
  }),
  writeForwarding: row<boolean>({
    since: "0.7.0",
    before: true,
    value: false,
    key: "database.aurora.writeForwarding",
    effect: "One region writes a stack file's Aurora. A deployed region is refused until the key is set.",
  }),
  strictPrograms: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "A program is refused for the mistakes that a stack file is refused for, such as the namespace `kube-system` or an unknown `size`.",
  }),
  streamsBodies: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "Request bodies may exceed 1 MiB. The gateway streams them without a limit on their size. The edge and ingress-nginx take 100 MiB.",
  }),
  findsOperators: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect: "A stack uses the cluster's metrics-server and Gateway API, unless it has installed its own.",
  }),
  followsIstioRevision: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect: "A `Mesh`'s label `istio.io/rev` goes on all of its namespaces, in place of `istio-injection`.",
  }),
  refusesUnfitCluster: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect: "An update is refused if what it adds can't work in its cluster. The refusal names the settings.",
  }),
  refusesDataLoss: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "Without `allowDataRenames: true`, an update is refused if it removes what holds data, such as a column, a topic or a volume.",
  }),
  namesChaosSchedule: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "The Schedule of `chaos` has its namespace's name, not `experiments`. So the experiments of two stacks in one cluster can run at once.",
  }),
  cacheUrl: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect: "The cache's clients get `CACHE_URL`. It replaces a variable of that name in their `configuration`.",
  }),
  cacheByRelease: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect: "Each image of a service has its own values in `service.cached`, also if its `version` stays the same.",
  }),
  cacheCountsAge: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "The edge's TTL of an answer with `service.cacheHeaders()` counts from the load of its oldest cached value.",
  }),
  cacheInvalidation: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "An entity's change, and `service.invalidate`, end cached copies in all tiers. With events, such a transaction writes one more row to the outbox.",
  }),
  findsSignIns: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "The edge also repeats a cached route's read that sets a new cookie and leads to a sign-in, such as a redirect to another site.",
  }),
  readsTenantLists: row<boolean>({
    since: "0.7.0",
    before: false,
    value: true,
    effect:
      "A tenant claim that is a list or an object must name one tenant at most, also if the stack lists none. Services get that name instead of base64.",
  }),
  strictRewrites: row<boolean>({
    since: "0.7.1",
    before: false,
    value: true,
    effect:
      "A route is refused if a rewrite leads all of its requests to the handlers of a route with stricter access.",
  }),
};

/** The value of each row in one version. */
type Values = { readonly [Name in keyof typeof datedDefaults]: (typeof datedDefaults)[Name]["value"] };

export interface Defaults extends Values {
  version: DefaultsVersion;
  /** The version that decides the rows for new stacks. */
  initialVersion: DefaultsVersion;
}

const positionOf = (version: unknown): number => defaultsVersions.findIndex((known) => known === version);

export const isAtLeast = (version: unknown, since: DefaultsVersion): boolean =>
  positionOf(version) >= positionOf(since);

const knownOrOldest = (version: unknown): DefaultsVersion =>
  defaultsVersions[positionOf(version)] ?? oldestDefaultsVersion;

/**
 * A missing or unknown version has the oldest defaults. The front ends refuse an unknown one.
 *
 * @param initialVersion that of the stack's first update. Default: this is the first
 */
export function defaultsOf(version: unknown, initialVersion?: unknown): Defaults;
export function defaultsOf(version: unknown, initialVersion: unknown = version): object {
  const values = Object.entries(datedDefaults).map(([name, { since, isForNewStacks, before, value }]) => {
    const applies = isAtLeast(isForNewStacks === true ? initialVersion : version, since);
    return [name, applies ? value : before];
  });
  return {
    ...Object.fromEntries(values),
    version: knownOrOldest(version),
    initialVersion: knownOrOldest(initialVersion),
  };
}

export const isDefaultsVersion = (version: unknown): boolean => positionOf(version) !== -1;

export const hasLatestDefaults = (version: unknown): boolean => isAtLeast(version, latestDefaultsVersion);

const choices = defaultsVersions.map((version) => `"${version}"`).join(", ");
export const unknownVersionReason = `must be one of ${choices}. For a later version, upgrade omega-platform`;
