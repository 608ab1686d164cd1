import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { type Claim, claimsOf, isContractOf, ownsAnnotationSetting } from "../resources/contracts";
import { type PodVariable, variablesOf } from "../resources/environment-variables";
import { hasReason, namespaceOf, objectName, replicatedWorkloads } from "../resources/kubernetes";
import { servicesByWorkload } from "../resources/lookup";
import { podOf } from "../resources/pods";
import { append, at, textOf, unknown, type Value } from "../resources/values";

interface DatabaseConfig {
  allowSeparateLogins: boolean;
  ownsAnnotation: string;
}

export const databasePerService = definePolicy<DatabaseConfig>({
  name: "database-per-service",
  family: "workloads",
  principle: "Ω7",
  severity: "high",
  since: "0.2.0",
  description:
    "No two services use the same database with the same login, and none uses the database of another's data.",
  protects: "a migration or a bug of one service that breaks the data of another",
  fix: "give each service its own database, or its own login with rights to its own tables; for a pooler or an exporter, say why in its pod's annotation omega-policies/shared-database",
  url: "https://microservices.io/patterns/data/database-per-service.html",
  settings: {
    allowSeparateLogins: {
      type: "boolean",
      default: true,
      description: "Whether services may share a database if each has its own login.",
    },
    ownsAnnotation: ownsAnnotationSetting,
  },
  stack: (resources, { allowSeparateLogins, ownsAnnotation }) => {
    const uses = usesOf(resources);
    const shared = checkSharing(uses, allowSeparateLogins);
    const reported = new Set(shared.map(({ resource }) => resource));
    const trespassing = checkOwners(uses, resources, ownsAnnotation).filter(({ resource }) => !reported.has(resource));
    return [...shared, ...trespassing];
  },
});

/** A workload's connection. Workloads with one image are one service, such as an API and its worker, or two versions. */
interface Use extends Connection {
  resource: Resource;
  image: string;
  /** The address leads to the workload itself: a database that shares its variables with its client. */
  isServer: boolean;
}

function repositoryOf(workload: Resource): string | undefined {
  const image = at(podOf(workload)?.spec, "containers", 0, "image");
  return typeof image === "string" ? image.replace(/@.*/, "").replace(/:[^:/]*$/, "") : undefined;
}

function usesOf(resources: readonly Resource[]): Use[] {
  const sorted = [...replicatedWorkloads(resources)].sort((one, other) => one.name.localeCompare(other.name));
  return sorted.flatMap((resource) => {
    const image = repositoryOf(resource);
    const isExplained = hasReason(at(podOf(resource)?.metadata, "annotations"), "shared-database") !== false;
    if (image === undefined || isExplained) return [];
    const identified = connectionsOf(resource, resources).filter(({ database }) => !database.includes(unknown));
    const services = servicesByWorkload(resources).get(resource) ?? [];
    const ownHosts = services.map((service) => serverOf(objectName(service), namespaceOf(service)));
    return identified.map((connection): Use => {
      const isServer = ownHosts.includes(connection.database[0]);
      return { ...connection, resource, image, isServer };
    });
  });
}

function checkSharing(uses: readonly Use[], allowSeparateLogins: boolean): Finding[] {
  const groups = new Map<string, Use[]>();
  for (const use of uses) {
    const { database, login } = use;
    if (allowSeparateLogins && login === unknown) continue;
    append(groups, JSON.stringify(allowSeparateLogins ? [...database, login] : database), use);
  }
  const sameAs = ({ resource }: Use): string =>
    `leads to the same database${allowSeparateLogins ? " and login" : ""} as in ${resource.name}`;
  return [...groups.values()].flatMap((sharing) => {
    const [first, ...others] = clientsAmong(sharing);
    if (first === undefined) return [];
    const reason = sameAs(first);
    const formerReason = sameAs(sharing[0] ?? first);
    const strangers = others.filter(({ image }) => image !== first.image);
    return strangers.map(({ resource, path }): Finding => ({ resource, path, reason, formerReason }));
  });
}

/** @param sharing the uses of one database */
function clientsAmong(sharing: readonly Use[]): Use[] {
  const server = sharing.find(({ isServer }) => isServer);
  return sharing.filter(({ image }) => image !== server?.image);
}

/**
 * A login of its own is for tables of its own. A service has none in a database that is named after another's data, or in that of an
 * owner of data if it owns nothing itself.
 */
function checkOwners(uses: readonly Use[], resources: readonly Resource[], annotation: string): Finding[] {
  const owned = dataByImage(resources, annotation);
  const dataOf = ({ image }: Use): Value[] => owned.get(image) ?? [];
  const byDatabase = new Map<string, Use[]>();
  for (const use of uses) append(byDatabase, JSON.stringify(use.database), use);
  return [...byDatabase.values()].flatMap((sharing) => {
    const owners = sharing.filter((use) => dataOf(use).length > 0 && !dataOf(use).includes(unknown));
    const namesake = owners.find((use) => dataOf(use).includes(use.database[1]));
    const owner = namesake ?? owners[0];
    if (owner === undefined) return [];
    const isGuest = (use: Use): boolean =>
      use.image !== owner.image && (namesake === undefined ? dataOf(use).length === 0 : !dataOf(use).includes(unknown));
    const guests = new Map(
      clientsAmong(sharing)
        .filter(isGuest)
        .map(({ resource, path }) => [resource, path]),
    );
    const { name } = owner.resource;
    const reason = `leads to the database with the data that ${name} owns, so two services use data that has one owner`;
    const ownTables =
      namesake === undefined
        ? `; if it has tables of its own there, list their data in its owns, or in its annotation ${annotation}`
        : "";
    const fix = `call ${name} or consume its events, in place of this connection${ownTables}; for a pooler or an exporter, say why in its pod's annotation omega-policies/shared-database`;
    return [...guests].map(([resource, path]): Finding => ({ resource, path, reason, fix, since: "0.5.0" }));
  });
}

/** The data that each service owns. A claim that the preview doesn't know is one unknown datum. */
function dataByImage(resources: readonly Resource[], annotation: string): Map<string | undefined, Value[]> {
  const claims = claimsOf(resources, annotation);
  const owned = new Map<string | undefined, Value[]>();
  for (const workload of replicatedWorkloads(resources)) {
    const isOwn = (claim: Claim): boolean => claim.resource === workload || isContractOf(claim, workload, resources);
    const isHidden = at(workload.props, "metadata", "annotations", annotation) === unknown;
    const data: Value[] = isHidden ? [unknown] : claims.filter(isOwn).flatMap((claim) => claim.data);
    for (const datum of data.filter((each) => each !== "")) append(owned, repositoryOf(workload), datum);
  }
  return owned;
}

interface Connection {
  path: string;
  /** What identifies the database: its server and its name, or a key of a Secret. */
  database: Value[];
  login: Value;
}

/** `postgres://user:password@host:5432/name`, also after `jdbc:`. */
const databaseUrl =
  /^(?:jdbc:)?(?:postgres(?:ql)?|mysql|mariadb|mongodb|sqlserver|mssql|cockroachdb)(?:\+\w+)?:\/\/(?:([^:@/]*)(?::[^@]*)?@)?([^:/?;]+)[^/?]*(?:\/([^?]*))?/;

const urlName =
  /^(.*(?:DATABASE|DATASOURCE|DB|POSTGRES(?:QL)?|MYSQL|MARIADB|MONGO(?:DB)?)_)(?:URL|URI|DSN|CONNECTION_STRING)$/;
const hostName = /^(PG|.*(?:DATABASE|DB|POSTGRES(?:QL)?|MYSQL|MARIADB|MONGO(?:DB)?)_)(?:WRITER_)?HOST(?:NAME)?$/;

/** Connections in a URL, in a Secret with a URL, or in variables with one prefix such as DB_HOST, DB_NAME and DB_USER. */
function connectionsOf(workload: Resource, resources: readonly Resource[]): Connection[] {
  const variables = variablesOf(workload, resources);
  const byName = new Map(variables.map((variable) => [variable.name, variable]));
  const namespace = namespaceOf(workload);
  const identify = ({ value, secret }: PodVariable): Value => {
    if (secret === undefined) return typeof value === "string" && !value.includes("$(") ? value : unknown;
    const parts: Value[] = [namespace, at(secret, "name"), at(secret, "key")];
    return parts.includes(unknown) ? unknown : parts.map(textOf).join("/");
  };
  const sibling = (prefix: string | undefined, ...suffixes: string[]): Value => {
    const found = suffixes.map((suffix) => byName.get(`${prefix}${suffix}`)).find((each) => each !== undefined);
    return found === undefined ? undefined : identify(found);
  };
  return variables.flatMap((variable): Connection[] => {
    const { name, value, secret, path } = variable;
    const prefix = (urlName.exec(name) ?? hostName.exec(name))?.[1];
    const login = sibling(prefix, "USER", "USERNAME");
    const [, user, host, database] = (typeof value === "string" && databaseUrl.exec(value)) || [];
    if (host !== undefined) {
      const written = user ?? /[?&;]user=([^&;]*)/.exec(textOf(value))?.[1];
      const place: Value[] = [serverOf(host, namespace), known(database || unknown)];
      return [{ path, database: place, login: known(written ?? login ?? unknown) }];
    }
    if (urlName.test(name)) return secret === undefined ? [] : [{ path, database: [identify(variable)], login }];
    if (prefix === undefined) return [];
    const server = secret === undefined ? serverOf(identify(variable), namespace) : identify(variable);
    return [
      { path, database: [server, sibling(prefix, "NAME", "DATABASE", "DB") ?? unknown], login: login ?? unknown },
    ];
  });
}

/** A text with a reference to another variable is unknown. */
const known = (text: Value): Value => (typeof text === "string" && text.includes("$") ? unknown : text);

/** One spelling for a Service's names. A server in the pod itself, or a proxy there, is unknown. */
function serverOf(host: Value, namespace: Value): Value {
  if (typeof host !== "string" || /^(localhost|127\.|\/|$)|\$/.test(host)) return unknown;
  const name = host
    .toLowerCase()
    .replace(/:\d+$/, "")
    .replace(/\.svc(\..*)?$/, "");
  if (name.includes(".")) return name;
  return namespace === unknown ? unknown : `${name}.${textOf(namespace)}`;
}
