import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { restricted } from "../service/pod";
import { resourceRequirements } from "../service/size";
import { healthPort } from "./collector-configuration";
import { collectorMetricsPort } from "./scraping";
import { images } from "../shared/images";

/** The distribution for Kubernetes, which has the necessary receivers and exporters, and few others. */
export const defaultCollectorImage = images.collector;

interface CollectorPodArgs {
  name: string;
  image: pulumi.Input<string>;
  serviceAccountName: pulumi.Input<string>;
  /** ConfigMap with the collector's configuration. */
  configMapName: pulumi.Input<string>;
  cpu: string;
  /** Most mebibytes of memory. */
  memoryMebibytes: number;
  /** 0 to read the node's log files, which belong to root. Otherwise 10001, the image's own user. */
  userId: number;
  ports?: types.input.core.v1.ContainerPort[];
  /** Name of the port that accepts connections once the collector works. */
  readyPort: string;
  environment?: types.input.core.v1.EnvVar[];
  volumes?: { name: string; path: string; readOnly: boolean; source: Omit<types.input.core.v1.Volume, "name"> }[];
}

const configurationFolder = "/etc/otelcol";
export const configurationFile = "configuration.yaml";

/** Common parts of the collector's and the log agent's pods. */
export function collectorPodSpec(args: CollectorPodArgs): types.input.core.v1.PodSpec {
  const { name, volumes = [], memoryMebibytes, userId } = args;
  const timing = (failureThreshold: number) => ({ periodSeconds: 5, timeoutSeconds: 2, failureThreshold });
  const health = { httpGet: { path: "/", port: "health" } };
  const mounted = [
    { name: "configuration", path: configurationFolder, readOnly: true, source: configMap(args.configMapName) },
    ...volumes,
  ];
  return {
    serviceAccountName: args.serviceAccountName,
    automountServiceAccountToken: false,
    // Enough time to send all batches.
    terminationGracePeriodSeconds: 60,
    securityContext: { runAsNonRoot: userId !== 0, seccompProfile: { type: "RuntimeDefault" } },
    containers: [
      {
        name,
        image: args.image,
        args: [`--config=${configurationFolder}/${configurationFile}`],
        ports: [
          ...(args.ports ?? []),
          { name: collectorMetricsPort.name, containerPort: collectorMetricsPort.port },
          { name: "health", containerPort: healthPort },
        ],
        env: [
          // With this the garbage collector works harder, before the memory limiter refuses data or the kernel kills the process.
          { name: "GOMEMLIMIT", value: `${Math.floor(memoryMebibytes * 0.8)}MiB` },
          ...(args.environment ?? []),
        ],
        resources: resourceRequirements({ cpu: args.cpu, memory: `${memoryMebibytes}Mi` }),
        securityContext: { runAsUser: userId, runAsGroup: userId, ...restricted },
        startupProbe: { ...health, ...timing(30) },
        readinessProbe: { tcpSocket: { port: args.readyPort }, ...timing(3) },
        livenessProbe: { ...health, ...timing(6) },
        volumeMounts: mounted.map(({ name: volume, path, readOnly }) => ({ name: volume, mountPath: path, readOnly })),
      },
    ],
    volumes: mounted.map(({ name: volume, source }) => ({ name: volume, ...source })),
  };
}

const configMap = (name: pulumi.Input<string>) => ({ configMap: { name } });
