import { namesIssuer } from "../../stack-file/ingress-controllers";
import { listAt, recordAt, textAt } from "../shared/property-path";
import { isObject } from "../shared/properties";
import type { PlannedResource } from "./plan";
import { kindOf } from "../shared/urn";

/** Fields with the name of a Secret: in pods, certificate issuers, receivers of alerts, Kafka's mirrors, and PostgreSQL's backups. */
const referenceFields = [
  ...["secretKeyRef", "secret", "apiTokenSecretRef", "routingKey", "apiURL", "urlSecret"],
  ...["passwordSecret", "accessKeyId", "secretAccessKey"],
];

/** Fields with several: of pods' registries, and of a gateway's listeners. */
const referenceLists = ["imagePullSecrets", "certificateRefs"];

interface Reference {
  name: string;
  key?: string;
}

/** Secrets that an object needs before it works. */
function references(value: unknown, found: Reference[] = []): Reference[] {
  if (typeof value !== "object" || value === null) return found;
  for (const [field, child] of Object.entries(value)) {
    if (referenceFields.includes(field) && isObject(child) && child.optional !== true) {
      const { name = child.secretName, key } = child;
      if (typeof name === "string") found.push({ name, ...(typeof key === "string" && { key }) });
    }
    if (referenceLists.includes(field) && Array.isArray(child)) {
      for (const secret of child)
        if (isObject(secret) && typeof secret.name === "string") found.push({ name: secret.name });
    }
    references(child, found);
  }
  return found;
}

/** cert-manager makes those of an Ingress that names an issuer. */
function ingressCertificates({ type, props }: PlannedResource): Reference[] {
  if (kindOf(type) !== "Ingress" || namesIssuer(recordAt(props, "metadata.annotations"))) return [];
  return listAt(props, "spec.tls").flatMap((entry) => {
    const name = textAt(entry, "secretName");
    return name === undefined ? [] : { name };
  });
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
    case "ExternalSecret":
      return textAt(props, "spec.target.name") ?? textAt(props, "metadata.name");
    case "Certificate":
      // Hosts that aren't known yet make the whole spec unknown. The platform names each certificate after its Secret.
      return textAt(props, "spec.secretName") ?? textAt(props, "metadata.name");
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
    for (const { name, key } of [...references(resource.props), ...ingressCertificates(resource)]) {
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
