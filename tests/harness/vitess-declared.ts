import { planProgram } from "../../cli/plan/plan";
import { equalParts } from "../../cli/rehearsal/operators/vitess-settings";
import { isObject, type KubernetesObject } from "../../examples/shop/run/objects";

type Flags = Record<string, string>;

interface Mount {
  mountPath: string;
  /** Of the ConfigMap that is mounted there. */
  files: Record<string, string>;
}

export interface DeclaredKeyspace {
  name: string;
  databaseName: string;
  shards: string[];
  tabletFlags: Flags;
  /** Lines that the operator appends to Vitess' `my.cnf`. */
  configOverrides: string;
  mounts: Mount[];
}

/** What a stack declares of a database on Vitess, read from the Kubernetes objects that it makes. */
export interface DeclaredDatabase {
  keyspaces: DeclaredKeyspace[];
  gatewayFlags: Flags;
  /** The gateways' file of users. */
  users: string;
  initScript: string;
  /** `files` are those of all ConfigMaps that it mounts. */
  migration: { script: string; variables: Record<string, string>; files: Record<string, string> };
}

interface SecretKey {
  name: string;
  key: string;
}

interface ClusterSpec {
  cells: { gateway: { extraFlags: Flags; authentication: { static: { secret: SecretKey } } } }[];
  keyspaces: {
    name: string;
    databaseName: string;
    partitionings: { equal: { parts: number; shardTemplate: ShardTemplate } }[];
  }[];
}

interface ShardTemplate {
  databaseInitScriptSecret: SecretKey;
  tabletPools: {
    vttablet: { extraFlags: Flags };
    mysqld: { configOverrides?: string };
    extraVolumes: { name: string; configMap: { name: string } }[];
    extraVolumeMounts: { name: string; mountPath: string }[];
  }[];
}

/** @param program makes a ShardedDatabase, and nothing else with a migration */
export async function declaredDatabase(program: () => void): Promise<DeclaredDatabase> {
  // As at an update: passwords are known.
  const { resources } = await planProgram(
    () => Promise.resolve(program()),
    "vitess",
    { config: {}, secrets: [] },
    false,
  );
  return databaseIn(resources.map(({ props }) => props).filter(isObject));
}

/** @param objects of the namespace of one VitessCluster */
export function databaseIn(objects: readonly KubernetesObject[]): DeclaredDatabase {
  const find = (kind: string, name?: string): KubernetesObject => {
    const found = objects.find((each) => each.kind === kind && (name === undefined || each.metadata.name === name));
    if (found === undefined) throw new Error(`no ${kind} ${name ?? ""}`);
    return found;
  };
  const configMap = (name: string) => (find("ConfigMap", name) as unknown as { data: Record<string, string> }).data;
  const secret = ({ name, key }: SecretKey): string => {
    const { stringData } = find("Secret", name) as unknown as { stringData: Record<string, string> };
    const text = stringData[key];
    if (text === undefined) throw new Error(`Secret ${name} has no key ${key}`);
    return text;
  };

  const { spec } = find("VitessCluster") as unknown as { spec: ClusterSpec };
  const migration = first(
    objects.filter(({ kind, metadata }) => kind === "Job" && metadata.name.includes("-migration-")),
  );
  const gateway = first(spec.cells).gateway;
  const templateOf = (keyspace: ClusterSpec["keyspaces"][number]) => first(keyspace.partitionings).equal;
  return {
    keyspaces: spec.keyspaces.map((keyspace) => {
      const { parts, shardTemplate } = templateOf(keyspace);
      const pool = first(shardTemplate.tabletPools);
      return {
        name: keyspace.name,
        shards: equalParts(parts),
        databaseName: keyspace.databaseName,
        tabletFlags: pool.vttablet.extraFlags,
        configOverrides: pool.mysqld.configOverrides ?? "",
        mounts: pool.extraVolumeMounts.map(({ name, mountPath }) => {
          const volume = pool.extraVolumes.find((each) => each.name === name);
          return { mountPath, files: configMap(volume?.configMap.name ?? "") };
        }),
      };
    }),
    gatewayFlags: gateway.extraFlags,
    users: secret(gateway.authentication.static.secret),
    initScript: secret(templateOf(first(spec.keyspaces)).shardTemplate.databaseInitScriptSecret),
    migration: migrationOf(migration, configMap),
  };
}

interface JobSpec {
  template: {
    spec: {
      containers: { command: string[]; env: { name: string; value: string }[] }[];
      volumes: { name: string; configMap?: { name: string } }[];
    };
  };
}

function migrationOf(
  job: KubernetesObject,
  configMap: (name: string) => Record<string, string>,
): DeclaredDatabase["migration"] {
  const { spec } = (job.spec as JobSpec).template;
  const { command, env } = first(spec.containers);
  const mounted = spec.volumes.flatMap((volume) => volume.configMap?.name ?? []);
  return {
    script: command.at(-1) ?? "",
    variables: Object.fromEntries(env.map(({ name, value }) => [name, value])),
    files: Object.fromEntries(mounted.flatMap((name) => Object.entries(configMap(name)))),
  };
}

function first<Item>(items: readonly Item[]): Item {
  const [item] = items;
  if (item === undefined) throw new Error("there is none");
  return item;
}
