import { isRecord } from "./shared/records";

type Config = Record<string, unknown>;

/** How Pulumi writes an encrypted value into a stack file. */
const isEncrypted = (value: unknown): boolean =>
  isRecord(value) && typeof value.secure === "string" && Object.keys(value).length === 1;

export const hasEncrypted = (value: unknown): boolean =>
  isEncrypted(value) || (typeof value === "object" && value !== null && Object.values(value).some(hasEncrypted));

/**
 * A configuration with made-up values in place of its encrypted ones, which neither a plan nor a rehearsal decrypts.
 *
 * @param madeUp gets each value's path as `pulumi config set --path` takes it
 */
export function withMadeUpSecrets(config: Config, madeUp: (path: string) => unknown): Config {
  const replaced = (value: unknown, path: string): unknown => {
    if (!hasEncrypted(value)) return value;
    if (isEncrypted(value)) return madeUp(path);
    if (Array.isArray(value)) return value.map((item, index) => replaced(item, `${path}[${index}]`));
    const step = (key: string): string => (/^[\w-]+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`);
    return Object.fromEntries(
      Object.entries(value as Config).map(([key, item]) => [key, replaced(item, path + step(key))]),
    );
  };
  return Object.fromEntries(Object.entries(config).map(([key, value]) => [key, replaced(value, key)]));
}

/**
 * A made-up secret in the form of the real one. That of `omega:serviceSecrets` is JSON with each Secret and key that a service
 * names.
 *
 * @param sections the configuration with what it inherits
 * @param text of one value, by its path
 */
export function madeUpSecret(path: string, sections: Config, text: (path: string) => string): string {
  if (path !== "omega:serviceSecrets") return text(path);
  const secrets = new Map<string, Record<string, string>>();
  for (const { secretName, key } of namedSecrets(sections)) {
    if (typeof secretName !== "string" || typeof key !== "string") continue;
    secrets.set(secretName, { ...secrets.get(secretName), [key]: text(`${path}.${secretName}.${key}`) });
  }
  return JSON.stringify(Object.fromEntries(secrets));
}

const recordOf = (value: unknown): Config => (isRecord(value) ? value : {});
const recordsOf = (value: unknown): Config[] => (Array.isArray(value) ? value.filter(isRecord) : []);

function namedSecrets(sections: Config): Config[] {
  const overrides = recordOf(sections["omega:serviceOverrides"]);
  const services = recordsOf(sections["omega:services"]).map((service) => ({
    ...service,
    ...recordOf(overrides[String(service.name)]),
  }));
  const { name, key } = recordOf(recordOf(recordOf(sections["omega:database"]).external).password);
  return [...services, ...recordsOf(sections["omega:jobs"])].flatMap(({ secrets, files, database }) => [
    ...recordsOf(secrets),
    ...recordsOf(files),
    ...(database === undefined ? [] : [{ secretName: name, key }]),
  ]);
}
