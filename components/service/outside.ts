import type { StoreConnection } from "../shared/store-connection";
import { externalConnection, type HostAndPort } from "../mesh/external-host";
import type { AgenticServiceArgs } from "./agentic-service-args";

/** Hosts outside the mesh, each once: those that are called with HTTP, and those to which proxies only see connections. */
export function splitExternalHosts<Call extends HostAndPort>(
  externalHosts: readonly Call[],
): { called: Call[]; connections: StoreConnection[] } {
  // A host can be declared in several classes, but connections have no class.
  const connections = new Map(
    externalHosts.flatMap((external) => {
      const connection = externalConnection(external);
      return connection === undefined ? [] : [[connection.name, connection] as const];
    }),
  );
  return {
    called: externalHosts.filter((external) => externalConnection(external) === undefined),
    connections: [...connections.values()],
  };
}

/** Adds the hosts outside to which proxies only see connections to a service's stores. */
export function withConnections(args: AgenticServiceArgs): AgenticServiceArgs {
  const { contract, stores = [] } = args;
  const { called, connections } = splitExternalHosts(contract.externalHosts ?? []);
  if (connections.length === 0) return args;
  return { ...args, contract: { ...contract, externalHosts: called }, stores: [...stores, ...connections] };
}
