import * as pulumi from "@pulumi/pulumi";
import { ExternalProtocol, ExternalStore, type StoreConnection, type StoreEndpoint } from "../../components";
import type { RegionNamespaces } from "../../components/builder/namespaces";
import type { RegionStores } from "../../components/builder/stores";
import type { WorkloadExtensions } from "../../components/builder/workloads";
import { maxProxyConnections } from "../../components/mesh/bulkheads";
import { externalHostProblems } from "../../components/mesh/external-host";
import { stackFileError } from "../configuration/configuration-error";
import { hasMesh } from "../configuration/operator-needs";
import type { PlatformConfig } from "../configuration/platform-config";
import type { Workload } from "../schema";
import type { Link, LinkContext, LinkHost, Links, PlatformArgs } from "./link";
import { linkUseErrors, programError, readLinks } from "./rules";

interface Place {
  context: LinkContext;
  namespaces: RegionNamespaces;
  /** For objects in the namespaces. */
  options: pulumi.ComponentResourceOptions;
}

/**
 * Gets the program's links, and registers their hosts with the mesh.
 *
 * @throws pulumi.RunError with all errors of the links, or of their use in the stack file
 */
export function buildLinks(
  stores: Pick<RegionStores, "connectionsOf">,
  { links: given = {} }: PlatformArgs,
  config: PlatformConfig,
  { context, namespaces, options }: Place,
): Required<Omit<WorkloadExtensions, "dependsOn">> {
  const links = readLinks(typeof given === "function" ? given(context) : given);
  const errors = linkUseErrors(links, config, ({ name }) => stores.connectionsOf(name));
  if (errors.length > 0) throw stackFileError(config.stack, errors);
  const byName = new Map(config.services.map((service) => [service.name, service]));
  const named = (...names: string[]): Workload[] => names.flatMap((name) => byName.get(name) ?? []);
  const entries = new Map<string, pulumi.Resource[]>();
  for (const { namespace: home, workloads, prefix } of hasMesh(config) ? namespaces.homes : []) {
    const names = workloads.map(({ name }) => name);
    const made = hostsOf(named(...names), links).map(({ link, index, host }) => {
      const args = { namespace: home.namespaceName, endpoint: endpointOf(link, host) };
      return new ExternalStore(`${prefix}link-${link}-${index}`, args, options);
    });
    for (const name of names) entries.set(name, made);
  }
  return {
    connectionsOf: (workload) => {
      const hosts = hostsOf(named(workload), links);
      const ofStores = stores.connectionsOf(workload);
      const ofLinks: StoreConnection[] = [];
      for (const [name, link] of usedBy(named(workload), links)) {
        const isNew = ([variable]: [string, unknown]) =>
          [...ofStores, ...ofLinks].every(({ environment }) => !Object.hasOwn(environment, variable));
        const variables = Object.fromEntries(Object.entries(link.variables ?? {}).filter(isNew));
        const own = hosts.flatMap((each) => (each.link === name ? [each.host] : []));
        ofLinks.push(connectionOf(name, { ...link, variables, hosts: own }));
      }
      return ofLinks;
    },
    requiredBy: (workload) => (hostsOf(named(workload), links).length === 0 ? [] : (entries.get(workload) ?? [])),
    secretsOf: (workload) =>
      Object.fromEntries(usedBy(named(workload), links).flatMap(([, { secrets = {} }]) => Object.entries(secrets))),
  };
}

const usedBy = (services: readonly Workload[], links: Links): [string, Link][] =>
  Object.entries(links).filter(([name]) => services.some((service) => service.links?.includes(name) === true));

/** Each host and port of these services' links once, e.g. that of two queues, and none that their `externalHosts` have. */
function hostsOf(services: readonly Workload[], links: Links): { link: string; index: number; host: LinkHost }[] {
  const known: Pick<LinkHost, "host" | "port">[] = services
    .flatMap(({ externalHosts }) => externalHosts)
    .filter(({ protocol = ExternalProtocol.Http }) => protocol !== ExternalProtocol.Http);
  return usedBy(services, links).flatMap(([link, { hosts = [] }]) =>
    hosts.flatMap((host, index) => {
      if (known.some((other) => other.host === host.host && portOf(other) === portOf(host))) return [];
      known.push(host);
      return [{ link, index, host }];
    }),
  );
}

const portOf = ({ port = 443 }: Pick<LinkHost, "port">): number => port;

function endpointOf(link: string, given: LinkHost): StoreEndpoint {
  const host = pulumi.output(given.host).apply((known) => {
    const problems = externalHostProblems({ host: known });
    if (problems.length === 0) return known;
    throw programError([
      { path: `links.${link}.hosts`, reason: "has an Output that is no host name: leave out protocol, port and path" },
    ]);
  });
  return { host, port: portOf(given), startsWithTls: given.protocol !== "tcp", cidrBlock: given.cidrBlock };
}

function connectionOf(name: string, { variables = {}, awsStatements, hosts = [] }: Link): StoreConnection {
  const environment = Object.entries(variables).map(([variable, value]) => [
    variable,
    literal(`links.${name}.variables.${variable}`, value),
  ]);
  return {
    name: `link-${name}`,
    endpoints: hosts.map((host) => endpointOf(name, host)),
    connectionsPerReplica: maxProxyConnections,
    environment: Object.fromEntries(environment),
    secrets: [],
    awsStatements,
  };
}

/** The value for a container's `env`, where everybody who may read pods sees it, and where Kubernetes replaces `$(NAME)` and `$$`. */
function literal(path: string, given: pulumi.Input<string>): pulumi.Output<string> {
  const value = pulumi.output(given);
  return pulumi.all([value, pulumi.isSecret(value)]).apply(([text, isSecret]: [unknown, boolean]) => {
    if (isSecret) throw programError([{ path, reason: "is a secret: move it to the link's secrets" }]);
    if (typeof text !== "string") throw programError([{ path, reason: "must be an Output of a string" }]);
    return text.replace(/\$(?=[$(])/g, "$$$$");
  });
}
