// Settings outside a store's main fields that switch off its authentication, or a client's encryption.
import { stores } from "./data-stores";
import { type PodVariable, variablesOf } from "./environment-variables";
import { ofKind } from "./kubernetes";
import { valuesAt } from "./requirements";
import type { Finding, Resource } from "./resource";
import { at, isRecord, textOf, unknown } from "./values";

export const openReason = "so everybody who reaches it can connect";

/** A rule of pg_hba.conf for the network with the method `trust`. Its address may have a mask as a further field. */
const trusting = /^\s*host\w*\s+\S+\s+\S+\s+(\S+)(?:\s+[\d.:a-f]+)?\s+trust\b/;

const isLoopback = (address: string): boolean => /^(127\.|::1(\/|$)|localhost$|samehost$)/.test(address);

export function checkOpenStores(resource: Resource): Finding[] {
  const rules = ofKind([resource], stores.postgresCluster)
    .flatMap(({ props }) => valuesAt(props, "spec.postgresql.pg_hba[]"))
    .flatMap(({ path, value }): Finding[] => {
      const address = trusting.exec(textOf(value))?.[1];
      if (address === undefined || isLoopback(address)) return [];
      const fix = `use the method scram-sha-256 or cert in ${path}`;
      return [{ resource, path, reason: `has the method trust, ${openReason}`, fix, evidence: value }];
    });
  const gateways = ofKind([resource], stores.vitessCluster)
    .flatMap(({ props }) => valuesAt(props, "spec.cells[].gateway.extraFlags"))
    .flatMap(({ path, value }) =>
      Object.keys(isRecord(value) ? value : {})
        .filter((flag) => /^-*mysql[_-]auth[_-]server[_-]impl$/.test(flag) && at(value, flag) === "none")
        .map((flag): Finding => ({
          resource,
          path: `${path}.${flag}`,
          reason: `is none, ${openReason}`,
          fix: `leave ${path}.${flag} out`,
        })),
    );
  return [...rules, ...gateways];
}

const on = /^(1|yes|true)$/i;

const unverifiedReason = "so it accepts any server's certificate";

/** Variables of the official images of PostgreSQL, MySQL and MariaDB, of Bitnami's images, and of Node.js. */
const switches: readonly (readonly [name: RegExp, value: RegExp, why: string])[] = [
  [/^POSTGRES_HOST_AUTH_METHOD$/, /^trust$/, openReason],
  [/^((MYSQL|MARIADB)_)?ALLOW_EMPTY_(ROOT_)?PASSWORD$/, on, "so it may run without a password"],
  [/^ALLOW_(ANONYMOUS_LOGIN|NONE_AUTHENTICATION)$/, on, openReason],
  [/^NODE_TLS_REJECT_UNAUTHORIZED$/, /^0$/, unverifiedReason],
];

/** The host of a URL that turns TLS off, as the drivers of PostgreSQL, MySQL and MongoDB write that. */
const plainUrl =
  /^(?:jdbc:)?(?:postgres|mysql|mariadb|mongodb)[\w+]*:\/\/(?:[^/@]*@)?([\w.-]+)[^?]*\?(?:.*&)?(?:ssl-?mode=disabled?|(?:useSSL|ssl|tls)=false)(?:&|$)/i;

/** Within the cluster a mesh may encrypt the connection, and `name.namespace` has one dot. */
const isOutside = (host: string): boolean => host.split(".").length > 2 && !/\.svc(\.|$)|^[\d.]+$/.test(host);

const containerOf = (path: string): string => path.replace(/\.env(From)?\[\d+\]$/, "");

/** Bitnami's etcd needs ALLOW_NONE_AUTHENTICATION to start without a password, also if its clients must show certificates. */
function mayRequireCertificates(container: string, variables: readonly PodVariable[]): boolean {
  const setting = variables.find(
    ({ name, path }) => name === "ETCD_CLIENT_CERT_AUTH" && containerOf(path) === container,
  );
  return setting !== undefined && (setting.value === unknown || on.test(textOf(setting.value)));
}

export function checkOpenVariables(resource: Resource, resources: readonly Resource[]): Finding[] {
  const variables = variablesOf(resource, resources);
  return variables.flatMap(({ name, value, path }): Finding[] => {
    if (typeof value !== "string") return [];
    if (name === "ALLOW_NONE_AUTHENTICATION" && mayRequireCertificates(containerOf(path), variables)) return [];
    const why = switches.find(([names, values]) => names.test(name) && values.test(value))?.[2];
    if (why !== undefined)
      return [{ resource, path, reason: `sets ${name} to ${value}, ${why}`, fix: `leave ${name} out of ${path}` }];
    if (!isOutside(plainUrl.exec(value)?.[1] ?? "")) return [];
    const reason = `turns TLS off in ${name}, for a database outside the cluster`;
    return [{ resource, path, reason, fix: `require TLS in the URL of ${path}, e.g. with sslmode=verify-full` }];
  });
}
