import * as pulumi from "@pulumi/pulumi";
import { z } from "zod";
import { ClusterSecret } from "../../components";
import type { PlatformConfig, ServiceSecrets } from "../configuration/platform-config";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { RegionNamespaces } from "../namespaces";
import type { PlatformSections, Workload } from "../schema";

const given = z.record(z.string(), z.record(z.string(), z.string().min(1)));

type Sections = Pick<PlatformSections, "services" | "database">;

/** Keys of Secrets that a service's pods need: for variables, for files, and to sign in to an external database. */
function neededBy(
  { secrets = [], files = [], database: used }: Pick<Workload, "secrets" | "files" | "database">,
  database: Sections["database"],
): { secretName: string; key: string }[] {
  const password = used === undefined ? undefined : database?.external?.password;
  return [
    ...secrets,
    ...files.flatMap(({ secretName, key }) =>
      secretName === undefined || key === undefined ? [] : { secretName, key },
    ),
    ...(password === undefined ? [] : [{ secretName: password.name, key: password.key }]),
  ];
}

/**
 * Reads the values for the services' Secrets. A Secret without values here comes from somebody else, e.g. External Secrets. One
 * with values must have all keys that its services need.
 *
 * @param sections of the configuration, unless it has errors itself
 */
export function readServiceSecrets(
  value: unknown,
  sections: Sections | undefined,
): { secrets: ServiceSecrets; errors: ConfigurationError[] } {
  const parsed = given.safeParse(value ?? {});
  if (!parsed.success) {
    const reason = 'must be JSON with texts by Secret and key, e.g. {"psp": {"key": "…"}}';
    return { secrets: {}, errors: [{ path: "serviceSecrets", reason }] };
  }
  const wanted = (sections?.services ?? []).flatMap((service) => neededBy(service, sections?.database));
  const errors = Object.entries(parsed.data).flatMap(([secretName, values]) => {
    const keys = new Set(wanted.filter((secret) => secret.secretName === secretName).map(({ key }) => key));
    const unknown = Object.keys(values).filter((key) => !keys.has(key));
    const missing = [...keys].filter((key) => !(key in values));
    return [
      ...unknown.map((key) => ({
        path: `serviceSecrets.${secretName}.${key}`,
        reason: "isn't used: no service names it in secrets or files. Remove it",
      })),
      ...missing.map((key) => ({ path: `serviceSecrets.${secretName}.${key}`, reason: "is missing" })),
    ];
  });
  const secretly = (values: Record<string, string>) =>
    Object.fromEntries(Object.entries(values).map(([key, text]) => [key, pulumi.secret(text)]));
  const secrets = Object.entries(parsed.data).map(([secretName, values]) => [secretName, secretly(values)]);
  return { secrets: Object.fromEntries(secrets), errors: sections === undefined ? [] : errors };
}

/** Creates the Secrets in each namespace with a service that needs them. */
export function buildServiceSecrets(
  { serviceSecrets, database }: PlatformConfig,
  { homes }: RegionNamespaces,
  options: pulumi.ComponentResourceOptions,
): void {
  const names = new Set<string>();
  for (const { namespaceName: namespace, prefix, services } of homes) {
    const needed = services.flatMap((service) => neededBy(service, database));
    const wanted = new Set(needed.map(({ secretName }) => secretName));
    for (const [secretName, data] of Object.entries(serviceSecrets)) {
      if (!wanted.has(secretName)) continue;
      // Names contain dashes but no dots. So payment's own `psp` differs from the shared `payment-psp`.
      const name = `${prefix.replace(/-$/, ".")}${secretName}`;
      names.add(name);
      const former = `${prefix}${secretName}`;
      const aliases = names.has(former) ? [] : [{ name: former }];
      new ClusterSecret(name, { namespace, secretName, data }, { ...options, aliases });
    }
  }
}
