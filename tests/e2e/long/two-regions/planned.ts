import type { PlannedResource } from "../../../../cli/plan/plan";

interface Container {
  env?: { name: string; value?: string }[];
  envFrom?: { configMapRef?: { name: string } }[];
  volumeMounts?: { name: string; mountPath: string }[];
}

interface Workload {
  metadata: { name: string; namespace: string };
  spec: {
    template?: {
      metadata?: { annotations?: Record<string, string> };
      spec: { containers: Container[]; volumes?: { name: string; configMap?: { name: string } }[] };
    };
  };
}

interface ConfigMap {
  metadata: Workload["metadata"];
  data?: Record<string, string>;
}

export interface Pod {
  name: string;
  annotations: Record<string, string>;
  /** Without those from Secrets. */
  variables: Record<string, string>;
  /** Contents of the mounted ConfigMaps, by path. */
  files: Record<string, string>;
}

export interface SqlStep {
  database: string;
  sql: string;
  /** The step is skipped if this finds a row. */
  unless: string | undefined;
}

export interface Topic {
  name: string;
  partitionCount: number;
  /** JSON. */
  configs: string;
}

export interface Statement {
  Action: string[];
  Resource: string[];
}

/** What the bed reads of a stack's plan. */
export class Planned {
  constructor(readonly resources: readonly PlannedResource[]) {}

  /** Properties of all resources of a type. @param type its last part */
  all<Properties>(type: string): Properties[] {
    return this.resources.filter((each) => each.type.endsWith(`:${type}`)).map(({ props }) => props as Properties);
  }

  get services(): Pod[] {
    return this.podsOf("Deployment", "Rollout").filter(({ variables }) => "OMEGA_SERVICE" in variables);
  }

  get topics(): Topic[] {
    return this.all<Topic>("msk/topic:Topic");
  }

  /** Identifiers of the region's Aurora clusters, and of their Global Databases. */
  get clusters(): { clusterIdentifier: string; globalClusterIdentifier: string }[] {
    return this.all("rds/cluster:Cluster");
  }

  /** What the migration Job of an Aurora cluster runs. */
  stepsOf(cluster: string): SqlStep[] {
    const job = this.podsOf("Job").find(({ variables }) => variables.CLUSTER_ARN?.endsWith(`:${cluster}`));
    if (job === undefined) throw new Error(`No migration Job is planned for ${cluster}.`);
    const { files, variables } = job;
    const paths = Object.keys(files).filter((path) => path.endsWith(".sql"));
    return paths.sort().map((path) => ({
      database: files[path.replace(/sql$/, "database")] ?? String(variables.ADMIN_DATABASE),
      sql: String(files[path]),
      unless: files[path.replace(/sql$/, "unless")],
    }));
  }

  /** IAM statements of a service's role. */
  statementsOf(service: string): Statement[] {
    const policies = this.resources.filter(
      ({ type, parent }) => type.endsWith(":RolePolicy") && parent?.endsWith(`:PodRole::${service}`),
    );
    return policies.flatMap(({ props }) => (JSON.parse(String(props.policy)) as { Statement: Statement[] }).Statement);
  }

  private podsOf(...kinds: string[]): Pod[] {
    const workloads = kinds.flatMap((kind) => this.all<Workload>(kind));
    return workloads.flatMap(({ metadata, spec }) => {
      const { containers: [container] = [], volumes = [] } = spec.template?.spec ?? {};
      if (container === undefined) return [];
      const entriesOf = (source: { name: string } | undefined) => this.entriesOf(metadata.namespace, source?.name);
      const shared = (container.envFrom ?? []).flatMap(({ configMapRef }) => entriesOf(configMapRef));
      const own = (container.env ?? []).flatMap(({ name, value }) =>
        typeof value === "string" ? [[name, value]] : [],
      );
      const files = (container.volumeMounts ?? []).flatMap(({ name, mountPath }) => {
        const entries = entriesOf(volumes.find((volume) => volume.name === name)?.configMap);
        return entries.map(([key, text]) => [`${mountPath}/${key}`, text]);
      });
      return [
        {
          name: metadata.name,
          annotations: spec.template?.metadata?.annotations ?? {},
          variables: Object.fromEntries([...shared, ...own]),
          files: Object.fromEntries(files),
        },
      ];
    });
  }

  private entriesOf(namespace: string, name: string | undefined): [key: string, text: string][] {
    const isMeant = ({ metadata }: ConfigMap) => metadata.namespace === namespace && metadata.name === name;
    return Object.entries(this.all<ConfigMap>("ConfigMap").find(isMeant)?.data ?? {});
  }
}
