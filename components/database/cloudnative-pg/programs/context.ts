import type { Live, PersistentVolumeClaim, Pod } from "../../../kubernetes/live";
import { KubernetesApi } from "../../programs/kubernetes-api";
import type { System } from "../../programs/system";
import { variable } from "../../programs/variables";
import type { Cluster } from "./objects";

/** In seconds: for what the operator does at once, for what needs a node, an image or a disk, and for a restart. */
export const timeouts = { operator: 180, infrastructure: 600, restart: 1800 };

/** The Cluster that a Job is for, and the objects around it. */
export class Context {
  readonly api: KubernetesApi;
  readonly namespace: string;
  readonly name: string;
  readonly clusterPath: string;

  constructor(readonly system: System) {
    this.api = new KubernetesApi(system);
    this.namespace = variable(system, "NAMESPACE");
    this.name = variable(system, "CLUSTER");
    this.clusterPath = this.operatorPath(`clusters/${this.name}`);
  }

  operatorPath(path: string): string {
    return `/apis/postgresql.cnpg.io/v1/namespaces/${this.namespace}/${path}`;
  }

  corePath(path: string): string {
    return `/api/v1/namespaces/${this.namespace}/${path}`;
  }

  cluster(): Promise<Cluster> {
    return this.api.get(this.clusterPath);
  }

  pods(): Promise<Live<Pod>[]> {
    return this.ofCluster("pods");
  }

  /** The claims that the operator enlarges with the Cluster's size. */
  async resizedClaims({ spec }: Cluster): Promise<Live<PersistentVolumeClaim>[]> {
    if (spec.storage.resizeInUseVolumes === false) return [];
    const claims = await this.ofCluster<Live<PersistentVolumeClaim>>("persistentvolumeclaims");
    return claims.filter(
      ({ metadata }) => metadata?.labels?.["cnpg.io/pvcRole"] === "PG_DATA" && !metadata.deletionTimestamp,
    );
  }

  private ofCluster<Item>(resource: string): Promise<Item[]> {
    return this.api.list(this.corePath(`${resource}?labelSelector=cnpg.io/cluster%3D${this.name}`));
  }
}
