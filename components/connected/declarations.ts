/** What a program's classes have declared for one mesh, and the builder's model of that. */

import type * as pulumi from "@pulumi/pulumi";
import type {
  CacheModel,
  DatabaseModel,
  EdgeModel,
  EventsModel,
  GatewayModel,
  RegionModel,
  Workload,
} from "../builder/model";
import type { GatewayRoute } from "../gateway/routes";
import type { DatabaseUse, EventUse } from "./uses";

/** One of the classes' objects. */
export interface Declared {
  resource: pulumi.ComponentResource;
  /** Its name in the stack. */
  resourceName: string;
}

/** A member whose model depends on others, which may be declared after it. */
export interface DeclaredPart<Model> extends Declared {
  model: () => Model;
}

export interface DeclaredService extends Declared {
  workload: Workload;
  /** Its database, cache and event stream. */
  stores: pulumi.Resource[];
  database?: DatabaseUse;
  events?: EventUse;
}

export interface DeclaredStore<Model> extends DeclaredPart<Model> {
  /** Start of its objects' names in Kubernetes. */
  name: string;
  namespace: string;
}

export interface DeclaredDatabase extends DeclaredStore<DatabaseModel> {
  /** Default of its services' `replicas.max`, if it has too few connections for the usual one. */
  usualMaxReplicas?: number;
}

/** The part of the model that the mesh's own arguments decide. */
export type MeshModel = Pick<
  RegionModel,
  "namespace" | "namespaceSettings" | "inMesh" | "protectData" | "allowDataRenames" | "revokeAfterRollout" | "operators"
>;

export class Declarations {
  readonly services: DeclaredService[] = [];
  readonly databases: DeclaredDatabase[] = [];
  cache?: DeclaredStore<CacheModel>;
  events?: DeclaredStore<EventsModel>;
  gateway?: DeclaredPart<GatewayModel> & { namespace: string; routes: GatewayRoute[] };
  /** With the host at which it reaches the gateway. */
  edge?: DeclaredPart<EdgeModel> & { originHost: string };

  constructor(readonly mesh: Declared & MeshModel) {}

  memberOf(part: "cache" | "events" | "gateway" | "edge" | DatabaseModel): (Declared & { name?: string }) | undefined {
    return typeof part === "string" ? this[part] : this.databases.find(({ namespace }) => namespace === part.namespace);
  }

  usersOf(store: pulumi.Resource): DeclaredService[] {
    return this.services.filter(({ stores }) => stores.includes(store));
  }

  model(): RegionModel {
    const { resource: _resource, resourceName: _name, ...own } = this.mesh;
    const gateway = this.gateway?.model();
    return {
      ...own,
      workloads: this.services.map(({ workload }) => workload),
      routes: this.gateway?.routes ?? [],
      gatewayNamespace: gateway?.settings.namespace,
      databases: this.databases.map(({ model }) => model()),
      cache: this.cache?.model(),
      events: this.events?.model(),
      gateway,
      edge: this.edge?.model(),
    };
  }
}
