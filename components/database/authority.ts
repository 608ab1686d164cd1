import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { disposable } from "../shared/protection";
import type { EngineArgs } from "./engine";

/** Puts certificates into a ConfigMap in each namespace of clients. Returns its name. */
export function publishAuthorities(
  name: string,
  certificates: pulumi.Input<string>,
  { clientsNamespace, clientNamespaces }: Pick<EngineArgs, "clientsNamespace" | "clientNamespaces">,
  options: pulumi.CustomResourceOptions,
): string {
  const own = `${name}-authorities`;
  for (const namespace of new Set([clientsNamespace, ...Object.values(clientNamespaces)])) {
    const resource = namespace === clientsNamespace ? own : `${own}-${String(namespace)}`;
    const data = { "ca.crt": certificates };
    new kubernetes.core.v1.ConfigMap(
      resource,
      { metadata: { name: own, namespace }, data },
      { ...options, ...disposable },
    );
  }
  return own;
}
