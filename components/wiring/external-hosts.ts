import type * as pulumi from "@pulumi/pulumi";
import { ExternalHost, type ExternalHostArgs, externalHostName } from "../mesh/external-host";
import type { Caller } from "../mesh/routing";
import type { ServiceContract } from "../service/contract";

type CallingService = Pick<ServiceContract, "name" | "externalHosts">;

/** Registers the hosts that a namespace's services call with the mesh. */
export function wireExternalHosts(
  prefix: string,
  namespace: pulumi.Input<string>,
  services: readonly CallingService[],
  options: pulumi.ComponentResourceOptions,
): ExternalHost[] {
  return [...externalHosts(services)].map(
    ([name, external]) => new ExternalHost(`${prefix}${name}`, { namespace, ...external }, options),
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
