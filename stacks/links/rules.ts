import * as pulumi from "@pulumi/pulumi";
import { z } from "zod";
import { ExternalProtocol, type StoreConnection } from "../../components";
import { externalHostProblems } from "../../components/mesh/external-host";
import { placed } from "../../components/shared/arguments";
import { isPending } from "../../components/shared/inputs";
import { isFields } from "../../components/shared/patch";
import { suggestion } from "../../components/shared/suggestion";
import { type ConfigurationError, errorList } from "../configuration/configuration-error";
import type { PlatformConfig } from "../configuration/platform-config";
import { ClusterSource, type Workload } from "../schema";
import { dnsLabel } from "../schema/common";
import { variable } from "../schema/service";
import { placedOnce } from "../tenancy/tier-pools";
import type { Link, LinkHost, Links } from "./link";

export const programError = (errors: readonly ConfigurationError[]): pulumi.RunError =>
  errorList("The call of platform()", errors);

/**
 * Checks what the program gives. Types don't do that for JavaScript, or in a plan.
 *
 * @throws pulumi.RunError with every error
 */
export function readLinks(links: Links): Links {
  const errors = isFields(links)
    ? Object.entries(links).flatMap(([name, link]) => placed(`links.${name}`, linkProblems(name, link)))
    : [{ path: "links", reason: "must be an object, or a function that returns one and isn't async. No links: {}" }];
  if (errors.length > 0) throw programError(errors);
  return links;
}

const linkKeys = ["variables", "secrets", "awsStatements", "hosts"];
const hostKeys = ["host", "port", "protocol", "cidrBlock"];

function linkProblems(name: string, link: Link): ConfigurationError[] {
  const shape = shapeProblems(link, linkKeys);
  if (shape.length > 0) return shape;
  const { variables = {}, secrets = {}, awsStatements = [], hosts = [] } = link;
  return [
    ...(dnsLabel.safeParse(name).error?.issues ?? []).map(({ message }) => ({
      path: "",
      reason: `its name ${message}`,
    })),
    ...placed("variables", variableProblems(variables)),
    ...placed("secrets", variableProblems(secrets)),
    ...listProblems("hosts", hosts, hostProblems),
    ...listProblems("awsStatements", awsStatements, (statement) => {
      const problems = shapeProblems(statement, ["actions", "resources", "condition"]);
      if (problems.length > 0) return problems;
      return (["actions", "resources"] as const)
        .filter((key) => !Array.isArray(statement[key]) && !isPending(statement[key]))
        .map((path) => ({ path, reason: "must be a list" }));
    }),
  ];
}

function shapeProblems(value: unknown, keys: readonly string[]): ConfigurationError[] {
  const all = keys.join(", ");
  if (!isFields(value) || pulumi.Resource.isInstance(value))
    return [{ path: "", reason: `must be an object with ${all}` }];
  return Object.keys(value)
    .filter((key) => !keys.includes(key))
    .map((path) => ({ path, reason: `is not known here: use ${suggestion(path, keys) ?? `one of ${all}`}` }));
}

function listProblems<Item>(
  path: string,
  list: Item[],
  check: (item: Item) => ConfigurationError[],
): ConfigurationError[] {
  if (!Array.isArray(list)) return [{ path, reason: "must be a list. Only the values in its entries can be Outputs" }];
  return list.flatMap((item, index) => placed(`${path}[${index}]`, check(item)));
}

const textProblems = (path: string, value: unknown): ConfigurationError[] =>
  typeof value === "string" || isPending(value) ? [] : [{ path, reason: "must be a string, or an Output of one" }];

function variableProblems(values: unknown): ConfigurationError[] {
  if (!isFields(values)) return [{ path: "", reason: "must be an object. Only its values can be Outputs" }];
  return Object.entries(values).flatMap(([path, value]) => [
    ...(variable.safeParse(path).error?.issues ?? []).map(({ message }) => ({ path, reason: message })),
    ...textProblems(path, value),
  ]);
}

function hostProblems(given: LinkHost): ConfigurationError[] {
  const shape = shapeProblems(given, hostKeys);
  if (shape.length > 0) return shape;
  const { host, port, protocol = "tls", cidrBlock } = given;
  if (!z.cidrv4().optional().safeParse(cidrBlock).success) {
    return [{ path: "cidrBlock", reason: "must be an IPv4 block such as 10.0.0.0/16" }];
  }
  if (!["tls", "tcp"].includes(protocol)) return [{ path: "protocol", reason: "must be tls or tcp" }];
  const problems = externalHostProblems({
    host: typeof host === "string" ? host : "",
    port,
    protocol: protocol === "tls" ? ExternalProtocol.Tls : ExternalProtocol.Tcp,
  });
  return [...textProblems("host", host), ...problems.filter(({ path }) => path !== "host" || typeof host === "string")];
}

/** Links that the stack file names, but that the program doesn't give, or that a service can't have. */
export function linkUseErrors(
  links: Links,
  config: PlatformConfig,
  connectionsOf: (service: Workload) => StoreConnection[],
): ConfigurationError[] {
  const errors = config.services.flatMap((service, index) => {
    // A pool has the links of its service.
    if (service.pool !== undefined || service.links === undefined) return [];
    const owners = ownersIn(service, connectionsOf(service));
    return service.links.flatMap((name, position, all) => {
      const link = Object.hasOwn(links, name) ? links[name] : undefined;
      const reasons =
        link === undefined
          ? [unknownLink(name, links, config)]
          : all.indexOf(name) < position
            ? [`"${name}" is in the list twice`]
            : [...variableConflicts(name, link, owners), ...useReasons(name, link, service, config)];
      return reasons.map((reason) => ({ path: `services[${index}].links[${position}]`, reason }));
    });
  });
  return placedOnce(config.services, errors);
}

function unknownLink(name: string, links: Links, { services }: PlatformConfig): string {
  const near = suggestion(name, Object.keys(links));
  const advice = services.some((service) => service.name === name)
    ? "a service that it calls belongs in dependencies"
    : near === undefined
      ? "add it in index.ts, as in platform(__dirname, { links })"
      : `did you mean ${near}?`;
  return `"${name}" is no link of the program: ${advice}`;
}

/** Who sets each variable, and its value unless that is in a Secret of others. */
type Owners = Map<string, { owner: string; value?: unknown }>;

function ownersIn({ secrets = [] }: Workload, stores: readonly StoreConnection[]): Owners {
  const owners: Owners = new Map(secrets.map((each) => [each.variable, { owner: "its secrets" }]));
  for (const store of stores) {
    const owner = `its ${store.name}`;
    for (const [name, value] of Object.entries(store.environment)) owners.set(name, { owner, value });
    for (const each of store.secrets) owners.set(each.variable, { owner });
  }
  return owners;
}

/** The same text or Output twice is no conflict, e.g. `AWS_REGION`. The link's variables are added to the owners. */
function variableConflicts(name: string, { variables = {}, secrets = {} }: Link, owners: Owners): string[] {
  return [...Object.entries(variables), ...Object.entries(secrets)].flatMap(([each, value]) => {
    const first = owners.get(each);
    if (first === undefined) owners.set(each, { owner: `the link "${name}"`, value });
    if (first === undefined || first.value === value) return [];
    return [`"${name}" sets ${each}, which is also set by ${first.owner}: rename one of them`];
  });
}

function useReasons(name: string, link: Link, { externalHosts }: Workload, { cluster }: PlatformConfig): string[] {
  const { awsStatements = [], hosts = [] } = link;
  const called = externalHosts.filter(
    ({ host, protocol = ExternalProtocol.Http }) =>
      protocol === ExternalProtocol.Http && hosts.some((each) => each.host === host),
  );
  return [
    ...(awsStatements.length > 0 && cluster.source !== ClusterSource.Eks
      ? [`"${name}" has awsStatements, which need cluster.source eks: on another cluster, pass credentials as secrets`]
      : []),
    ...hosts.flatMap(({ host }) =>
      typeof host === "string" && /(^|[.-])undefined[.-].+\./.test(host)
        ? [
            `"${name}" has the host ${host}, in which a value is missing: awsRegion needs aws in the stack's entry of omega:regions`,
          ]
        : [],
    ),
    ...called.map(
      ({ host }) => `"${name}" has the host ${host}, which externalHosts has with protocol http: remove it there`,
    ),
  ];
}
