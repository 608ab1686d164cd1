import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { Certificate, type IssuerReference, serverCertificateSpec } from "../../certificates/certificates";
import { dataOptions, disposable } from "../../shared/protection";
import { recoveryAnnotations } from "../../data/recovery";
import { Bulkhead, priorityClassName } from "../../mesh/bulkheads";
import { TcpBoundary } from "../../mesh/tcp-boundary";
import { PodMonitor, PrometheusRule } from "../../observability/prometheus-operator";
import { clientPeers, listedClients } from "../../service/network-policy";
import { restricted, zoneSpread } from "../../service/pod";
import { podAccount } from "../../service/platform-pods";
import { cacheAlerts, type CacheMonitoring, cacheMonitorSpec } from "../alerts";
import { dragonflyImage, dragonflyPodSecurity } from "./image";
import { Dragonfly, type DragonflySpec } from "./operator";
import { replicaSize } from "../size";
import { snapshotSchedule } from "../snapshots";
import { CertificateReload } from "./certificate-reload";
import { type CacheEngineArgs, type CacheServer, type CacheSettings, EvictionPolicy } from "../engine";
import { type DeepInput, derived, unwrappedFields } from "../../shared/inputs";
import { createVersion, credentialsAnnotation } from "../../shared/secret-version";
import { notAwaited } from "../../updates/notices";

export interface DragonflyEngineArgs extends CacheEngineArgs {
  namespace: pulumi.Input<string>;
  inMesh?: boolean;
  clientsNamespace: pulumi.Input<string>;
  clientNamespaces?: Readonly<Record<string, string>>;
  clients: DeepInput<string[]>;
  unlistedClients?: DeepInput<string[]>;
  issuer: pulumi.Input<IssuerReference>;
  monitoring?: DeepInput<CacheMonitoring>;
}

const port = 6379;
/** Connections from one proxy whose service declares no number. */
const maxConnections = 100;
/** Secret in the clients' namespace with the CA certificate. */
const authoritySecretName = "stores-trust";
const userName = "default";
/**
 * Dragonfly reads its certificate when it starts, and its operator doesn't restart it for a new one:
 * https://github.com/dragonflydb/dragonfly-operator/issues/151. Updates of Kubernetes do, at least every 14 months.
 */
const certificateDays = 4 * 365;

/**
 * A primary for reads and writes, and replicas over the zones, one of which the operator promotes when the primary is lost.
 * Clients use TLS. The pods replicate in plain text, at a port without a password, because the operator supports nothing else.
 * Outside their namespace, only the operator and Prometheus reach that port.
 */
export class DragonflyEngine extends pulumi.ComponentResource {
  readonly server: CacheServer;
  readonly dragonfly: Dragonfly;

  constructor(name: string, args: DragonflyEngineArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:DragonflyEngine", name, {}, options);
    const { namespace, settings, password, monitoring } = args;
    const child = { parent: this };
    // The operator's labels of the pods.
    const pods = { app: name, "app.kubernetes.io/name": "dragonfly" };
    const metadata = { name, namespace, labels: { "app.kubernetes.io/part-of": name } };
    const readerName = `${name}-reader`;
    const hostOf = (service: pulumi.Input<string>) => pulumi.interpolate`${service}.${namespace}.svc.cluster.local`;

    const account = podAccount(name, metadata, child);
    const secret = new kubernetes.core.v1.Secret(
      `${name}-server-password`,
      { metadata: { ...metadata, name: `${name}-password` }, stringData: { password } },
      { ...child, ...disposable },
    );
    const certificateSecretName = `${name}-certificate`;
    const certificate = new Certificate(
      `${name}-certificate`,
      {
        metadata: { ...metadata, name: certificateSecretName },
        spec: unwrappedFields({ namespace, issuer: args.issuer }, (known) =>
          serverCertificateSpec(
            certificateSecretName,
            [name, readerName].map((service) => `${service}.${known.namespace}.svc.cluster.local`),
            known.issuer,
            certificateDays,
          ),
        ),
      },
      child,
    );
    const podMetadata = restartForPassword(name, args, child);
    const dragonfly = new Dragonfly(
      `${name}-dragonfly`,
      {
        metadata: {
          ...metadata,
          annotations: derived(settings, (known) => ({
            ...whenReady,
            ...evictionAnnotations(known),
            ...recoveryAnnotations(known.recovery),
          })),
        },
        spec: derived(settings, (known) =>
          dragonflySpec(known, {
            pods,
            podMetadata,
            certificateSecretName,
            passwordSecretName: secret.metadata.name,
            serviceAccountName: account.metadata.name,
          }),
        ),
      },
      {
        ...child,
        ...dataOptions(args),
        dependsOn: [certificate],
        // The operator can't add volumes to existing pods: it would refuse every later change too.
        replacementTrigger: args.hasSnapshots ? "volumes" : "no volumes",
        deleteBeforeReplace: true,
        // Its status doesn't say which generation it describes.
        hooks: {
          afterUpdate: notAwaited(name, child, () => "The update doesn't wait for the cache's restart. To wait for it"),
        },
      },
    );

    // The operator creates the primary's Service, which has the cache's name.
    const reader = new kubernetes.core.v1.Service(
      `${name}-reader`,
      {
        metadata: { ...metadata, name: readerName, annotations: { "pulumi.com/skipAwait": "true" } },
        spec: {
          selector: { ...pods, role: derived(settings, ({ replicas }) => (replicas > 1 ? "replica" : "master")) },
          ports: [{ name: "tcp-redis", port, targetPort: port, appProtocol: "tcp" }],
        },
      },
      { ...child, dependsOn: [dragonfly] },
    );

    // Clients in the mesh have a DestinationRule of their own, which takes precedence.
    for (const service of args.inMesh === false ? [] : [name, readerName]) {
      new TcpBoundary(service, { namespace, host: hostOf(service), connectionsPerProxy: maxConnections }, child);
    }

    // In addition to the operator's own policy, which admits the operator and the replicas.
    new kubernetes.networking.v1.NetworkPolicy(
      `${name}-clients`,
      {
        metadata: { ...metadata, name: `${name}-clients` },
        spec: {
          podSelector: { matchLabels: pods },
          policyTypes: ["Ingress"],
          ingress: derived([args.clients, args.unlistedClients], ([clients, unlisted]) => {
            const listed = listedClients(clients, unlisted);
            const from = clientPeers(args.clientsNamespace, listed, args.clientNamespaces);
            // An empty `from` would admit everybody.
            return from.length === 0 ? [] : [{ from, ports: [{ port, protocol: "TCP" }] }];
          }),
        },
      },
      { ...child, ...disposable },
    );

    new CertificateReload(name, { namespace, pods, serviceAccountName: account.metadata.name }, child);

    if (monitoring !== undefined) {
      new PodMonitor(`${name}-monitor`, { metadata, spec: cacheMonitorSpec(name) }, { ...child, ...disposable });
      new PrometheusRule(
        `${name}-alerts`,
        {
          metadata,
          spec: {
            groups: derived({ settings, namespace, monitoring }, (known) =>
              cacheAlerts({ ...known.settings, name, namespace: known.namespace }, known.monitoring.runbooksUrl),
            ),
          },
        },
        { ...child, ...disposable },
      );
    }

    const endpoint = { port, startsWithTls: true, pods: { namespace, labels: pods } };
    this.server = {
      endpoint: { ...endpoint, host: hostOf(dragonfly.metadata.name) },
      reader: { ...endpoint, host: hostOf(reader.metadata.name) },
      userName,
      isClustered: false,
      authoritySecretName,
      clientImage: dragonflyImage,
    };
    this.dragonfly = dragonfly;
    this.registerOutputs({});
  }
}

/** The operator reports by a phase, not by a condition, that there is a primary. Replicas may follow later. */
const whenReady = { "pulumi.com/waitFor": "jsonpath={.status.phase}=Ready" };

/**
 * Dragonfly reads its password when it starts. Its pods get an annotation only from the second password on: adding one to a
 * running cache restarts it, which empties a single replica.
 */
function restartForPassword(
  name: string,
  { namespace, password }: DragonflyEngineArgs,
  child: pulumi.CustomResourceOptions,
): DragonflySpec["podMetadata"] {
  const version = createVersion(`${name}-server-password`, password, { namespace }, child).metadata.name;
  const first = new kubernetes.core.v1.ConfigMap(
    `${name}-first-password-version`,
    { metadata: { name: `${name}-first-password-version`, namespace }, data: { version } },
    { ...child, ...disposable, ignoreChanges: ["data"] },
  );
  return derived({ version, first: first.data }, (known) =>
    known.version === known.first?.version ? undefined : { annotations: { [credentialsAnnotation]: known.version } },
  );
}

function evictionAnnotations({ evictionPolicy }: CacheSettings): Record<string, string> {
  if (evictionPolicy !== EvictionPolicy.Never) return {};
  return { "omega-policies/refuses-when-full": "what is in it must stay until its own time is over" };
}

interface DragonflyReferences {
  pods: Record<string, string>;
  podMetadata: DragonflySpec["podMetadata"];
  certificateSecretName: string;
  passwordSecretName: pulumi.Input<string>;
  serviceAccountName: pulumi.Input<string>;
}

function dragonflySpec(args: CacheSettings, references: DragonflyReferences): DragonflySpec {
  const { gibibytes, replicas, evictionPolicy, snapshots } = args;
  const { dataMebibytes, threads, cpu, memory, volumeGibibytes } = replicaSize(gibibytes);
  const storageClass =
    snapshots?.storageClassName === undefined ? {} : { storageClassName: snapshots.storageClassName };
  return {
    replicas,
    image: dragonflyImage,
    imagePullPolicy: "IfNotPresent",
    args: [
      `--maxmemory=${dataMebibytes}mb`,
      `--proactor_threads=${threads}`,
      `--cache_mode=${evictionPolicy === EvictionPolicy.LeastUsed}`,
      // Each snapshot replaces the one before. Without a name none is written, not even at the end.
      `--dbfilename=${snapshots === undefined ? "" : "snapshot"}`,
    ],
    resources: {
      requests: { cpu, memory, "ephemeral-storage": "256Mi" },
      limits: { memory, "ephemeral-storage": "1Gi" },
    },
    serviceAccountName: references.serviceAccountName,
    priorityClassName: priorityClassName(Bulkhead.Critical),
    podSecurityContext: dragonflyPodSecurity,
    containerSecurityContext: restricted,
    topologySpreadConstraints: zoneSpread(references.pods),
    authentication: { passwordFromSecret: { name: references.passwordSecretName, key: "password" } },
    podMetadata: references.podMetadata,
    tlsSecretRef: { name: references.certificateSecretName },
    snapshot: snapshots && {
      cron: snapshotSchedule(snapshots.everyMinutes),
      persistentVolumeClaimSpec: {
        ...storageClass,
        accessModes: ["ReadWriteOnce"],
        resources: { requests: { storage: `${snapshots.gibibytes ?? volumeGibibytes}Gi` } },
      },
    },
    pdb: { maxUnavailable: 1 },
    networkPolicyEnabled: true,
    // A drain waits until the next replica has a full copy of the data.
    enableReplicationReadinessGate: true,
  };
}
