import type { KubernetesApi } from "../api/client";

const services = "/api/v1/namespaces/kube-system/services";
const probe = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "kwok-probe" },
  spec: { type: "LoadBalancer", allocateLoadBalancerNodePorts: false, ports: [{ port: 80 }] },
};

interface Service {
  status: { loadBalancer: { ingress?: unknown[] } };
}

/** Whether KWOK has given an address to a Service that this creates. Call it until it has: then the Service is deleted. */
export async function isKwokWorking(api: KubernetesApi): Promise<boolean> {
  const path = `${services}/${probe.metadata.name}`;
  const service = await api.find<Service>(path);
  if (service === undefined) await api.createIfMissing(services, probe);
  if (service?.status.loadBalancer.ingress === undefined) return false;
  await api.delete(path);
  return true;
}
