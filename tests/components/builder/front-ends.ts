/** One description of a platform, as a stack file's sections and as a program with the classes. */

import type * as omega from "../../../components";

export interface ServiceSketch {
  name: string;
  image?: string;
  rolloutSeconds?: number;
  calls?: string[];
  keyspace?: string;
  cache?: boolean;
  publishes?: string[];
  consumes?: string[];
  consumer?: omega.ConsumerSettings;
  paths?: string[];
  volume?: string;
  configuration?: Record<string, string>;
  externalHosts?: { host: string }[];
  /** With this it is a job, which has only `further` settings. */
  runs?: string;
  /** Settings with the same name and form in both front ends. */
  further?: object;
}

export interface Sketch {
  namespace: string;
  defaultsVersion?: string;
  allowDataRenames?: boolean;
  revokeAfterRollout?: boolean;
  database?: {
    engine: "vitess" | "postgres";
    namespace?: string;
    folder?: string;
    zones?: string[];
    durability?: "semi_sync";
    etcdAcrossZones?: boolean;
    deleteExpired?: boolean;
    keyspaces: omega.DatabaseKeyspace[];
    tenants?: string[];
  };
  events?: {
    topics: omega.TopicDeclaration[];
    usersWithBrokers?: boolean;
    brokers?: { gibibytes?: number; storageClassName?: string };
  };
  cache?: { gibibytes?: number; tiers?: omega.TierSettings; snapshots?: { storageClassName?: string } };
  services: ServiceSketch[];
  /** On AWS. The first is the stack's own. */
  regions?: omega.AwsRegion[];
  /** Settings with the same name and form in both front ends. */
  gateway?: object;
}

const usualImage = "registry.example.com/app:1.0.0";
const usualZones = ["local-1a", "local-1b", "local-1c"];
const hosts = ["www.shop.example"];

const settingsOf = ({
  image = usualImage,
  rolloutSeconds,
  volume,
  configuration,
  externalHosts,
  further,
}: ServiceSketch) => ({
  image,
  rolloutSeconds,
  configuration,
  externalHosts,
  replicas: volume === undefined ? 2 : 1,
  volumes: volume === undefined ? undefined : [{ path: volume, gibibytes: 1 }],
  ...further,
});

const hasRoutes = ({ services }: Sketch): boolean => services.some(({ paths }) => paths !== undefined);

export function sectionsOf(sketch: Sketch): Record<string, unknown> {
  const { database, events, regions, ...others } = sketch;
  const services = sketch.services.filter(({ runs }) => runs === undefined);
  const jobs = sketch.services.filter(({ runs }) => runs !== undefined);
  const ofAws = regions && {
    scope: "region",
    environment: "dev",
    regions,
    region: regions[0]?.name,
    cluster: { source: "eks" },
  };
  const image = regions === undefined ? usualImage : `${usualImage}@sha256:${"a".repeat(64)}`;
  const { folder, zones = usualZones, durability, etcdAcrossZones, deleteExpired, ...ofDatabase } = database ?? {};
  const buckets = { default: { bucket: "backups", region: "local-1", folder } };
  const vitess =
    database?.engine === "vitess"
      ? { zones: { default: zones }, durability, etcdAcrossZones, backups: { buckets, deleteExpired } }
      : undefined;
  const sections = {
    ...others,
    ...ofAws,
    jobs: jobs.map(({ name, runs, further }) => ({ name, runs, image, ...further })),
    database: database && { ...ofDatabase, vitess },
    events: events && {
      ...events,
      namespace: `${sketch.namespace}-events`,
      brokers: { size: "small", ...events.brokers },
    },
    gateway: hasRoutes(sketch) ? { hosts, sources: ["internet"], size: "small", ...sketch.gateway } : undefined,
    services: services.map((service) => ({
      ...settingsOf({ image, ...service }),
      name: service.name,
      publishes: service.publishes,
      consumes: service.consumes,
      consumer: service.consumer,
      dependencies: service.calls?.map((called) => ({ service: called })),
      database: service.keyspace && { keyspace: service.keyspace },
      cache: service.cache && {},
      routes: service.paths?.map((path) => ({ path, isPublic: true })),
    })),
  };
  const asInFile = (key: string, value: unknown): unknown => (key === "port" && value === 0 ? "none" : value);
  // Without what is undefined.
  return JSON.parse(JSON.stringify(sections, asInFile));
}

/** A callee must come before its callers. @param classes of this or of a released version */
export function declare(sketch: Sketch, classes: typeof omega, ofMesh: object = {}): void {
  const { namespace, defaultsVersion, allowDataRenames, revokeAfterRollout, regions } = sketch;
  const ofAws = regions && { region: regions[0]?.name, aws: { environment: "dev", regions } };
  const mesh = new classes.Mesh("mesh", {
    namespace,
    defaultsVersion,
    allowDataRenames,
    revokeAfterRollout,
    ...ofAws,
    ...ofMesh,
  });
  const {
    folder,
    zones = usualZones,
    durability,
    etcdAcrossZones,
    deleteExpired,
    ...ofDatabase
  } = sketch.database ?? { keyspaces: [] };
  const vitess =
    sketch.database?.engine === "vitess"
      ? { zones, durability, etcdAcrossZones, backups: { bucket: "backups", region: "local-1", folder, deleteExpired } }
      : undefined;
  const database = sketch.database && new classes.Database("database", { mesh, ...ofDatabase, vitess });
  const brokers = { size: "small", ...sketch.events?.brokers } as const;
  const events = sketch.events && new classes.EventStream("events", { mesh, ...sketch.events, brokers });
  const cache = sketch.cache && new classes.TieredCache("cache", { mesh, ...sketch.cache });
  const services = new Map<string, omega.Service>();
  for (const service of sketch.services) {
    const { name, calls = [], keyspace, publishes, consumes, consumer, runs } = service;
    if (runs !== undefined) {
      new classes.Job(name, { mesh, runs, image: usualImage, ...service.further });
      continue;
    }
    const uses = [
      ...calls.map((called) => services.get(called)!),
      ...(keyspace === undefined ? [] : [database!.with({ keyspace })]),
      ...(service.cache === true ? [cache!] : []),
      ...((publishes ?? consumes) === undefined ? [] : [events!.with({ publishes, consumes, consumer })]),
    ];
    // A user's own order between components must not make an update wait for itself.
    const dependsOn = [...calls.map((called) => services.get(called)!), ...(events === undefined ? [] : [events])];
    services.set(name, new classes.Service(name, { mesh, ...settingsOf(service), uses }, { dependsOn }));
  }
  if (!hasRoutes(sketch)) return;
  const routes = sketch.services.flatMap(({ name, paths = [] }) =>
    paths.map((path) => ({ path, service: services.get(name)!, isPublic: true })),
  );
  new classes.ApiGateway("gateway", { mesh, hosts, routes, size: "small", ...sketch.gateway });
}

/** The sketch with other settings of one service. */
export const withService = (sketch: Sketch, name: string, change: Partial<ServiceSketch>): Sketch => ({
  ...sketch,
  services: sketch.services.map((service) => (service.name === name ? { ...service, ...change } : service)),
});
