import type { StoreConnection } from "../shared/store-connection";
import { externalConnection, type ExternalHostArgs } from "../mesh/external-host";

/** Hosts outside the mesh, each once: those that are called with HTTP, and those to which proxies only see connections. */
export function splitExternalHosts<Call extends Pick<ExternalHostArgs, "host" | "protocol" | "port">>(
  externalHosts: readonly Call[],
): { called: Call[]; connections: StoreConnection[] } {
  // A host can be declared in several classes, but connections have no class.
  const connections = new Map(
    externalHosts.flatMap((external, index) => {
      const connection = externalConnection(external, `external-${index}`);
      return connection === undefined ? [] : [[connection.name, connection] as const];
    }),
  );
  return {
    called: externalHosts.filter((external) => externalConnection(external) === undefined),
    connections: [...connections.values()],
  };
}
