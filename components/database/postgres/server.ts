import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import type { RecoveryObjectives } from "../../data/recovery";
import { disposable } from "../../shared/protection";
import type { StoreEndpoint } from "../../shared/store-connection";
import type { AuthoritySource } from "../administration";
import type { EngineArgs } from "../engine";
import type { DatabaseExtensions } from "../extensions";
import type { PostgresSettings } from "./settings";

export interface PostgresServerArgs extends EngineArgs {
  highAvailability: boolean;
  version: number;
  retentionDays: number;
  /** As given. */
  settings: PostgresSettings;
  recovery?: RecoveryObjectives;
  /** Whether the cluster has Prometheus' operator. */
  isMonitored: boolean;
  priorityClassName?: pulumi.Input<string>;
}

/** A running PostgreSQL, whoever runs it. It refuses connections without TLS. */
export interface PostgresServer {
  writer: StoreEndpoint;
  /** The writer itself, where there is no replica to read from. */
  reader: StoreEndpoint;
  cluster?: pulumi.CustomResource;
  /**
   * Secret in the database's namespace with `username` and `password` of a login with CREATEROLE and CREATEDB. It needn't be a
   * superuser.
   */
  adminSecretName: pulumi.Input<string>;
  /** In each namespace of clients. */
  authority: AuthoritySource;
  /** In the database's namespace. */
  adminAuthority: AuthoritySource;
  /** What must exist before the administrator connects. */
  ready: pulumi.Resource[];
  /** Creates extensions once `setup` has created their databases. Undefined where the administrator may create them. */
  createExtensions?: (databases: DatabaseExtensions[], setup: pulumi.Resource) => void;
}

export const adminUsername = "omega_admin";

export const createAdminSecret = (
  name: string,
  namespace: pulumi.Input<string>,
  password: pulumi.Input<string>,
  options: pulumi.CustomResourceOptions,
  labels?: Record<string, string>,
): kubernetes.core.v1.Secret =>
  new kubernetes.core.v1.Secret(
    `${name}-admin`,
    {
      metadata: { name: `${name}-admin`, namespace, labels },
      type: "kubernetes.io/basic-auth",
      stringData: { username: adminUsername, password },
    },
    { ...options, ...disposable },
  );
