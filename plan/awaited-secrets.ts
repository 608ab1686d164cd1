import { valueAtPath } from "./shared/property-path";
import { isObject } from "./shared/properties";
import type { PlannedResource } from "./plan";
import { kindOf } from "./shared/urn";

function textAt(value: unknown, path: string): string | undefined {
  const found = valueAtPath(value, path);
  return typeof found === "string" ? found : undefined;
}

/** Fields with the name of a Secret: in pods, certificate issuers, receivers of alerts, and Kafka's mirrors. */
const referenceFields = [
  ...["secretKeyRef", "secret", "apiTokenSecretRef", "routingKey", "apiURL", "urlSecret"],
  "passwordSecret",
];

/** Fields with several: of pods' registries, and of a gateway's listeners. */
const referenceLists = ["imagePullSecrets", "certificateRefs"];

/** Secrets that an object needs before it works. */
function* references(value: unknown): Generator<{ name: string; key?: string }> {
  if (Array.isArray(value)) for (const item of value) yield* references(item);
  if (!isObject(value)) return;
  for (const field of referenceFields) {
    const reference = value[field];
    const name = textAt(reference, "name") ?? textAt(reference, "secretName");
    const key = textAt(reference, "key");
    if (name !== undefined && valueAtPath(reference, "optional") !== true)
      yield { name, ...(key !== undefined && { key }) };
  }
  for (const field of referenceLists) {
    const secrets = value[field];
    if (!Array.isArray(secrets)) continue;
    for (const secret of secrets) {
      const name = textAt(secret, "name");
      if (name !== undefined) yield { name };
    }
  }
  for (const child of Object.values(value)) yield* references(child);
}

/**
 * Name of the Secret that a resource is or creates.
 *
 * @param userPrefix of the Secrets that Kafka's user operator creates
 */
function madeBy({ type, props }: PlannedResource, userPrefix: string): string | undefined {
  switch (kindOf(type)) {
    case "Secret":
      return textAt(props, "metadata.name");
    case "Certificate":
      return textAt(props, "spec.secretName");
    case "KafkaUser":
      return `${userPrefix}${textAt(props, "metadata.name")}`;
    default:
      return undefined;
  }
}

/** Secrets that a plan's resources need, but none of them creates: `namespace/name: keys`. */
export function awaitedSecrets(resources: PlannedResource[]): string[] {
  const inCluster = resources
    .filter(({ type }) => type.startsWith("kubernetes:"))
    .map((resource) => ({ resource, namespace: textAt(resource.props, "metadata.namespace") ?? "default" }));
  const kafka = resources.find(({ type }) => kindOf(type) === "Kafka");
  const userPrefix = textAt(kafka?.props, "spec.entityOperator.userOperator.secretPrefix") ?? "";
  const made = new Set(inCluster.map(({ resource, namespace }) => `${namespace}/${madeBy(resource, userPrefix)}`));
  const awaited = new Map<string, Set<string>>();
  for (const { resource, namespace } of inCluster) {
    for (const { name, key } of references(resource.props)) {
      const place = `${namespace}/${name}`;
      if (made.has(place)) continue;
      const keys = awaited.get(place) ?? new Set();
      awaited.set(place, key === undefined ? keys : keys.add(key));
    }
  }
  return [...awaited]
    .sort(([one], [other]) => one.localeCompare(other))
    .map(([place, keys]) => (keys.size === 0 ? place : `${place}: ${[...keys].sort().join(", ")}`));
}
