/** Small stacks from any combination of features, as a stack file and as a program. */

import * as fc from "fast-check";
import * as omega from "../../../components";
import { defaultsVersions } from "../../../components/shared/dated-defaults";
import { external } from "./external-database";

const image = "registry.example.com/app:1.0.0";
const regions = [{ name: "eu", aws: "eu-west-1", cidrBlock: "10.0.0.0/16" }];
const hosts = ["www.shop.example"];
const replicas = { min: 2, max: 4 };

/** The arguments of the stores, of the service `web`, and of the stack, where both front ends have the same. */
interface Settings {
  database?: { engine: string; postgres?: object; vitess?: object; external?: object };
  cache?: { engine: string };
  events?: { engine: string };
  gateway?: object;
  observability?: object;
  team?: object;
  service?: object;
  /** Sections that programs don't have. */
  sections?: object;
}

interface Feature extends Settings {
  /** Default: it works in any cluster. */
  cluster?: "eks" | "existing";
}

const chaos = {
  limits: { errorRatePercent: 5, p99Milliseconds: 1000 },
  window: { cron: "0 10 * * 2-4", minutes: 120 },
  targets: [{ service: "web" }],
};

export const features = {
  postgres: { database: { engine: "postgres" } },
  "postgres with backups": {
    cluster: "existing",
    database: { engine: "postgres", postgres: { backups: { bucket: "backups", folder: "dev" } } },
  },
  vitess: { database: { engine: "vitess" } },
  aurora: { cluster: "eks", database: { engine: "aurora" } },
  "external database": { database: { engine: "external", external } },
  dragonfly: { cache: { engine: "dragonfly" } },
  elasticache: { cluster: "eks", cache: { engine: "elasticache" } },
  strimzi: { events: { engine: "strimzi" } },
  msk: { cluster: "eks", events: { engine: "msk" } },
  gateway: { gateway: { hosts, size: "small" } },
  observability: { observability: {} },
  autoscaler: { service: { replicas } },
  consumerLag: { events: { engine: "strimzi" }, service: { replicas, consumerLag: {} } },
  targetConcurrency: { service: { replicas, targetConcurrency: 10 } },
  release: { observability: {}, service: { release: {} } },
  team: { observability: {}, team: { canaries: true } },
  chaos: { sections: { chaos } },
} satisfies Record<string, Feature>;

export type FeatureName = keyof typeof features;

/** The front ends, with the clusters and scopes that each has. */
export const forms = [
  { frontEnd: "stack file", cluster: "existing", scope: "services" },
  { frontEnd: "stack file", cluster: "existing", scope: "single" },
  { frontEnd: "stack file", cluster: "eks", scope: "single" },
  { frontEnd: "program", cluster: "existing" },
  { frontEnd: "program", cluster: "eks" },
] as const;

export type Form = (typeof forms)[number];

export interface GeneratedStack {
  form: Form;
  defaultsVersion: string;
  /** The stack's features. If two are engines of one store, the later one counts. */
  features: FeatureName[];
  /** Switches of operators. */
  operators?: Record<string, boolean>;
}

/** Returns the features that a form supports. */
export function listFeatures(form: Form): FeatureName[] {
  const entries = Object.entries(features) as [FeatureName, Feature][];
  const hasTeams = !("scope" in form) || form.scope !== "services";
  return entries
    .filter(([, { cluster = form.cluster }]) => cluster === form.cluster)
    .filter(([, { sections }]) => sections === undefined || form.frontEnd === "stack file")
    .filter(([, { team }]) => team === undefined || hasTeams)
    .map(([name]) => name);
}

/** Few features at a time, because a further one often installs what another has forgotten. */
export const stackArbitrary: fc.Arbitrary<GeneratedStack> = fc.constantFrom(...forms).chain((form) =>
  fc.record({
    form: fc.constant(form),
    defaultsVersion: fc.constantFrom(...defaultsVersions),
    features: fc.shuffledSubarray(listFeatures(form), { minLength: 2, maxLength: 4 }),
  }),
);

function mergeFeatures(names: readonly FeatureName[]): Settings {
  const chosen = names.map((name): Feature => features[name]);
  const service = Object.assign({}, ...chosen.map((feature) => feature.service));
  return Object.assign({}, ...chosen, { service });
}

const topics = [{ name: "orders", events: ["order.*"] }];
const eventTypes = { publishes: ["order.*"], consumes: ["order.created"] };
const zones = ["eu-west-1a", "eu-west-1b", "eu-west-1c"];
const bucket = { bucket: "backups", region: "eu-west-1" };

function createSections({ form, defaultsVersion, features: names, operators }: GeneratedStack): object {
  const { database, cache, events, gateway, observability, team, service, sections } = mergeFeatures(names);
  const scope = "scope" in form ? form.scope : undefined;
  const isEks = form.cluster === "eks";
  const region = isEks ? "eu" : "default";
  const vitess = { zones: { [region]: zones }, backups: { buckets: { [region]: bucket } } };
  const web = {
    name: "web",
    image,
    replicas: 2,
    database: database && {},
    cache: cache && {},
    routes: gateway && [{ path: "/", isPublic: true }],
    ...(events && eventTypes),
    ...service,
  };
  const stackFile = {
    defaultsVersion,
    scope,
    environment: "dev",
    regions: scope === "single" ? [{ name: region }] : undefined,
    ...(isEks && { cluster: { source: "eks" }, regions }),
    // Older defaults leave Vitess' operator to the user.
    operators: { vitess: true, ...operators },
    database: database?.engine === "vitess" ? { ...database, vitess } : database,
    cache,
    events: events && { ...events, topics },
    gateway: gateway && { ...gateway, sources: ["internet"] },
    observability,
    teams: team && [{ name: "search", ...team }],
    services: [web],
    ...sections,
  };
  // Without what is undefined.
  return JSON.parse(JSON.stringify(stackFile));
}

function declareProgram({ form, defaultsVersion, features: names, operators }: GeneratedStack): void {
  const { database, cache, events, gateway, observability, team, service } = mergeFeatures(names);
  const mesh = new omega.Mesh("shop", {
    defaultsVersion,
    aws: form.cluster === "eks" ? { environment: "dev", regions } : undefined,
    operators: { vitess: true, ...operators },
    observability,
  });
  const uses: NonNullable<omega.ServiceArgs["uses"]> = [];
  if (database !== undefined) {
    const vitess = database.engine === "vitess" ? { zones, backups: bucket } : undefined;
    const args = { mesh, ...database, vitess, keyspaces: [{ name: "app" }] };
    uses.push(new omega.Database("database", args as omega.DatabaseArgs));
  }
  if (cache !== undefined) uses.push(new omega.TieredCache("cache", { mesh, ...cache } as omega.TieredCacheArgs));
  if (events !== undefined) {
    const stream = new omega.EventStream("events", { mesh, ...events, topics } as omega.EventStreamArgs);
    uses.push(stream.with(eventTypes));
  }
  const web = new omega.Service("web", { mesh, image, replicas: 2, uses, ...service });
  const routes = [{ path: "/", service: web, isPublic: true }];
  if (gateway !== undefined) new omega.ApiGateway("gateway", { mesh, hosts, routes, ...gateway });
  if (team !== undefined) new omega.Team("search", { mesh, ...team });
}

/** Returns what `updateOf` plans. */
export function createSource(stack: GeneratedStack): object {
  return stack.form.frontEnd === "program" ? () => declareProgram(stack) : createSections(stack);
}
