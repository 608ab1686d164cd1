import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { Certificate, type IssuerReference, serverCertificateSpec } from "../../certificates/certificates";
import { recoveryAnnotations } from "../../data/recovery";
import { PodMonitor, PrometheusRule } from "../../observability/prometheus-operator";
import { dataOptions } from "../../shared/protection";
import type { StoreEndpoint } from "../../shared/store-connection";
import { cloudNativePgAlerts, monitorSpec } from "./alerts";
import { objectStoreSpec, scheduledBackupSpec } from "./backups";
import { archiveSeconds, certificateName, clusterSpec, instanceLabels } from "./cluster-spec";
import { networkPolicySpec, postgresPort } from "./network";
import { type CloudNativePgArgs, credentialKeys, credentialsName, type PostgresBackups } from "./settings";
import { type WithInputs, withKnown } from "../engine";
import { derived, text, unwrapped, withEntries } from "../../shared/inputs";

const { CustomResource } = kubernetes.apiextensions;
const apiVersion = "postgresql.cnpg.io/v1";
const restoreSeconds = 4 * 3600;

/** The instances follow changes of a Secret that has them. */
export const reloadLabels = { "cnpg.io/reload": "true" };

/** PostgreSQL in the region's own cluster. CloudNativePG must be installed, and creates the pods and their Services. */
export class CloudNativePgServer {
  readonly writer: StoreEndpoint;
  /** The replicas. With one instance it is the writer. */
  readonly reader: StoreEndpoint;
  /** Secret in the database's namespace with the server's CA in ca.crt. */
  readonly authoritySecretName: string;
  readonly cluster: kubernetes.apiextensions.CustomResource;

  constructor(
    private readonly name: string,
    private readonly args: WithInputs<CloudNativePgArgs & { issuer: IssuerReference }>,
    private readonly options: pulumi.CustomResourceOptions,
  ) {
    const { namespace, highAvailability, isMonitored, settings } = args;
    const metadata = { name, namespace };
    const pods = { namespace, labels: instanceLabels(name) };
    this.writer = { host: this.host("rw"), port: postgresPort, pods };
    this.reader = highAvailability ? { host: this.host("ro"), port: postgresPort, pods } : this.writer;
    this.authoritySecretName = certificateName(name);
    const network = { metadata, spec: withKnown(args, (known) => networkPolicySpec(name, known)) };
    this.cluster = this.createCluster([
      this.createCertificate(),
      new kubernetes.networking.v1.NetworkPolicy(`${name}-network`, network, options),
      ...this.createObjectStore(),
    ]);
    const after = { ...options, dependsOn: [this.cluster] };
    if (settings.backups !== undefined) {
      const spec = scheduledBackupSpec(name);
      new CustomResource(`${name}-backups`, { apiVersion, kind: "ScheduledBackup", metadata, spec }, after);
    }
    if (isMonitored) {
      new PodMonitor(`${name}-monitor`, { metadata, spec: monitorSpec(name) }, after);
      new PrometheusRule(`${name}-alerts`, { metadata, spec: { groups: withKnown(args, cloudNativePgAlerts) } }, after);
    }
  }

  private host(service: "rw" | "ro"): pulumi.Input<string> {
    return text`${this.name}-${service}.${this.args.namespace}.svc.cluster.local`;
  }

  private createCertificate(): Certificate {
    const { namespace, issuer } = this.args;
    const name = certificateName(this.name);
    // Replicas reach their primary by the short name.
    const hosts = [this.host("rw"), this.host("ro"), `${this.name}-rw`];
    const spec = derived(hosts, (names) =>
      unwrapped(issuer, (known) => ({
        ...serverCertificateSpec(name, names, known),
        secretTemplate: { labels: reloadLabels },
      })),
    );
    return new Certificate(name, { metadata: { name, namespace }, spec }, this.options);
  }

  private createObjectStore(): pulumi.Resource[] {
    const { name, args, options } = this;
    const { backups } = args.settings;
    if (backups === undefined) return [];
    const store = {
      ...{ apiVersion: "barmancloud.cnpg.io/v1", kind: "ObjectStore" },
      metadata: { name, namespace: args.namespace },
      spec: objectStoreSpec(name, backups, args.retentionDays),
    };
    const dependsOn = this.createCredentials(backups);
    return [new CustomResource(`${name}-object-store`, store, { ...options, dependsOn })];
  }

  private createCredentials({ accessKeyId, secretAccessKey }: PostgresBackups): pulumi.Resource[] {
    if (accessKeyId === undefined || secretAccessKey === undefined) return [];
    const metadata = { name: credentialsName, namespace: this.args.namespace };
    const stringData = { [credentialKeys.accessKeyId]: accessKeyId, [credentialKeys.secretAccessKey]: secretAccessKey };
    return [new kubernetes.core.v1.Secret(`${this.name}-backup-credentials`, { metadata, stringData }, this.options)];
  }

  /** Its volumes are deleted with it. */
  private createCluster(dependsOn: pulumi.Resource[]): kubernetes.apiextensions.CustomResource {
    const { name, args, options } = this;
    const { backups, restore } = args.settings;
    // A wrong bucket or key fails the update, and not the first restore.
    const waitFor = JSON.stringify(["condition=Ready", ...(backups ? ["condition=ContinuousArchiving"] : [])]);
    // Without backups there is nothing to promise.
    const recovery = args.recovery ?? (backups && { pointSeconds: archiveSeconds, timeSeconds: restoreSeconds });
    const annotations = withEntries(recovery && derived(recovery, recoveryAnnotations), {
      "pulumi.com/waitFor": waitFor,
    });
    return new CustomResource(
      `${name}-cluster`,
      {
        apiVersion,
        kind: "Cluster",
        metadata: { name, namespace: args.namespace, annotations },
        spec: withKnown(args, (known) => clusterSpec(name, known)),
      },
      {
        ...options,
        ...dataOptions(args),
        dependsOn,
        customTimeouts: { create: restore ? `${restoreSeconds}s` : "15m", update: "30m" },
      },
    );
  }
}
