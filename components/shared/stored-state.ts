import * as pulumi from "@pulumi/pulumi";
import { isRecord } from "./records";
import type { StoredResources } from "./stored-resources";
import { append } from "./grouping";

/** A resource as the last update left it. */
export interface StoredResource {
  urn: string;
  /** The types of its parents and its own, as in the URN: `omega:index:Mesh$omega:index:MeshNamespace`. */
  types: string;
  /** The last word of its own type, e.g. `Deployment`. */
  kind: string;
  /** Its name in the stack. */
  name: string;
  /** Secrets are still wrapped: see `revealed`. */
  outputs: Record<string, unknown>;
}

/** Resources of the stack's state. */
export class StoredState {
  private readonly byKind = new Map<string, StoredResource[]>();
  private readonly byKey: Map<string, StoredResource>;

  constructor(readonly resources: readonly StoredResource[]) {
    this.byKey = new Map(resources.map((resource) => [keyOf(resource.types, resource.name), resource]));
    for (const resource of resources) append(this.byKind, resource.kind, resource);
  }

  static of(resources: StoredResources): StoredState {
    const all = Object.entries(resources).map(([urn, outputs]) => {
      const [_stack, _project, types = "", ...name] = urn.split("::");
      return { urn, types, kind: kindOf(types), name: name.join("::"), outputs };
    });
    return new StoredState(all);
  }

  get(types: string, name: string): StoredResource | undefined {
    return this.byKey.get(keyOf(types, name));
  }

  ofKind(kind: string): readonly StoredResource[] {
    return this.byKind.get(kind) ?? [];
  }

  /** The outputs of the resource with this kind and this name in the stack. */
  outputsOf(kind: string, name: string): unknown {
    return revealed(this.ofKind(kind).find((resource) => resource.name === name)?.outputs);
  }

  filter(isWanted: (resource: StoredResource) => boolean): StoredState {
    return new StoredState(this.resources.filter(isWanted));
  }
}

/** A URN without its stack and project. */
export const keyOf = (types: string, name: string): string => `${types}::${name}`;

export const kindOf = (type: string): string => type.slice(type.lastIndexOf(":") + 1);

/** The value without the wrappers that the engine puts around secrets. */
export function revealed(value: unknown): unknown {
  const plain: unknown = pulumi.runtime.unwrapRpcSecret(value);
  if (plain !== value) return revealed(plain);
  if (Array.isArray(value)) return value.map(revealed);
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, revealed(inner)]));
}

/** The value at a path of keys. Undefined if any of them is missing. */
export const valueAt = (value: unknown, ...path: (string | number)[]): unknown =>
  path.reduce(
    (inner, key) => (typeof inner === "object" && inner !== null ? Reflect.get(inner, key) : undefined),
    value,
  );

export function textAt(value: unknown, ...path: (string | number)[]): string | undefined {
  const found = revealed(valueAt(value, ...path));
  return typeof found === "string" ? found : undefined;
}

export function listAt(value: unknown, ...path: (string | number)[]): unknown[] {
  const found = valueAt(value, ...path);
  return Array.isArray(found) ? found : [];
}
