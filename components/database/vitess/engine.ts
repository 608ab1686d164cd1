import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { Certificate, serverCertificateSpec } from "../../certificates/certificates";
import type { StoreEndpoint, StoreLogin } from "../../shared/store-connection";
import { dataOptions, disposable } from "../../shared/protection";
import { recoveryAnnotations } from "../../data/recovery";
import { Bulkhead } from "../../mesh/bulkheads";
import { TcpBoundary } from "../../mesh/tcp-boundary";
import { listedClients } from "../../service/network-policy";
import { PodMonitor, PrometheusRule } from "../../observability/prometheus-operator";
import { ReadPreference } from "../capabilities";
import { Dialect } from "../dialect";
import { withUrls } from "../framework-variables";
import { endingSteps, movingSteps } from "../shards";
import { databasesOf, TenantIsolation } from "../tenancy";
import { accessFiles, accessRules } from "./access";
import { vitessAlerts } from "./alerts";
import { backupPruning } from "./bucket";
import { shardsOf, tabletsOf, type VitessKeyspacePlan, vitessClusterSpec } from "./cluster-spec";
import type { VitessEngineArgs } from "./engine-args";
import { initDatabaseScript } from "./init-database";
import { migrationJob } from "./migration";
import {
  backupStorageName,
  backupStorageRules,
  componentLabels,
  disruptionBudgets,
  gatewayHost,
  gatewayPlace,
  gatewayPolicySpec,
  gatewayPort,
  monitorSpec,
  nearestEtcdAddress,
  nearestEtcdHost,
  nearestEtcdService,
  nearestEtcdSpec,
  operatorPolicySpec,
  serviceSpecs,
} from "./objects";
import { ProgramJobs } from "./program-jobs";
import { reshardJobs } from "./resharding";
import { restoreDrills } from "./restore-drill";
import { rolloutJob } from "./rollout";
import { tableCheck } from "./table-check";
import { tableMoveJobs } from "./table-moves";
import { jdbcUrl } from "./urls";
import { createUsers } from "./users";
import { VitessCluster } from "./vitess-cluster";
import { volumesJob } from "./volumes";
import {
  type ClientAccess,
  type DatabaseClient,
  type DatabaseEngineAccess,
  tenantPlaceholder,
  usersOf,
  type WithInputs,
  withKnown,
} from "../engine";
import { derived, withEntries } from "../../shared/inputs";

const authoritySecretName = "stores-trust";

/**
 * Vitess in the region's own cluster. Its operator must be installed, and creates the pods. This component creates the Services,
 * rights and network rules around them.
 */
export class VitessEngine implements DatabaseEngineAccess {
  readonly dialect = Dialect.MySql;
  readonly cluster: VitessCluster;
  readonly reshardJobs: kubernetes.batch.v1.Job[];
  readonly writer: StoreEndpoint;
  readonly reader: StoreEndpoint;
  private secretNames: ReadonlyMap<string, pulumi.Output<string>> = new Map();
  #logins: ReadonlyMap<string, StoreLogin> = new Map();
  private passwordVersions: ReadonlyMap<string, pulumi.Output<string>> = new Map();

  constructor(
    private readonly name: string,
    private readonly args: WithInputs<VitessEngineArgs>,
    private readonly options: pulumi.CustomResourceOptions,
  ) {
    const programs = new ProgramJobs(name, args, options);
    const after = (...others: pulumi.Resource[]) => ({ ...options, dependsOn: [programs.configMap, ...others] });
    // Shards leave the cluster only after a Job has seen that they serve nothing.
    const ending = reshardJobs(name, args, endingSteps, programs, after());
    this.cluster = this.createCluster(ending);
    this.createEntrances();
    const rollout = rolloutJob(name, args, programs, after(this.cluster));
    volumesJob(name, args, programs, after(this.cluster));
    const migration = migrationJob(name, args, programs, after(this.cluster, rollout));
    const tableMoves = tableMoveJobs(name, args, programs, after(this.cluster, migration));
    const moving = reshardJobs(name, args, movingSteps, programs, after(this.cluster, migration, ...tableMoves));
    this.reshardJobs = [...ending, ...moving];
    // Alerts and drills follow the traffic.
    const afterMove = { ...options, dependsOn: [this.cluster, ...moving] };
    this.createWatch(afterMove);
    restoreDrills(name, args, afterMove);
    tableCheck(name, args, programs, after());
    backupPruning(name, args, programs, after());
    // A gateway serves writers and readers at the same host. The name of the database decides which one a connection is.
    this.writer = {
      host: derived(args.namespace, gatewayHost),
      port: gatewayPort,
      pods: { namespace: args.namespace, labels: componentLabels(name, "vtgate") },
    };
    this.reader = this.writer;
  }

  accessOf({ service, keyspace, reads, bulkhead, connectionsPerReplica }: Required<DatabaseClient>): ClientAccess {
    const { keyspaces, namespace } = this.args;
    const isApart = keyspaces.some(
      ({ name, tenantIsolation }) => name === keyspace && tenantIsolation === TenantIsolation.DatabasePerTenant,
    );
    const database = isApart ? `${keyspace}_${tenantPlaceholder}` : keyspace;
    // Background work has its own replicas, which never become primary.
    const tablets = bulkhead === Bulkhead.Background ? "rdonly" : "replica";
    const secretName = this.secretNames.get(service) ?? `database-${service}`;
    const access = {
      username: isApart ? `${service}.${tenantPlaceholder}` : service,
      database,
      readerDatabase: reads === ReadPreference.Primary ? database : `${database}@${tablets}`,
      secrets: [{ variable: "DATABASE_PASSWORD", secretName, key: "password" }],
      credentialsVersion: this.passwordVersions.get(service),
      authoritySecretName,
    };
    if (!keyspaces.some(({ name, ownMigrations }) => name === keyspace && ownMigrations === true)) return access;
    const url = derived(namespace, (known) => jdbcUrl(gatewayPlace(known, keyspace)));
    return withUrls(access, { jdbcUrl: url, secretName, connectionsPerReplica });
  }

  private createCluster(dependsOn: pulumi.Resource[]): VitessCluster {
    const { name, args, options } = this;
    const { namespace } = args;
    const users = createUsers(name, args, options);
    this.secretNames = users.secretNames;
    this.passwordVersions = users.passwordVersions;
    this.#logins = users.logins;
    const initScript = new kubernetes.core.v1.Secret(
      `${name}-init-script`,
      { metadata: { name: `${name}-init-script`, namespace }, stringData: { "init_db.sql": initDatabaseScript } },
      { ...options, ...disposable },
    );
    const certificateSecretName = `${name}-gateway-certificate`;
    const certificate = new Certificate(
      `${name}-gateway-certificate`,
      {
        metadata: { name: certificateSecretName, namespace },
        spec: withKnown(args, (known) =>
          serverCertificateSpec(certificateSecretName, [gatewayHost(known.namespace)], known.issuer),
        ),
      },
      options,
    );
    const networkPolicy = new kubernetes.networking.v1.NetworkPolicy(
      `${name}-operator-network`,
      { metadata: { name: `${name}-operator`, namespace }, spec: operatorPolicySpec(name, args.operatorNamespace) },
      { ...options, ...disposable },
    );
    const nearestEtcd = args.etcdAcrossZones ? [this.createNearestEtcd()] : [];
    const backupStorageAccount = this.createBackupStorageAccount();
    const keyspaces = this.keyspacePlans();
    const waitFor = JSON.stringify([
      "jsonpath={.status.vitessDashboard.available}=True",
      ...keyspaces.flatMap((keyspace) => [
        `jsonpath={.status.keyspaces.${keyspace.name}.readyShards}=${shardsOf(keyspace).length}`,
        `jsonpath={.status.keyspaces.${keyspace.name}.readyTablets}=${tabletsOf(keyspace, args.batchReplicas)}`,
      ]),
    ]);
    return new VitessCluster(
      `${name}-cluster`,
      {
        metadata: {
          name,
          namespace,
          // Migrations wait for the cluster, because they need a primary in each shard.
          annotations: withEntries(derived(args.recovery, recoveryAnnotations), { "pulumi.com/waitFor": waitFor }),
        },
        spec: withKnown(args, (known) =>
          vitessClusterSpec({
            ...known,
            keyspaces,
            etcdLabels: componentLabels(name, "etcd"),
            etcdAddress: known.etcdAcrossZones ? nearestEtcdAddress(known.namespace) : undefined,
            usersSecret: users.secret,
            backupStorageAccount,
            initScriptSecret: { name: initScript.metadata.name, key: "init_db.sql" },
            certificateSecretName,
            isProtected: args.protectData,
          }),
        ),
      },
      {
        ...options,
        ...dataOptions(args),
        dependsOn: [certificate, networkPolicy, ...nearestEtcd, ...dependsOn],
        customTimeouts: { create: "30m", update: "60m" },
      },
    );
  }

  private createBackupStorageAccount(): pulumi.Output<string> {
    const { args, options } = this;
    const name = backupStorageName(this.name);
    const metadata = { name, namespace: args.namespace };
    const account = new kubernetes.core.v1.ServiceAccount(name, { metadata }, options);
    const role = new kubernetes.rbac.v1.Role(name, { metadata, rules: backupStorageRules }, options);
    new kubernetes.rbac.v1.RoleBinding(
      name,
      {
        metadata,
        subjects: [{ kind: "ServiceAccount", name: account.metadata.name, namespace: args.namespace }],
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name: role.metadata.name },
      },
      options,
    );
    return account.metadata.name;
  }

  /** Keyspaces with the files that define who may do what in them. */
  private keyspacePlans(): VitessKeyspacePlan[] {
    const { name, args, options } = this;
    const rules = accessRules(args.keyspaces, args.tenants, usersOf(args.clients));
    return args.keyspaces.flatMap((keyspace) =>
      databasesOf(keyspace, args.tenants).flatMap((database) =>
        rules
          .filter((access) => access.keyspace === database)
          .map((access) => {
            const file = (content: object) => `${JSON.stringify(content, undefined, 2)}\n`;
            const configMap = new kubernetes.core.v1.ConfigMap(
              `${name}-access-${database}`,
              {
                metadata: { name: `${name}-access-${database.replaceAll("_", "-")}`, namespace: args.namespace },
                data: {
                  [accessFiles.tables]: file(access.tables),
                  [accessFiles.queryRules]: file(access.queryRules),
                },
              },
              { ...options, ...disposable },
            );
            const { shards, reshardTo, reshardStep, ownMigrations, tenantIsolation } = keyspace;
            return {
              name: database,
              shards,
              access,
              ownMigrations,
              tenantIsolation,
              accessConfigMapName: configMap.metadata.name,
              reshardTo,
              reshardStep,
            };
          }),
      ),
    );
  }

  loginOf(service: string): StoreLogin | undefined {
    return this.#logins.get(service);
  }

  /** Services with lasting names, unlike the operator's own, with their network rules and disruption budgets. */
  private createEntrances(): void {
    const { name, args, options } = this;
    const { namespace } = args;
    for (const { service, spec } of serviceSpecs(name)) this.createService(service, spec);
    for (const { suffix, spec } of disruptionBudgets(name, args)) {
      new kubernetes.policy.v1.PodDisruptionBudget(
        `${name}-${suffix}`,
        { metadata: { name: `${name}-${suffix}`, namespace }, spec },
        { ...options, ...disposable },
      );
    }
    // For clients without limits of their own.
    const connectionsPerProxy = Math.max(1, ...args.clients.map(({ connectionsPerReplica }) => connectionsPerReplica));
    const boundary = { namespace, host: derived(namespace, gatewayHost), connectionsPerProxy };
    if (args.inMesh !== false) new TcpBoundary(`${name}-gateway`, boundary, options);
    new kubernetes.networking.v1.NetworkPolicy(
      `${name}-gateway-network`,
      {
        metadata: { name: `${name}-gateway`, namespace },
        spec: gatewayPolicySpec(
          name,
          args.clientsNamespace,
          listedClients(
            args.clients.map(({ service }) => service),
            args.unlistedClients,
          ),
          args.clientNamespaces,
        ),
      },
      { ...options, ...disposable },
    );
  }

  private createNearestEtcd(): kubernetes.core.v1.Service {
    const { name, options } = this;
    const { namespace } = this.args;
    // Each Service with a cluster IP has a limit. It holds only for a client with a sidecar, and Vitess' pods have none.
    const boundary = { namespace, host: derived(namespace, nearestEtcdHost), connectionsPerProxy: 100 };
    if (this.args.inMesh !== false) new TcpBoundary(`${name}-nearest-etcd`, boundary, options);
    return this.createService(nearestEtcdService, nearestEtcdSpec(name));
  }

  private createService(service: string, spec: kubernetes.types.input.core.v1.ServiceSpec): kubernetes.core.v1.Service {
    // The operator starts the pods later, so Pulumi must not wait for them here.
    const annotations = { "pulumi.com/skipAwait": "true" };
    const metadata = { name: service, namespace: this.args.namespace, annotations };
    return new kubernetes.core.v1.Service(`${this.name}-${service}`, { metadata, spec }, this.options);
  }

  private createWatch(options: pulumi.CustomResourceOptions): void {
    const { name, args } = this;
    const metadata = { name, namespace: args.namespace };
    new PodMonitor(`${name}-monitor`, { metadata, spec: monitorSpec(name) }, { ...options, ...disposable });
    new PrometheusRule(
      `${name}-alerts`,
      { metadata, spec: { groups: withKnown(args, (known) => vitessAlerts(name, known)) } },
      { ...options, ...disposable },
    );
  }
}
