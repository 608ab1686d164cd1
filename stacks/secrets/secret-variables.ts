import * as pulumi from "@pulumi/pulumi";
import { isRecord } from "../../components/shared/records";
import { suggestion } from "../../components/shared/suggestion";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { SecretVariables } from "../configuration/platform-config";
import type { Workload } from "../schema";
import { variable as variableName } from "../schema/service";
import { isEncrypted, keyPath, setCommand, type WrittenSecrets } from "./written";

type Named = Pick<Workload, "name" | "like" | "pool" | "configuration" | "secrets">;

const pathOf = (...keys: string[]): string => keyPath("secrets", ...keys);

/**
 * A workload's own secret variables, and those of the service that it is like. It doesn't get one that it sets itself, in whatever
 * way.
 */
export function secretVariablesOf(
  workload: Named,
  { services: all, secretVariables }: { services: readonly Named[]; secretVariables: SecretVariables },
): Record<string, pulumi.Output<string>> {
  const { name, like, pool, configuration, secrets = [] } = workload;
  if (secretVariables.size === 0) return {};
  // Without itself, so that a cycle of `like` ends.
  const services = all.filter((each) => each.name !== name);
  const base = services.find((each) => each.name === (pool?.of ?? like));
  const inherited = Object.entries(
    base === undefined ? {} : secretVariablesOf(base, { services, secretVariables }),
  ).filter(
    ([variable]) =>
      configuration?.[variable] === base?.configuration?.[variable] &&
      !secrets.some((each) => each.variable === variable),
  );
  return { ...Object.fromEntries(inherited), ...secretVariables.get(name) };
}

/** Each service of `omega:secrets` with its variables. Parts of another form are left out. */
const entriesOf = (value: unknown): [string, Record<string, unknown>][] =>
  Object.entries(isRecord(value) && !isEncrypted(value) ? value : {}).flatMap(([name, variables]) =>
    isRecord(variables) && !isEncrypted(variables) ? [[name, variables]] : [],
  );

/**
 * Reads `omega:secrets`. No error quotes a value.
 *
 * @param value from the engine, decrypted
 * @param written the same in the stack's file. It lacks values from elsewhere, e.g. from Pulumi ESC
 * @param services with the jobs. Undefined if the configuration has errors
 */
export function readSecretVariables(
  value: unknown,
  written: unknown,
  services: readonly Named[] | undefined,
): { secretVariables: SecretVariables; errors: ConfigurationError[] } {
  const secretly = (variables: Record<string, unknown>) =>
    Object.fromEntries(Object.entries(variables).map(([key, text]) => [key, pulumi.secret(String(text))]));
  const secretVariables = new Map(entriesOf(value).map(([name, variables]) => [name, secretly(variables)]));
  const ofForm = formErrors(isEncrypted(written) ? written : (value ?? {}));
  const plain = entriesOf(written).flatMap(([name, variables]) =>
    Object.keys(variables)
      .filter((key) => !isEncrypted(variables[key]))
      .map((key) => pathOf(name, key))
      .filter((path) => !ofForm.some((error) => error.path === path))
      .map((path) => ({ path, reason: `isn't encrypted. Set it again with: ${setCommand(path)}` })),
  );
  return { secretVariables, errors: [...ofForm, ...plain, ...(services ? nameErrors(secretVariables, services) : [])] };
}

function formErrors(value: unknown): ConfigurationError[] {
  const oneByOne = (path: string, full: string) => ({
    path,
    reason: `must have a value for each variable. Remove it, and set each with: ${setCommand(full)}`,
  });
  if (!isRecord(value) || isEncrypted(value)) return [oneByOne("secrets", "secrets.<service>.<VARIABLE>")];
  return Object.entries(value).flatMap(([name, variables]) => {
    if (!isRecord(variables)) return [oneByOne(pathOf(name), `${pathOf(name)}.<VARIABLE>`)];
    return Object.entries(variables).flatMap(([key, text]) => {
      const path = pathOf(name, key);
      const [issue] = variableName.safeParse(key).error?.issues ?? [];
      if (issue !== undefined) return [{ path, reason: issue.message }];
      const reason = `must be a text. Write a name with dots in brackets: omega:${pathOf(name, "a.b")}`;
      return typeof text === "object" ? [{ path, reason }] : [];
    });
  });
}

function nameErrors(secretVariables: SecretVariables, services: readonly Named[]): ConfigurationError[] {
  const names = services.map(({ name }) => name);
  return [...secretVariables].flatMap(([name, variables]) => {
    // `pulumi config rm` leaves an empty map.
    if (Object.keys(variables).length === 0) return [];
    const service = services.find((each) => each.name === name);
    if (service === undefined) {
      const meant = suggestion(name, names);
      const fix = meant === undefined ? `pulumi config rm --path omega:${pathOf(name)}` : `did you mean ${meant}?`;
      return [{ path: pathOf(name), reason: `no service or job has this name: ${fix}` }];
    }
    return (service.secrets ?? [])
      .filter(({ variable }) => Object.hasOwn(variables, variable))
      .map(({ variable, secretName }) => ({
        path: pathOf(name, variable),
        reason: `is also in the secrets of ${name}, from the Secret ${secretName}: remove one of them`,
      }));
  });
}

/**
 * Variables that a parent stack sets and this one doesn't. Secrets aren't inherited, so the service would start without them.
 *
 * @param parents the nearest first
 */
export function missingVariables(
  parents: readonly WrittenSecrets[],
  config: { services: readonly Named[]; secretVariables: SecretVariables },
): ConfigurationError[] {
  const errors = parents.flatMap(({ stack, secrets }) =>
    entriesOf(secrets.secrets).flatMap(([name, variables]) => {
      const service = config.services.find((each) => each.name === name);
      if (service === undefined) return [];
      const given = [
        ...Object.keys({ ...service.configuration, ...secretVariablesOf(service, config) }),
        ...(service.secrets ?? []).map(({ variable }) => variable),
      ];
      return Object.keys(variables)
        .filter((variable) => !given.includes(variable))
        .map((variable) => pathOf(name, variable))
        .map((path) => ({
          path,
          reason:
            `is missing: Pulumi.${stack}.yaml sets it, and secrets aren't inherited. ` +
            `Give it a plain value in the configuration of ${name}, or run: ${setCommand(path)}`,
        }));
    }),
  );
  return errors.filter(({ path }, index) => errors.findIndex((error) => error.path === path) === index);
}
