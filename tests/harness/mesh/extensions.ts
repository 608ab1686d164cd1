/** Tests run stock Envoy, which has more extensions than Istio's proxy. This finds those that would only work in tests. */

import istioProxy from "./istio-proxy-extensions.json";

/** Parts of Envoy's core, which no build's list names. istiod itself configures them for every proxy. */
const coreExtensions = ["envoy.extensions.upstreams.http.v3.HttpProtocolOptions", "envoy.request_id.uuid"];

/** The build's `envoy.clusters.dns` and its like register as `envoy.cluster.dns`. */
const clusterAliases = istioProxy.names.map((name) => name.replace("envoy.clusters.", "envoy.cluster."));

const availableExtensions = new Set([...istioProxy.names, ...clusterAliases, ...coreExtensions]);

interface Extension {
  name: string;
  /** Types of its configuration. */
  type_urls?: string[];
}

interface ConfigDump {
  configs: { bootstrap?: { node: { extensions: Extension[] } } }[];
}

/**
 * Returns the names of the extensions that a proxy's configuration uses, and that Istio's proxy lacks. Envoy finds an extension by the
 * type of its configuration, whatever its name is there.
 *
 * @param configDump the response of the proxy's `/config_dump`, which also lists its own extensions with their types
 */
export function findMissingExtensions(configDump: string): string[] {
  const { configs }: ConfigDump = JSON.parse(configDump);
  const extensions = configs.flatMap(({ bootstrap }) => bootstrap?.node.extensions ?? []);
  if (extensions.length === 0) throw new Error("The proxy lists no extensions.");
  const usedTypes = new Set(configDump.match(/(?<="type\.googleapis\.com\/)[\w.]+/g));
  const missingNames = [...usedTypes].flatMap((type) => {
    const names = extensions.filter(({ type_urls }) => type_urls?.includes(type)).map(({ name }) => name);
    // One module may register a type under several names, e.g. as a downstream and an upstream filter.
    return names.some((name) => availableExtensions.has(name)) ? [] : names;
  });
  return [...new Set(missingNames)];
}
