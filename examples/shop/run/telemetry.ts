import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { CertificateAuthority } from "../../../cli/rehearsal/shared/certificates";
import { nodeAddress } from "../../../cli/rehearsal/cluster/nodes/network";

/** Where the stack's collector sends traces and logs, as examples/shop/small.yaml says. */
const [name, namespace] = ["telemetry", "default"];
export const telemetryHost = `${name}.${namespace}.svc.cluster.local`;
export const telemetryPort = 4317;

/** Authority of that host's certificate. @param project the shop's folder */
export function telemetryAuthority(project: string): CertificateAuthority {
  const folder = join(project, "telemetry");
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return new CertificateAuthority(folder, 365);
}

const ports = [{ name: "otlp", port: telemetryPort }];

/** They give the host the address of the cluster's first node. */
export const telemetryObjects = [
  { apiVersion: "v1", kind: "Service", metadata: { name, namespace }, spec: { ports } },
  {
    ...{ apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", addressType: "IPv4", ports },
    metadata: { name, namespace, labels: { "kubernetes.io/service-name": name } },
    endpoints: [{ addresses: [nodeAddress(0)] }],
  },
];
