import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { z } from "zod";

const milliseconds = z.int().positive();

const limits = z.object({ inFlight: z.int().positive(), queued: z.int().min(0), timeoutMilliseconds: milliseconds });

const call = limits.extend({
  service: z.string(),
  bulkhead: z.string(),
  /** For the call and its fallbacks together. */
  deadlineMilliseconds: milliseconds,
  /** Address of the service, followed by those of its fallbacks. */
  urls: z.array(z.url()).min(1),
  breaker: z.object({ consecutiveFailures: z.int().positive(), ejectionSeconds: z.number().positive() }),
  /** Whether it is outside the platform, and must not learn of tenants. */
  isExternal: z.boolean().default(false),
});

const service = z.object({
  name: z.string(),
  version: z.string(),
  /** Missing if nobody calls the service. */
  port: z.int().min(0).optional(),
  healthPort: z.int().min(0).optional(),
  health: z.object({
    startupPath: z.string(),
    readinessPath: z.string(),
    livenessPath: z.string(),
    intervalSeconds: z.number().positive(),
  }),
  metricsPath: z.string(),
  /** Seconds for running requests to end after SIGTERM. */
  drainSeconds: z.number().positive(),
  /** Class of requests that name none. */
  bulkhead: z.string(),
  accepts: z.record(z.string(), limits),
  /** Whether the route of each path is a stream. The longest matching path counts. Missing without streams. */
  streamPaths: z.record(z.string(), z.boolean()).optional(),
  calls: z.array(call),
  /** Tables by entity. */
  entities: z.record(z.string(), z.string()),
  /** Types of the entities' events that the stack has switched off. */
  unpublishedEvents: z.array(z.string()).optional(),
  flagsUrl: z.url().optional(),
  /** Address of the collector, which accepts spans by OTLP over gRPC. */
  telemetryUrl: z.url().optional(),
  /** Percentage of the traces that begin in this service and are sent. Default: all. */
  traceSamplingPercent: z.number().min(0).max(100).optional(),
});

const text = z.string({ error: "is missing" });
const number = text.transform(Number).pipe(z.number({ error: "must be a number" }).min(0));

const database = z.object({
  DATABASE_DIALECT: z.enum(["mysql", "postgresql"]),
  DATABASE_WRITER_HOST: text,
  DATABASE_WRITER_PORT: number,
  DATABASE_NAME: text,
  DATABASE_READER_HOST: text,
  DATABASE_READER_PORT: number,
  DATABASE_READER_NAME: text,
  DATABASE_USERNAME: text,
  DATABASE_PASSWORD: z.string().optional(),
  DATABASE_TLS: z.stringbool().default(true),
  DATABASE_CA_FILE: z.string().optional(),
  DATABASE_REGION: z.string().optional(),
  /** Only where one region at a time takes writes: all that can. */
  DATABASE_FAILOVER_REGIONS: json(z.array(z.string()).min(1)).optional(),
  DATABASE_POOL_SIZE: number,
  DATABASE_POOL_BY_BULKHEAD: json(z.record(z.string(), z.int().positive())).default({}),
  DATABASE_TENANT_GIBIBYTES: json(z.record(z.string(), z.number().positive())).optional(),
  DATABASE_TENANT_ISOLATION: z
    .literal("shared-database", {
      error: "must be shared-database: the library knows no other way to keep tenants apart",
    })
    .optional(),
});

const cache = z.object({
  CACHE_HOST: text,
  CACHE_PORT: number,
  CACHE_USERNAME: z.string().optional(),
  CACHE_PASSWORD: z.string().optional(),
  CACHE_TLS: text.pipe(z.stringbool()),
  CACHE_CA_FILE: z.string().optional(),
  CACHE_CLUSTERED: text.pipe(z.stringbool()),
  CACHE_TTL_SECONDS: number,
  CACHE_STALE_SECONDS: number,
  CACHE_STALE_IF_ERROR_SECONDS: number.optional(),
  CACHE_LOCK_MILLISECONDS: number,
  CACHE_JITTER_PERCENT: number,
  CACHE_EARLY_REFRESH: number,
  /** Without it, each check reads the whole value again. */
  CACHE_ORIGIN_TTL_SECONDS: number.optional(),
  CACHE_GENERATION_SECONDS: number,
  /** Without it, the callers in a replica share the object that was loaded. */
  CACHE_JSON_VALUES: z.stringbool().optional(),
  CACHE_MEMORY_MEBIBYTES: number.pipe(z.int({ error: "must be a whole number from 1" }).min(1)).optional(),
  /** Tells releases with the same version apart. */
  CACHE_RELEASE: z.string().optional(),
  /** Without it, an answer gets the edge's whole TTL, however old its cached values are. */
  CACHE_COUNTS_AGE: z.stringbool().optional(),
  /** Whether changes of entities and `invalidate` end copies in all tiers. */
  CACHE_INVALIDATION: z.stringbool().optional(),
  /** Whether an edge stands before the service, which may ask for those invalidations. */
  CACHE_INVALIDATION_FEED: z.stringbool().optional(),
  CACHE_BROWSER_CONTROL: text,
  CACHE_EDGE_CONTROL: text,
});

export type CallSettings = z.infer<typeof call>;
export type DatabaseSettings = z.infer<typeof database>;
export type CacheSettings = z.infer<typeof cache>;

/** Settings in a service's environment. What it doesn't use is undefined. */
export type ServiceSettings = z.infer<typeof service> & {
  database: DatabaseSettings | undefined;
  cache: CacheSettings | undefined;
  hasEvents: boolean;
  /** File with the ids of tenants that share tables. */
  tenantsFile: string | undefined;
  flagsToken: string | undefined;
};

/** Whether the edge keeps answers of the service, and may ask for its invalidations. */
export const hasFeed = ({ CACHE_INVALIDATION_FEED, CACHE_EDGE_CONTROL }: CacheSettings): boolean =>
  CACHE_INVALIDATION_FEED === true && CACHE_EDGE_CONTROL !== "no-store";

/** @throws with all errors */
export function serviceSettings(environment: NodeJS.ProcessEnv): ServiceSettings {
  const schema = z.object({
    OMEGA_SERVICE: json(service),
    ...("DATABASE_DIALECT" in environment ? database.shape : {}),
    ...("CACHE_HOST" in environment ? cache.shape : {}),
  });
  const parsed = schema.safeParse(environment);
  if (!parsed.success) {
    const hint = "OMEGA_SERVICE" in environment ? "" : "\nThe stack sets OMEGA_SERVICE in each service's Deployment.";
    throw new Error(`The environment has no valid service settings:\n${z.prettifyError(parsed.error)}${hint}`);
  }
  return {
    ...parsed.data.OMEGA_SERVICE,
    database: "DATABASE_DIALECT" in environment ? database.parse(environment) : undefined,
    cache: "CACHE_HOST" in environment ? cache.parse(environment) : undefined,
    hasEvents: "OMEGA_EVENTS" in environment,
    tenantsFile: environment.OMEGA_TENANTS_FILE,
    flagsToken: environment.FLAGS_TOKEN,
  };
}

function json<Schema extends z.ZodType>(schema: Schema) {
  return text
    .transform((text, context): unknown => {
      try {
        return JSON.parse(text);
      } catch {
        context.addIssue({ code: "custom", message: "is no JSON" });
        return z.NEVER;
      }
    })
    .pipe(schema);
}

/** Returns a reader of the ids of the tenants, including suspended ones. */
export const tenantsReader = (file: string): (() => readonly string[]) =>
  createIdReader(() => readFileSync(file, "utf8"));

/**
 * Returns a reader of the ids of the suspended tenants. Their file is beside the tenants' file, whose format older libraries rely on.
 * It exists only while a tenant is suspended.
 */
export function createSuspensionReader(tenantsFile: string): () => readonly string[] {
  const file = join(dirname(tenantsFile), "suspended-tenants.json");
  return createIdReader(() => {
    try {
      return readFileSync(file, "utf8");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return "[]";
      throw error;
    }
  });
}

/** Reads a JSON list again at most once a second, because a mounted ConfigMap changes while the service runs. */
function createIdReader(readText: () => string): () => readonly string[] {
  let ids: readonly string[] = [];
  let readAt = -Infinity;
  return () => {
    if (Date.now() - readAt >= 1_000) {
      ids = z.array(z.string()).parse(JSON.parse(readText()));
      readAt = Date.now();
    }
    return ids;
  };
}
