import type * as pulumi from "@pulumi/pulumi";
import { ExternalHost, type ExternalHostArgs, externalHostName } from "../mesh/external-host";
import type { Caller } from "../mesh/routing";
import { isPending } from "../shared/inputs";
import type { Calls } from "./calls";
import type { WorkloadContract } from "./model";
import { inCluster } from "./placement";
import type { Site } from "./site";

type CallingService = Pick<WorkloadContract, "name" | "externalHosts"> & Pick<Caller, "containerConcurrency">;

/** Registers each host with the mesh, once in every namespace whose workloads call it, because others don't see it. */
export function buildExternalHosts(
  { placement, namespaces, calls }: Site & { calls: Calls },
  dependsOn: pulumi.Resource[],
): ExternalHost[] {
  const options = inCluster(placement, placement.of("namespace"), dependsOn);
  return namespaces.homes.flatMap(({ namespace: { namespaceName: namespace }, workloads, prefix }) =>
    [
      ...externalHosts(
        workloads.map(({ contract }) => ({ ...contract, containerConcurrency: calls.concurrencyOf(contract) })),
      ),
    ].map(([name, external]) => new ExternalHost(`${prefix}${name}`, { namespace, ...external }, options)),
  );
}

type CalledHost = Omit<ExternalHostArgs, "namespace" | "callers"> & { callers: Caller[] };

type Address = Pick<ExternalHostArgs, "host" | "protocol" | "port">;

/** Two Outputs count as one value if they are the same object. */
const isSame = (one: Address, other: Address): boolean =>
  one.host === other.host && (nameOf(one) ?? one.port) === (nameOf(other) ?? other.port);

/** Undefined if a part of the address is an Output. */
const nameOf = ({ host, protocol, port }: Address): string | undefined =>
  isPending(host) || isPending(port) ? undefined : externalHostName({ host, protocol, port });

/** Each external host, once for every way to call it, with all services that do. One that is an Output is named after its first caller. */
function externalHosts(services: readonly CallingService[]): Map<string, CalledHost> {
  const hosts = new Map<string, CalledHost>();
  for (const { name: service, externalHosts: all = [], containerConcurrency } of services) {
    for (const [index, { host, protocol, port }] of all.entries()) {
      const external = { host, ...(protocol && { protocol }), ...(port && { port }) };
      const name =
        nameOf(external) ?? [...hosts].find(([, known]) => isSame(known, external))?.[0] ?? `${service}-host-${index}`;
      const { callers } = hosts.get(name) ?? { callers: [] };
      if (callers.some((caller) => caller.service === service)) continue;
      const calls = all.filter((other) => isSame(other, external)).map(({ host: _host, port: _port, ...call }) => call);
      hosts.set(name, { ...external, callers: [...callers, { service, calls, containerConcurrency }] });
    }
  }
  return hosts;
}
