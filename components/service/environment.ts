import type { types } from "@pulumi/kubernetes";

/** A service's configuration in two parts, because Kubernetes replaces `$(NAME)` in `env`, but not in `envFrom`. */
export interface Environment {
  /** Values without references, for the ConfigMap. */
  plain: Record<string, string>;
  /** Values with references, each after the variables that it refers to. */
  composed: types.input.core.v1.EnvVar[];
}

/** Names that a text refers to, by Kubernetes' rules: `$(NAME)` is a reference, and `$$(NAME)` the text itself. */
export function referencesIn(text: string): string[] {
  return [...text.matchAll(/\$(?:\$|\(([^)]*)\))/g)].flatMap(([, name]) => name ?? []);
}

/** In a ConfigMap Kubernetes leaves `$$(NAME)` as it is. Other dollar signs stay, as in a password's hash. */
export const unescaped = (text: string): string =>
  text.replace(/\$\$(\([^)]*\))?/g, (both, name?: string) => (name === undefined ? both : `$${name}`));

/** @param given names of the container's other variables, which can't be replaced */
export function environmentOf(configuration: Readonly<Record<string, string>>, given: readonly string[]): Environment {
  const known = new Set([...given, ...Object.keys(configuration)]);
  const isComposed = ([, value]: [string, string]) => referencesIn(value).some((name) => known.has(name));
  const entries = Object.entries(configuration);
  const composed = new Map(entries.filter(isComposed));
  const ordered = new Set<string>();
  const add = (name: string, waiting: readonly string[]): void => {
    // If two values refer to each other, one of them must be first.
    if (ordered.has(name) || waiting.includes(name)) return;
    for (const reference of referencesIn(composed.get(name) ?? "")) {
      if (composed.has(reference)) add(reference, [...waiting, name]);
    }
    ordered.add(name);
  };
  for (const name of composed.keys()) add(name, []);
  return {
    plain: Object.fromEntries(
      entries.filter((entry) => !isComposed(entry)).map(([name, text]) => [name, unescaped(text)]),
    ),
    composed: [...ordered]
      .filter((name) => !given.includes(name))
      .map((name) => ({ name, value: composed.get(name) ?? "" })),
  };
}
