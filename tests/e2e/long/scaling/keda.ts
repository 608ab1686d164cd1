/** KEDA's operator and its metrics adapter, in the network of a cluster's first node. */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { startInside } from "../../../../cli/rehearsal/cluster/nodes/inside";
import { nodeAddress } from "../../../../cli/rehearsal/cluster/nodes/network";
import { CertificateAuthority } from "../../../../cli/rehearsal/shared/certificates";
import { provideTools } from "../../../harness/tools";

const operatorAddress = "127.0.0.1:9666";
const adapterPort = 16_443;
const service = { name: "keda-adapter", namespace: "keda" };

/**
 * @param cluster its folder
 * @returns the objects by which the API server finds the adapter
 */
export async function startKeda(cluster: string): Promise<object[]> {
  const tools = await provideTools(["keda-operator", "keda-adapter"]);
  const folder = join(cluster, "keda");
  mkdirSync(folder);
  const authority = new CertificateAuthority(folder);
  const { certificate, key } = authority.issue(`IP:127.0.0.1,DNS:${service.name}.${service.namespace}.svc`);
  writeFileSync(join(folder, "tls.crt"), certificate);
  writeFileSync(join(folder, "tls.key"), key, { mode: 0o600 });
  const variables = { WATCH_NAMESPACE: "", KEDA_CLUSTER_OBJECT_NAMESPACE: service.namespace };
  const operator = [
    tools["keda-operator"],
    `--cert-dir=${folder}`,
    "--enable-prometheus-metrics=false",
    "--health-probe-bind-address=0",
    `--metrics-service-bind-address=${operatorAddress}`,
  ];
  const adapter = [
    tools["keda-adapter"],
    `--cert-dir=${folder}`,
    `--tls-cert-file=${folder}/tls.crt`,
    `--tls-private-key-file=${folder}/tls.key`,
    `--bind-address=${nodeAddress(0)}`,
    `--secure-port=${adapterPort}`,
    "--port=0",
    `--metrics-service-address=${operatorAddress}`,
    ...["lister", "authentication", "authorization"].map((use) => `--${use}-kubeconfig=inside.kubeconfig`),
  ];
  await startInside(cluster, { name: "keda-operator", program: operator, variables });
  await startInside(cluster, { name: "keda-adapter", program: adapter, variables });
  return adapterObjects(authority.certificate);
}

function adapterObjects(authority: string): object[] {
  const group = "external.metrics.k8s.io";
  const version = "v1beta1";
  return [
    { apiVersion: "v1", kind: "Service", metadata: service, spec: { ports: [{ name: "https", port: 443 }] } },
    {
      apiVersion: "discovery.k8s.io/v1",
      kind: "EndpointSlice",
      metadata: { ...service, labels: { "kubernetes.io/service-name": service.name } },
      addressType: "IPv4",
      ports: [{ name: "https", port: adapterPort }],
      endpoints: [{ addresses: [nodeAddress(0)], conditions: { ready: true } }],
    },
    {
      apiVersion: "apiregistration.k8s.io/v1",
      kind: "APIService",
      metadata: { name: `${version}.${group}` },
      spec: { group, version, service, caBundle: btoa(authority), groupPriorityMinimum: 100, versionPriority: 100 },
    },
  ];
}
