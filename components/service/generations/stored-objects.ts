import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { isRecord } from "../../shared/records";
import type { StoredResources } from "../../shared/stored-resources";
import { revealed } from "../../shared/stored-state";

/** What pods read of a ConfigMap or Secret. */
export interface Content {
  data?: Record<string, string>;
  binaryData?: Record<string, string>;
  stringData?: Record<string, string>;
}

export const contentFields = ["data", "binaryData", "stringData"] as const;

/** A Kubernetes object in the stack's state. */
export interface StoredObject extends Content {
  /** Its name in the stack. */
  resourceName: string;
  apiVersion: string;
  kind: string;
  metadata: Pick<kubernetes.types.output.meta.v1.ObjectMeta, "name" | "namespace" | "creationTimestamp" | "generation">;
  spec?: unknown;
  status?: { conditions?: { type: string; status: string }[] };
}

/**
 * @param urnPrefix what their URNs have before their own type
 * @param isWanted gets each one's name in the stack
 */
export function storedObjects(
  resources: StoredResources,
  urnPrefix: string,
  isWanted: (resourceName: string) => boolean,
): StoredObject[] {
  return Object.entries(resources).flatMap(([urn, outputs]) => {
    if (!urn.startsWith(`${urnPrefix}kubernetes:`)) return [];
    const resourceName = urn.slice(urn.indexOf("::", urnPrefix.length) + "::".length);
    if (!isWanted(resourceName)) return [];
    const object = revealed({ ...outputs, resourceName });
    return isObject(object) ? [object] : [];
  });
}

const isObject = (value: unknown): value is StoredObject => isRecord(value) && isRecord(value.metadata);

/** Registers an object of an earlier update as it is, so that this update doesn't delete it. */
export function keep(object: StoredObject, options: pulumi.CustomResourceOptions): pulumi.Resource {
  const { resourceName, apiVersion, kind, data, binaryData, spec } = object;
  const metadata = { name: object.metadata.name, namespace: object.metadata.namespace };
  // The inputs count only if a refresh has just found it missing.
  const unchanged = { ...options, ignoreChanges: ["metadata", "spec", "immutable", "type", ...contentFields] };
  if (kind === "ConfigMap")
    return new kubernetes.core.v1.ConfigMap(resourceName, { metadata, data, binaryData }, unchanged);
  if (kind === "Secret")
    return new kubernetes.core.v1.Secret(resourceName, { metadata, data: pulumi.secret(data ?? {}) }, unchanged);
  return new kubernetes.apiextensions.CustomResource(resourceName, { apiVersion, kind, metadata, spec }, unchanged);
}
