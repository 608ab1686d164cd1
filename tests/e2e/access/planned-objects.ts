/** What the bed reads from a plan's objects. */

import { type MeshObject, readByIstiod } from "../../harness/mesh/adapt";
import { gatewayNamespace } from "../data-plane/gateway-fixture";

/** The proxy's own settings, which the injector would give it. */
export type ProxyConfig = Record<string, unknown>;

export interface PlannedGateway {
  name: string;
  labels: Record<string, string>;
  proxyConfig: ProxyConfig;
  /** Of its certificates. */
  secretNames: string[];
}

interface GatewaySpec {
  listeners: { tls?: { certificateRefs: { name: string }[] } }[];
}

interface DeploymentSpec {
  template: { metadata: Record<"labels" | "annotations", Record<string, string>> };
}

export function gatewayAmong(objects: MeshObject[]): PlannedGateway {
  const gateway = objects.find(({ kind }) => kind === "Gateway");
  if (gateway === undefined) throw new Error("The plan has no gateway");
  const { name } = gateway.metadata;
  const deployment = objects.find(({ kind, metadata }) => kind === "Deployment" && metadata.name === name);
  const { labels, annotations } = (deployment?.spec as DeploymentSpec).template.metadata;
  const proxyConfig: ProxyConfig = JSON.parse(annotations["proxy.istio.io/config"] ?? "{}");
  const references = (gateway.spec as GatewaySpec).listeners.flatMap(({ tls }) => tls?.certificateRefs ?? []);
  const secretNames = new Set(references.map((reference) => reference.name));
  return { name, labels, proxyConfig, secretNames: [...secretNames] };
}

/** One for each service, with its name and namespace. */
export function sidecarsAmong(objects: MeshObject[]): MeshObject[] {
  const sidecars = objects.filter(
    ({ kind, metadata }) => kind === "Sidecar" && metadata.namespace !== gatewayNamespace,
  );
  return sidecars.filter(({ spec }) => "workloadSelector" in (spec as object));
}

/** The gateway's and the services'. */
export function namespacesAmong(objects: MeshObject[]): string[] {
  return [gatewayNamespace, ...sidecarsAmong(objects).map(({ metadata }) => metadata.namespace)];
}

/** Those that are applied as they are. The bed has its own in place of the Services and Sidecars that need pods. */
export function appliedAmong(objects: MeshObject[], hasSidecars: boolean): MeshObject[] {
  const namespaces = namespacesAmong(objects);
  return readByIstiod(objects).filter(({ kind, metadata }) => {
    if (metadata.namespace === gatewayNamespace) return kind !== "Service" || metadata.name !== "rate-limiter";
    if (!namespaces.includes(metadata.namespace)) return false;
    return hasSidecars ? kind !== "Service" && kind !== "Sidecar" : kind === "HTTPRoute";
  });
}

/** Stands for an Istio before 1.31, which ignores that field. */
export const withoutConnectionSettings = ({ connectionSettings, ...others }: ProxyConfig): ProxyConfig => others;
