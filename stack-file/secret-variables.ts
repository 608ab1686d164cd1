/** `omega:secrets`. No error quotes a value. */

import { variableName } from "../components/kubernetes/variable-name";
import type { Problem } from "./errors";
import { type Liking, sourcesOf } from "./like-repeats";
import { isEncrypted, type SetCommand } from "./secrets";
import { isRecord, itemsOf, keyPath, mapped, recordOf, type Settings } from "./values";

export interface SecretVariable {
  /** Where it is set, e.g. `secrets.web.TOKEN`, also for a service that is like `web`. */
  path: string;
  /** Decrypted only if it comes from the engine. */
  value: unknown;
}

const pathOf = (...keys: string[]): string => keyPath("secrets", ...keys);

/** Each service of the section with its variables. Parts of another form are left out. */
export const secretEntries = (section: unknown): [string, Settings][] =>
  Object.entries(isEncrypted(section) ? {} : recordOf(section)).flatMap(([name, variables]) =>
    isRecord(variables) && !isEncrypted(variables) ? [[name, variables]] : [],
  );

/**
 * The secret variables by service or job: its own, and those of the service that it is like. It doesn't get one that it sets itself, in
 * whatever way.
 *
 * @param workloads before `like` is applied
 */
export function secretVariablesOf(
  section: unknown,
  workloads: readonly Liking[],
): Map<string, Record<string, SecretVariable>> {
  const own = new Map(
    secretEntries(section).map(([name, variables]) => [
      name,
      mapped(variables, (value, variable) => ({ path: pathOf(name, variable), value })),
    ]),
  );
  const all = new Map(own);
  const sources = sourcesOf(workloads);
  for (const workload of own.size === 0 ? [] : workloads) {
    const taken = new Map<string, SecretVariable>();
    let plain: Settings = {};
    for (const { settings } of [workload, ...sources(workload)].reverse()) {
      const named = itemsOf(settings.secrets).map((each) => String(recordOf(each).variable));
      // Repeating the other's plain value, which the secret replaces there, changes nothing.
      const changed = Object.entries(recordOf(settings.configuration)).filter(
        ([variable, value]) => !(variable in plain) || String(value) !== String(plain[variable]),
      );
      for (const variable of [...changed.map(([each]) => each), ...named]) taken.delete(variable);
      plain = { ...plain, ...recordOf(settings.configuration) };
      for (const [variable, secret] of Object.entries(own.get(String(settings.name)) ?? {}))
        taken.set(variable, secret);
    }
    all.set(String(workload.settings.name), Object.fromEntries(taken));
  }
  return all;
}

/** @param written the section in the stack's file, which lacks values from elsewhere, e.g. from Pulumi ESC */
export function secretVariableErrors(section: unknown, written: unknown, setCommand: SetCommand): Problem[] {
  const ofForm = formErrors(isEncrypted(written) ? written : (section ?? {}), setCommand);
  const plain = secretEntries(written)
    .flatMap(([name, variables]) =>
      Object.keys(variables).flatMap((key) => (isEncrypted(variables[key]) ? [] : pathOf(name, key))),
    )
    .filter((path) => !ofForm.some((error) => error.path === path))
    .map((path) => ({ path, reason: `isn't encrypted. Set it again with: ${setCommand(path)}` }));
  return [...ofForm, ...plain];
}

function formErrors(section: unknown, setCommand: SetCommand): Problem[] {
  const isMap = (value: unknown): value is Settings => isRecord(value) && !isEncrypted(value);
  const oneByOne = (path: string, full: string) => ({
    path,
    reason: `must have a value for each variable. Remove it, and set each with: ${setCommand(full)}`,
  });
  if (!isMap(section)) return [oneByOne("secrets", "secrets.<service>.<VARIABLE>")];
  return Object.entries(section).flatMap(([name, variables]) => {
    if (!isMap(variables)) return [oneByOne(pathOf(name), `${pathOf(name)}.<VARIABLE>`)];
    return Object.entries(variables).flatMap(([key, text]) => {
      const path = pathOf(name, key);
      if (!variableName.pattern.test(key)) return [{ path, reason: variableName.reason }];
      const reason = `must be a text. Write a name with dots in brackets: omega:${pathOf(name, "a.b")}`;
      return typeof text === "object" && !isEncrypted(text) ? [{ path, reason }] : [];
    });
  });
}
