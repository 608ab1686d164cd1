import { isRecord } from "./shared/records";

type Config = Record<string, unknown>;

/** How Pulumi writes an encrypted value into a stack file. */
export const isEncrypted = (value: unknown): boolean =>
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
    return mapFields(value as Config, (item, key) => replaced(item, path + step(key)));
  };
  return mapFields(config, replaced);
}

/** Keys by Secret: the form of `omega:serviceSecrets`, if that is one encrypted text. */
export type SecretsForm = Record<string, Record<string, unknown>>;

/** The program refuses a text of another form, and its error has the right one. */
export function formIn(error: string): SecretsForm | undefined {
  const [, form] = /^ *serviceSecrets: must be JSON[^{\n]*(\{.*\})/m.exec(error) ?? [];
  return form === undefined ? undefined : (JSON.parse(form) as SecretsForm);
}

/** Whether a plan must find the form. */
export const needsForm = (config: Config): boolean => isEncrypted(config[serviceSecrets]);

const serviceSecrets = "omega:serviceSecrets";

/**
 * A made-up secret in the form of the real one.
 *
 * @param text of one value, by its path
 */
export function madeUpSecret(path: string, form: SecretsForm | undefined, text: (path: string) => string): string {
  if (path !== serviceSecrets || form === undefined) return text(path);
  return JSON.stringify(mapFields(form, (keys, name) => mapFields(keys, (_, key) => text(`${path}.${name}.${key}`))));
}

const mapFields = <From, To>(record: Record<string, From>, map: (value: From, key: string) => To): Record<string, To> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]));
