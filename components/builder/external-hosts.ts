import type * as pulumi from "@pulumi/pulumi";
import { ExternalHost, type ExternalHostArgs, externalHostName } from "../mesh/external-host";
import type { Caller } from "../mesh/routing";
import type { ServiceContract } from "../service/contract";
import { inCluster } from "./placement";
import type { Site } from "./site";

type CallingService = Pick<ServiceContract, "name" | "externalHosts">;

/** Registers each host with the mesh, once in every namespace whose workloads call it, because others don't see it. */
export function buildExternalHosts({ placement, namespaces }: Site, dependsOn: pulumi.Resource[]): ExternalHost[] {
  const options = inCluster(placement, placement.of("namespace"), dependsOn);
  return namespaces.homes.flatMap(({ namespace: { namespaceName: namespace }, workloads, prefix }) =>
    [...externalHosts(workloads.map(({ contract }) => contract))].map(
      ([name, external]) => new ExternalHost(`${prefix}${name}`, { namespace, ...external }, options),
    ),
  );
}

type CalledHost = Omit<ExternalHostArgs, "namespace" | "callers"> & { callers: Caller[] };

/** Each external host, once for every way to call it, with all services that do. */
function externalHosts(services: readonly CallingService[]): Map<string, CalledHost> {
  const hosts = new Map<string, CalledHost>();
  for (const { name: service, externalHosts: all = [] } of services) {
    for (const { host, protocol, port } of all) {
      const external = { host, ...(protocol && { protocol }), ...(port && { port }) };
      const name = externalHostName(external);
      const { callers } = hosts.get(name) ?? { callers: [] };
      if (callers.some((caller) => caller.service === service)) continue;
      const calls = all.filter((other) => externalHostName(other) === name);
      hosts.set(name, { ...external, callers: [...callers, { service, calls }] });
    }
  }
  return hosts;
}
