import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { derived, isPending, isPlain, type Texts } from "../shared/inputs";
import { disposable } from "../shared/protection";
import type { SourceRole, Sources } from "./generations/sources";

export const isSecret = (input: unknown): Promise<boolean> => pulumi.isSecret(pulumi.output(input));

/** The value, or undefined if it is secret. The result is never secret. */
export const unlessSecret = <Value>(input: pulumi.Input<Value>): pulumi.Input<Value | undefined> =>
  isPending(input) ? derived(isSecret(input), (secret) => (secret ? undefined : input)) : input;

/** All texts that may go into a ConfigMap or a digest. */
export function publicTexts(texts: Texts): pulumi.Input<Record<string, string>> {
  const each = isPending(texts)
    ? unlessSecret(texts)
    : Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, unlessSecret(text)]));
  return derived(each, (known: Record<string, string | undefined> = {}) =>
    Object.fromEntries(Object.entries(known).flatMap(([key, text]) => (text === undefined ? [] : [[key, text]]))),
  );
}

/**
 * Creates a Secret with the secret texts, if there are any, and returns its name. Pulumi chooses a new name when a text changes.
 * That restarts the pods without a digest, from which a short secret could be guessed.
 */
export function secretOfTexts(
  name: string,
  role: SourceRole,
  texts: Texts,
  metadata: Pick<kubernetes.types.input.meta.v1.ObjectMeta, "namespace" | "labels">,
  sources: Sources,
): pulumi.Input<string | undefined> {
  if (isPlain(texts)) return undefined;
  // A preview knows what is secret even if it doesn't know the value, so it shows this Secret too.
  const created = secretTexts(texts).then((stringData) => {
    if (stringData === undefined) return undefined;
    const { namespace, labels } = metadata;
    const inputs = { metadata: { namespace, labels }, immutable: true, stringData };
    // The object's name begins with the resource's.
    const resourceName = name.toLowerCase().replace(/[^a-z0-9]+/g, "-");
    return sources.create(
      "Secret",
      role,
      (options) => new kubernetes.core.v1.Secret(resourceName, inputs, { ...options, ...disposable }),
    );
  });
  return pulumi.output(created);
}

async function secretTexts(texts: Texts): Promise<Texts | undefined> {
  if (isPending(texts)) return (await isSecret(texts)) ? texts : undefined;
  const entries = Object.entries(texts);
  const areSecret = await Promise.all(entries.map(([, text]) => isSecret(text)));
  return areSecret.includes(true) ? Object.fromEntries(entries.filter((_, index) => areSecret[index])) : undefined;
}
