import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { derived, isPending, type Texts, unwrapped } from "../shared/inputs";
import { disposable } from "../shared/protection";
import { configurationDigest } from "./configuration-digest";
import { environmentOf } from "./environment";
import { fileMounts, fileTexts, type Mounts, type ServiceFile } from "./files";
import type { Sources } from "./generations/sources";
import { publicTexts, secretOfTexts, unlessSecret } from "./texts";

type Metadata = kubernetes.types.input.meta.v1.ObjectMeta & { name: string };

/** New content changes the pods' template, and so starts a rollout. */
type Annotations = Record<string, pulumi.Input<string>>;

const digestOf = (texts: pulumi.Input<Record<string, string>>): pulumi.Output<string> =>
  configurationDigest(
    derived(texts, (known) => JSON.stringify(Object.entries(known).sort(([left], [right]) => (left < right ? -1 : 1)))),
  );

/** Data of a ConfigMap, key by key, so that a preview shows the known texts beside an unknown one. */
function dataOf(
  texts: Texts,
  all: pulumi.Input<Record<string, string>>,
  keep: (key: string, text: string) => pulumi.Input<string | undefined>,
): Texts;
function dataOf(
  texts: Texts,
  all: pulumi.Input<Record<string, string>>,
  keep: (key: string, text: string) => pulumi.Input<string | undefined>,
): unknown {
  if (isPending(texts) || !isPending(all)) return all;
  // Pulumi leaves out the keys whose value is undefined.
  const kept = ([key, input]: [string, pulumi.Input<string>]) => [
    key,
    derived(unlessSecret(input), (value) => (value === undefined ? undefined : keep(key, value))),
  ];
  return Object.fromEntries(Object.entries(texts).map(kept));
}

/**
 * Creates the ConfigMap and the Secret of a container's variables.
 *
 * @param given names of its other variables
 */
export function createConfiguration(
  name: string,
  configuration: Texts | undefined,
  given: pulumi.Input<string[]>,
  metadata: Metadata,
  sources: Sources,
): {
  envFrom: pulumi.Input<kubernetes.types.input.core.v1.EnvFromSource[]>;
  composed: pulumi.Input<kubernetes.types.input.core.v1.EnvVar[]>;
  annotations: Annotations;
} {
  if (configuration === undefined) return { envFrom: [], composed: [], annotations: {} };
  // A value may refer to a secret one.
  const keys = isPending(configuration) ? [] : Object.keys(configuration);
  const split = (texts: Record<string, string>) =>
    derived(given, (names) => environmentOf(texts, [...names, ...keys.filter((key) => !(key in texts))]));
  const environment = derived(publicTexts(configuration), split);
  const composed = unwrapped(environment, (known) => known.composed);
  if (!isPending(environment) && environment.composed.length > 0 && Object.keys(environment.plain).length === 0) {
    return { envFrom: [], composed, annotations: {} };
  }
  const plain = derived(environment, (known) => known.plain);
  const data = dataOf(configuration, plain, (key, value) =>
    derived(split({ [key]: value }), (known) => known.plain[key]),
  );
  const configMapName = sources.create(
    "ConfigMap",
    "configuration",
    (options) => new kubernetes.core.v1.ConfigMap(name, { metadata, data }, { ...options, ...disposable }),
  );
  const envFrom = unwrapped(secretOfTexts(name, "configuration", configuration, metadata, sources), (secretName) => [
    { configMapRef: { name: configMapName } },
    ...(secretName === undefined ? [] : [{ secretRef: { name: secretName } }]),
  ]);
  return { envFrom, composed, annotations: { "omega-platform/configuration": digestOf(plain) } };
}

/** Creates the ConfigMap and the Secret of a container's files. */
export function createFiles(
  name: string,
  files: ServiceFile[],
  metadata: Metadata,
  sources: Sources,
): { mounts: Mounts; annotations: Annotations } {
  const texts = fileTexts(files);
  if (Object.keys(texts).length === 0) return { mounts: fileMounts(files), annotations: {} };
  const plain = publicTexts(texts);
  const data = dataOf(texts, plain, (_, value) => value);
  const inputs = { metadata: { ...metadata, name: `${metadata.name}.files` }, data };
  const configMapName = sources.create(
    "ConfigMap",
    "files",
    (options) => new kubernetes.core.v1.ConfigMap(name, inputs, { ...options, ...disposable }),
  );
  return {
    mounts: fileMounts(files, configMapName, secretOfTexts(name, "files", texts, metadata, sources)),
    annotations: { "omega-platform/files": digestOf(plain) },
  };
}
