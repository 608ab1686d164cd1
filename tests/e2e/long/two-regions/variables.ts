import { join } from "node:path";
import type { GlobalDatabase } from "./aurora";
import type { Pod } from "./planned";
import { password, type Site } from "./site";

/** Where a region's services find things. All are ports of loopback. */
export interface Addresses {
  services: ReadonlyMap<string, number>;
  broker: number;
  cache: number;
  databases: readonly GlobalDatabase[];
}

interface Settings {
  calls: { service: string; urls: string[] }[];
}

/** A pod's planned variables, with other addresses and credentials. Without a collector, it sends no spans. */
export function variablesOf(site: Site, pod: Pod, folder: string, addresses: Addresses): Record<string, string> {
  const authority = join(site.certificates, "ca.crt");
  const files = Object.entries(pod.files).map(
    ([path, text]) => [path, site.place.file(join(folder, path), text)] as const,
  );
  const mounted = new Map(files);
  const planned = Object.entries(pod.variables).map(([name, value]) => [name, mounted.get(value) ?? value]);
  const has = (name: string) => name in pod.variables;
  return {
    ...Object.fromEntries(planned),
    HOST: "127.0.0.1",
    NODE_EXTRA_CA_CERTS: authority,
    OMEGA_SERVICE: serviceOf(pod, addresses.services),
    ...(has("DATABASE_DIALECT") && {
      ...databaseOf(pod, addresses.databases),
      DATABASE_CA_FILE: authority,
      DATABASE_PASSWORD: password,
    }),
    ...(has("KAFKA_BOOTSTRAP_SERVERS") && {
      KAFKA_BOOTSTRAP_SERVERS: `127.0.0.1:${addresses.broker}`,
      KAFKA_SASL_MECHANISM: "SCRAM-SHA-512",
      KAFKA_PASSWORD: password,
    }),
    ...(has("CACHE_HOST") && {
      CACHE_HOST: "127.0.0.1",
      CACHE_PORT: String(addresses.cache),
      CACHE_PASSWORD: password,
    }),
  };
}

function serviceOf({ name, variables }: Pod, ports: Addresses["services"]): string {
  const settings = JSON.parse(String(variables.OMEGA_SERVICE)) as Settings;
  const calls = settings.calls.flatMap((call) => {
    const port = ports.get(call.service);
    return port === undefined ? [] : [{ ...call, urls: [`http://127.0.0.1:${port}`] }];
  });
  const absent = { healthPort: undefined, telemetryUrl: undefined, flagsUrl: undefined };
  return JSON.stringify({ ...settings, ...absent, port: ports.get(name), calls });
}

function databaseOf({ variables }: Pod, databases: readonly GlobalDatabase[]): Record<string, string> {
  const { DATABASE_WRITER_HOST: writer = "", DATABASE_READER_HOST: reader = "", DATABASE_CONSISTENCY } = variables;
  return {
    DATABASE_WRITER_HOST: "127.0.0.1",
    DATABASE_WRITER_PORT: String(portOf(writer, databases, true)),
    DATABASE_READER_HOST: "127.0.0.1",
    DATABASE_READER_PORT: String(portOf(reader, databases, DATABASE_CONSISTENCY !== "eventual")),
  };
}

/**
 * @param host an endpoint that a plan has made up
 * @param isForwarded whether a secondary cluster's own endpoint would ask the writer. In place of Aurora's write forwarding, each
 *   such statement crosses the link
 */
function portOf(host: string, databases: readonly GlobalDatabase[], isForwarded: boolean): number {
  const [name, label = ""] = host.split(".");
  const kind = label.replace(/-\w{12}$/, "");
  for (const { clusters, primary } of databases) {
    for (const { identifier, proxy, reader } of clusters) {
      if (name === identifier && kind === "proxy") return proxy.port;
      if (name === `${identifier}-readers` && kind === "endpoint") return reader.port;
      if (name === identifier && kind === "cluster-ro") return isForwarded ? primary.link.port : reader.port;
    }
  }
  throw new Error(`The bed has nothing in place of ${host}.`);
}
