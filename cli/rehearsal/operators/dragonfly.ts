import { z } from "zod";
import { flagsIn, redisArguments } from "./dragonfly-flags";
import { type ClusterObject, fromOperator, type OperatedCluster, restrictedContainer, storePod } from "./cluster";
import { redisImage } from "../cluster/nodes/engine-images";

const apiVersion = "dragonflydb.io/v1alpha1";
const port = 6379;
const user = 999;
const file = "redis.conf";
const folders = { configuration: "/etc/redis", certificate: "/etc/dragonfly-tls", tmp: "/tmp" };

const dragonflySpec = z.object({
  args: z.array(z.string()),
  authentication: z.object({ passwordFromSecret: z.object({ name: z.string(), key: z.string() }) }),
  tlsSecretRef: z.object({ name: z.string() }),
});

/**
 * In the place of Dragonfly's operator, which is in no registry: starts redis-server in a pod, with the certificate, the password and
 * the settings that a Dragonfly object declares. There is one replica, the primary.
 */
export class DragonflyOperator {
  constructor(
    private readonly cluster: OperatedCluster,
    private readonly log: (line: string) => void,
  ) {}

  async reconcile(): Promise<void> {
    for (const dragonfly of await this.cluster.list(apiVersion, "Dragonfly")) {
      if (dragonfly.status?.phase !== "Ready") await this.start(dragonfly);
    }
  }

  private async start(dragonfly: ClusterObject): Promise<void> {
    const { cluster } = this;
    const { name, namespace } = dragonfly.metadata;
    const { args, authentication, tlsSecretRef } = dragonflySpec.parse(dragonfly.spec);
    if ((await cluster.secret(namespace, tlsSecretRef.name)) === undefined) return;
    const labels = { app: name, "app.kubernetes.io/name": "dragonfly", role: "master" };
    const selector = { app: name, "app.kubernetes.io/name": "dragonfly" };
    const { name: secretName, key } = authentication.passwordFromSecret;
    const password = (await cluster.secret(namespace, secretName))?.[key];
    if (password === undefined) return;
    const configuration = `${name}-configuration`;
    const settings = configurationOf([
      ...redisArguments(flagsIn(args)),
      ...["--requirepass", password, "--port", "0", "--tls-port", String(port), "--tls-auth-clients", "no"],
      ...["--tls-cert-file", `${folders.certificate}/tls.crt`, "--tls-key-file", `${folders.certificate}/tls.key`],
      ...["--dir", folders.tmp],
    ]);
    await cluster.apply(dragonfly, [
      { apiVersion: "v1", kind: "Secret", metadata: { name: configuration }, stringData: { [file]: settings } },
      {
        apiVersion: "v1",
        kind: "Service",
        metadata: { name, labels: selector },
        spec: { selector: labels, ports: [{ name: "redis", port }] },
      },
      {
        apiVersion: "apps/v1",
        kind: "StatefulSet",
        metadata: { name, labels: selector },
        spec: {
          serviceName: name,
          replicas: 1,
          selector: { matchLabels: selector },
          template: {
            metadata: { labels },
            spec: {
              ...storePod(user),
              containers: [
                {
                  name: "dragonfly",
                  image: redisImage,
                  command: ["/usr/local/bin/redis-server", `${folders.configuration}/${file}`],
                  ports: [{ name: "redis", containerPort: port }],
                  readinessProbe: { tcpSocket: { port }, periodSeconds: 2 },
                  resources: { requests: { cpu: "10m", memory: "64Mi" }, limits: { memory: "1Gi" } },
                  securityContext: restrictedContainer,
                  volumeMounts: Object.entries(folders).map(([volume, mountPath]) => ({ name: volume, mountPath })),
                },
              ],
              volumes: [
                { name: "configuration", secret: { secretName: configuration } },
                { name: "certificate", secret: { secretName: tlsSecretRef.name } },
                { name: "tmp", emptyDir: {} },
              ],
            },
          },
        },
      },
      fromOperator(cluster, name, selector),
    ]);
    if (!(await cluster.areReady(namespace, name))) return;
    await cluster.setStatus(dragonfly, { phase: "Ready" });
    this.log(`Dragonfly ${name}: redis-server is ready`);
  }
}

/** Arguments as lines of a file: a password must not be in a list of processes. */
function configurationOf(given: readonly string[]): string {
  return given.map((word, index) => (index % 2 === 0 ? word.slice(2) : ` ${JSON.stringify(word)}\n`)).join("");
}
