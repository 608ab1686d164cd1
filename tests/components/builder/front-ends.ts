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
  };
  events?: {
    topics: omega.TopicDeclaration[];
    usersWithBrokers?: boolean;
    brokers?: { gibibytes?: number; storageClassName?: string };
  };
  cache?: { gibibytes?: number; tiers?: omega.TierSettings; snapshots?: { storageClassName?: string } };
  services: ServiceSketch[];
}

const usualImage = "registry.example.com/app:1.0.0";
const usualZones = ["local-1a", "local-1b", "local-1c"];
const hosts = ["www.shop.example"];

const settingsOf = ({ image = usualImage, rolloutSeconds, volume, configuration, externalHosts }: ServiceSketch) => ({
  image,
  rolloutSeconds,
  configuration,
  externalHosts,
  replicas: volume === undefined ? 2 : 1,
  volumes: volume === undefined ? undefined : [{ path: volume, gibibytes: 1 }],
});

const hasRoutes = ({ services }: Sketch): boolean => services.some(({ paths }) => paths !== undefined);

export function sectionsOf(sketch: Sketch): Record<string, unknown> {
  const { database, events, services, ...others } = sketch;
  const { folder, zones = usualZones, durability, etcdAcrossZones, deleteExpired, ...ofDatabase } = database ?? {};
  const buckets = { default: { bucket: "backups", region: "local-1", folder } };
  const vitess =
    database?.engine === "vitess"
      ? { zones: { default: zones }, durability, etcdAcrossZones, backups: { buckets, deleteExpired } }
      : undefined;
  const sections = {
    ...others,
    database: database && { ...ofDatabase, vitess },
    events: events && {
      ...events,
      namespace: `${sketch.namespace}-events`,
      brokers: { size: "small", ...events.brokers },
    },
    gateway: hasRoutes(sketch) ? { hosts, sources: ["internet"], size: "small" } : undefined,
    services: services.map((service) => ({
      ...settingsOf(service),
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
  // Without what is undefined.
  return JSON.parse(JSON.stringify(sections));
}

/** A callee must come before its callers. @param classes of this or of a released version */
export function declare(sketch: Sketch, classes: typeof omega): void {
  const { namespace, defaultsVersion, allowDataRenames, revokeAfterRollout } = sketch;
  const mesh = new classes.Mesh("mesh", { namespace, defaultsVersion, allowDataRenames, revokeAfterRollout });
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
    const { name, calls = [], keyspace, publishes, consumes, consumer } = service;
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
  new classes.ApiGateway("gateway", { mesh, hosts, routes, size: "small" });
}

/** The sketch with other settings of one service. */
export const withService = (sketch: Sketch, name: string, change: Partial<ServiceSketch>): Sketch => ({
  ...sketch,
  services: sketch.services.map((service) => (service.name === name ? { ...service, ...change } : service)),
});
