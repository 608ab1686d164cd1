import { basename } from "node:path";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { z } from "zod";
import { type AgenticServiceArgs, ClusterSecret } from "../../components";
import type { RegionNamespaces } from "../../components/builder/namespaces";
import { hasImmutableConfiguration } from "../../components/service/agentic-service-args";
import type { SecretValues } from "../../components/service/secrets";
import { knownValue } from "../../components/service/generations/known-value";
import { ClusterAccess, providerOf } from "../../components/updates/cluster-access";
import { hasEngine } from "../../components/updates/engine";
import { isEncrypted, namedSecrets, secretKeysOf, type SetCommand } from "../../stack-file/secrets";
import type { Stack } from "../../stack-file/stack";
import { isRecord, keyPath } from "../../stack-file/values";
import type { ConfigurationError } from "../configuration/configuration-error";
import { namespaceOf } from "../configuration/isolation";
import type { PlatformConfig, StackSettings } from "../configuration/platform-config";
import { dataChanges } from "../patches/restarts";
import type { PlatformSections, Workload } from "../schema";
import { buildExternalSecret } from "./external-secrets";

const given = z.record(z.string(), z.record(z.string(), z.string().min(1)));

type Sections = Pick<PlatformSections, "services" | "database">;

/**
 * Reads the values for the services' Secrets. A Secret with values must have all keys that its services need. One without may come
 * from somebody else, e.g. External Secrets, and an empty map says that it does.
 *
 * @param sections of the configuration, which has no errors
 */
export function readServiceSecrets(
  { layers: [own, ...parents], setCommand }: Stack,
  sections: Sections,
): Pick<PlatformConfig, "serviceSecrets" | "expectedSecrets"> & { errors: ConfigurationError[]; warnings: string[] } {
  const value = own.secrets.serviceSecrets;
  const named = namedSecrets(sections.services, sections.database);
  const parsed = given.safeParse(value ?? {});
  if (!parsed.success) {
    const form = [...named].map(([name, keys]) => [name, Object.fromEntries([...keys].map((key) => [key, "…"]))]);
    const reason = `must be JSON with texts by Secret and key: ${JSON.stringify(Object.fromEntries(form))}`;
    return { serviceSecrets: {}, expectedSecrets: [], errors: [{ path: "serviceSecrets", reason }], warnings: [] };
  }
  const filled = Object.entries(parsed.data).filter(([, values]) => Object.keys(values).length > 0);
  const errors = filled.flatMap(([secretName, values]) => {
    const keys = named.get(secretName) ?? new Set();
    const unknown = Object.keys(values).filter((key) => !keys.has(key));
    const missing = [...keys].filter((key) => !Object.hasOwn(values, key));
    return [
      ...unknown.map((key) => ({
        path: pathOf(secretName, key),
        reason: "isn't used: no service names it in secrets or files. Remove it",
      })),
      ...missing
        .map((key) => pathOf(secretName, key))
        .map((path) => ({ path, reason: `is missing: ${setCommand(path)}` })),
    ];
  });
  const secretly = (values: Record<string, string>) =>
    Object.fromEntries(Object.entries(values).map(([key, text]) => [key, pulumi.secret(text)]));
  const unset = [...named].filter(([name]) => !Object.hasOwn(parsed.data, name));
  const setterOf = (name: string) => parents.find(({ secrets }) => sets(secrets.serviceSecrets, name, value))?.file;
  return {
    serviceSecrets: Object.fromEntries(filled.map(([name, values]) => [name, secretly(values)])),
    expectedSecrets: unset.map(([name]) => name).filter((name) => setterOf(name) !== undefined),
    errors,
    warnings: unset.map(([name, keys]) => unsetWarning(name, [...keys], setterOf(name), setCommand)),
  };
}

const pathOf = (...keys: string[]): string => keyPath("serviceSecrets", ...keys);

/** Whether a parent's `serviceSecrets` fills this Secret. One encrypted text hides the names, and counts if the heir has none. */
function sets(written: unknown, secretName: string, ofHeir: unknown): boolean {
  if (isEncrypted(written)) return ofHeir === undefined;
  const values = isRecord(written) ? written[secretName] : undefined;
  return isRecord(values) && Object.keys(values).length > 0;
}

function unsetWarning(name: string, keys: string[], parentFile: string | undefined, setCommand: SetCommand): string {
  const consequence =
    parentFile === undefined
      ? "pods wait until the Secret exists"
      : `the preview fails unless the Secret exists: ${basename(parentFile)} sets it, and secrets aren't inherited`;
  return (
    `${pathOf(name)}: has no value for ${keys.join(", ")}, so ${consequence}. ` +
    `Run ${setCommand(pathOf(name, keys[0] ?? ""))}, or write ${name}: {} there if another tool creates it`
  );
}

/** The values in this stack that a service's pods read from Secrets. */
export const serviceSecretsOf = (
  service: Partial<Workload>,
  { serviceSecrets, database }: StackSettings,
): pulumi.Output<string>[] =>
  secretKeysOf(service, database).flatMap(({ secretName, key }) => serviceSecrets[secretName]?.[key] ?? []);

/**
 * For a service whose pods read copies: the values to copy, and those that still change in place. The latter are a patched Secret's,
 * and the database's password, which the stable pods need too.
 */
export function copiedSecretArgs(
  service: Workload,
  config: StackSettings,
): Pick<AgenticServiceArgs, "secretValues" | "restartTriggers"> {
  if (!hasImmutableConfiguration(service)) return {};
  const secretValues: SecretValues = {};
  const restartTriggers = serviceSecretsOf({ database: service.database }, config);
  for (const { secretName, key } of secretKeysOf(service, undefined)) {
    const value = config.serviceSecrets[secretName]?.[key];
    if (value === undefined) continue;
    const patches = dataChanges(config.patches, { Secret: [secretName] }, namespaceOf(service.name, config));
    if (patches.length > 0) restartTriggers.push(value);
    else secretValues[secretName] = { ...secretValues[secretName], [key]: value };
  }
  return { secretValues, restartTriggers };
}

/** Creates the Secrets in each namespace with a service that needs them. New pods must wait for the result, or they would get old values. */
export function buildServiceSecrets(
  { services: all, serviceSecrets, expectedSecrets, database, secretStore }: PlatformConfig,
  { homes, shared }: RegionNamespaces,
  options: pulumi.ComponentResourceOptions,
): pulumi.Resource[] {
  const names = new Set<string>();
  const secrets: pulumi.Resource[] = [];
  const inCluster = { provider: shared.getProvider("kubernetes:core/v1:Secret"), dependsOn: options.dependsOn };
  for (const { namespace: home, prefix, workloads } of homes) {
    const namespace = home.namespaceName;
    const here = new Set(workloads.map(({ name }) => name));
    const services = all.filter(({ name }) => here.has(name));
    const needed = services.flatMap((service) => secretKeysOf(service, database));
    const wanted = new Set(needed.map(({ secretName }) => secretName));
    for (const [secretName, data] of Object.entries(serviceSecrets)) {
      if (!wanted.has(secretName)) continue;
      // Payment's own `psp` must differ from the shared `payment-psp` and `payment.psp`.
      const own = secretName.replaceAll(".", "_");
      const name = `${prefix.replace(/-$/, ".")}${own}`;
      names.add(name);
      const former = `${prefix}${own}`;
      const aliases = names.has(former) ? [] : [{ name: former }];
      secrets.push(new ClusterSecret(name, { namespace, secretName, data }, { ...options, aliases }));
    }
    secrets.push(...services.flatMap((service) => buildExternalSecret(service, { secretStore }, namespace, inCluster)));
    // Reading a missing Secret fails the preview. An update reads none, so the state gets no values that aren't its own.
    for (const name of pulumi.runtime.isDryRun() ? expectedSecrets.filter((each) => wanted.has(each)) : []) {
      expectSecret(`${prefix}${pathOf(name)}`, namespace, name, { parent: shared });
    }
  }
  return secrets;
}

/** Reads the Secret, unless the credentials are known to lack that right, as the role `view` does. */
function expectSecret(
  resourceName: string,
  namespace: pulumi.Output<string>,
  name: string,
  options: pulumi.CustomResourceOptions,
): void {
  const read = (): void => {
    kubernetes.core.v1.Secret.get(resourceName, pulumi.interpolate`${namespace}/${name}`, options);
  };
  if (!hasEngine()) return read();
  const cluster = new ClusterAccess(providerOf(options));
  const asked = namespace.apply(async (known) => {
    if ((await cluster.mayGet(known, "secrets")) !== false) read();
  });
  // An inline program would end before kubectl has answered.
  void knownValue(asked).finally(pulumi.runtime.rpcKeepAlive());
}
