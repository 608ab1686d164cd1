import type { types } from "@pulumi/kubernetes";
import { restricted } from "../../service/pod";
import { resourceRequirements } from "../../service/size";
import { images } from "../../shared/images";
import { sourceText } from "../../shared/script-files";

const port = "9911";

/** For the container that uses the relay. EKS doesn't replace this variable if a container has it. */
export const relayVariable = { name: "AWS_CONTAINER_CREDENTIALS_FULL_URI", value: `http://127.0.0.1:${port}/` };

/**
 * A sidecar that gives the pod's IAM role to the exporter. The exporter's AWS SDK is older than Pod Identity: it takes credentials
 * only from loopback, and reads no token file. See https://github.com/danielqsj/kafka_exporter/issues/494
 */
export function relayContainer(): types.input.core.v1.Container {
  // The kubelet's own probes don't reach loopback.
  const listens = { exec: { command: ["nc", "-z", "127.0.0.1", port] }, timeoutSeconds: 2 };
  return {
    name: "credentials-relay",
    image: images.node,
    restartPolicy: "Always",
    command: ["node", "--input-type=module", "--eval", sourceText("events/msk/credentials-relay.mjs")],
    env: [{ name: "PORT", value: port }],
    resources: resourceRequirements({ cpu: "10m", memory: "128Mi" }),
    securityContext: restricted,
    startupProbe: { ...listens, periodSeconds: 2, failureThreshold: 60 },
    readinessProbe: { ...listens, periodSeconds: 10, failureThreshold: 3 },
    livenessProbe: { ...listens, periodSeconds: 10, failureThreshold: 6 },
  };
}
