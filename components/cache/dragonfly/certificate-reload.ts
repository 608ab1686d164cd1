import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { ignoringDisruptions } from "../../shared/jobs";
import { restricted, undisturbed } from "../../service/pod";
import { resourceRequirements } from "../../service/size";
import { disposable } from "../../shared/protection";
import { adminPort, dragonflyImage, dragonflyPodSecurity } from "./image";

export interface CertificateReloadArgs {
  namespace: pulumi.Input<string>;
  /** Labels of Dragonfly's pods. */
  pods: Record<string, string>;
  serviceAccountName: pulumi.Input<string>;
}

/**
 * Dragonfly reads its certificate only when it starts, and the operator doesn't restart it after a renewal
 * (dragonfly-operator#151). So a job makes each pod read it again once a day; a renewal comes a month before the old one ends.
 */
export class CertificateReload extends pulumi.ComponentResource {
  constructor(name: string, args: CertificateReloadArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:CertificateReload", name, {}, options);
    const { namespace, pods } = args;
    const child = { parent: this };
    const labels = { "app.kubernetes.io/name": `${name}-certificate-reload` };
    const allPods = new kubernetes.core.v1.Service(
      `${name}-pods`,
      {
        metadata: { name: `${name}-pods`, namespace, annotations: { "pulumi.com/skipAwait": "true" } },
        spec: {
          clusterIP: "None",
          selector: pods,
          ports: [{ name: "tcp-admin", port: adminPort, targetPort: adminPort, appProtocol: "tcp" }],
        },
      },
      child,
    );
    const host = pulumi.interpolate`${allPods.metadata.name}.${namespace}.svc.cluster.local`;
    new kubernetes.batch.v1.CronJob(
      `${name}-certificate-reload`,
      {
        metadata: { name: `${name}-certificate-reload`, namespace, labels },
        spec: {
          schedule: "17 4 * * *",
          concurrencyPolicy: "Forbid",
          startingDeadlineSeconds: 3600,
          jobTemplate: {
            spec: {
              ...ignoringDisruptions,
              backoffLimit: 3,
              activeDeadlineSeconds: 600,
              template: {
                metadata: { labels, annotations: undisturbed },
                spec: {
                  restartPolicy: "Never",
                  serviceAccountName: args.serviceAccountName,
                  automountServiceAccountToken: false,
                  securityContext: dragonflyPodSecurity,
                  containers: [
                    {
                      name: "reload",
                      // The image contains redis-cli.
                      image: dragonflyImage,
                      imagePullPolicy: "IfNotPresent",
                      command: ["/bin/sh", "-ec", reload],
                      env: [{ name: "HOST", value: host }],
                      resources: resourceRequirements({ cpu: "10m", memory: "64Mi" }),
                      securityContext: restricted,
                    },
                  ],
                },
              },
            },
          },
        },
      },
      { ...child, ...disposable },
    );
    this.registerOutputs({});
  }
}

/** redis-cli succeeds even if the server answers with an error, so the script checks for OK. */
const reload = `
addresses=$(getent ahostsv4 "$HOST" | cut -d " " -f 1 | sort -u)
test -n "$addresses"
for address in $addresses; do
  # A NetworkPolicy may admit this pod only after some seconds.
  for _ in 1 2 3 4 5 6 7 8 9 10; do timeout 2 redis-cli -h "$address" -p ${adminPort} PING && break; sleep 3; done
  redis-cli -h "$address" -p ${adminPort} CONFIG SET tls true | grep -x OK
done
`.trim();
