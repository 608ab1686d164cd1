/** A Kubernetes object that only changes its name or its parent in the stack is kept. Pulumi would create it again, and then delete it. */

import { setImmediate } from "node:timers/promises";
import type * as pulumi from "@pulumi/pulumi";
import { append } from "../../shared/grouping";
import { unwrapped } from "../../shared/inputs";
import { perRun } from "../../shared/run-state";
import { keyOf, kindOf, type StoredResource, textAt, valueAt } from "../../shared/stored-state";
import { valuesOf } from "../../updates/engine";
import type { History } from "../history/history";

/** For each run of a program, the keys of the resources that its regions have created. */
const createdInRun = perRun(() => new Set<string>());

export class RenamedObjects {
  private readonly created = createdInRun();
  /** The components' objects, by their own type. */
  private readonly candidates = new Map<string, StoredResource[]>();

  /** @param namespaces the region's own */
  constructor(
    { stack, namespace }: History,
    private readonly namespaces: ReadonlySet<string>,
  ) {
    // The state doesn't say which cluster an object is in. Two namespaces of one name are in two clusters.
    const copies = stack.ofKind("Namespace").filter(({ outputs }) => textAt(outputs, "metadata", "name") === namespace);
    if (namespace === undefined || copies.filter(({ types }) => types.includes("omega:")).length > 1) return;
    for (const resource of stack.resources.filter(({ types }) => types.includes("omega:"))) {
      append(this.candidates, resource.types.slice(resource.types.lastIndexOf("$") + 1), resource);
    }
  }

  /**
   * Gets each resource that the builder creates. Returns its options.
   *
   * @param types of its URN
   * @param isStored whether the state has that URN
   */
  apply(
    { type, name, props, opts }: pulumi.ResourceTransformationArgs,
    types: string,
    isStored: boolean,
  ): pulumi.ResourceOptions {
    this.created.add(keyOf(types, name));
    const candidates = this.candidates.get(type);
    const isObject = type.startsWith("kubernetes:") && types.includes("omega:") && opts.id === undefined;
    if (isStored || !isObject || candidates === undefined) return opts;
    const alias = this.formerUrn(kindOf(type), props.metadata, candidates).then((urn) => urn ?? {});
    return { ...opts, aliases: [...(opts.aliases ?? []), alias] };
  }

  private async formerUrn(
    kind: string,
    metadata: unknown,
    candidates: readonly StoredResource[],
  ): Promise<string | undefined> {
    const identity = unwrapped(metadata, (known) => [valueAt(known, "name"), valueAt(known, "namespace") ?? ""]);
    const [name, namespace] = (await valuesOf<[string?, string?]>(identity)) ?? [];
    if (name === undefined || !this.namespaces.has((kind === "Namespace" ? name : namespace) ?? "")) return undefined;
    // By then all regions of the program have created their resources.
    await setImmediate();
    const same = candidates.filter(
      ({ outputs }) =>
        textAt(outputs, "metadata", "name") === name && (textAt(outputs, "metadata", "namespace") ?? "") === namespace,
    );
    const [only, ...others] = same;
    return only === undefined || others.length > 0 || this.created.has(keyOf(only.types, only.name))
      ? undefined
      : only.urn;
  }
}
