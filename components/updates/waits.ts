/**
 * An order that holds for one update. Pulumi stores each `dependsOn`. If the next run registers the two resources in another order,
 * `--target` fails with "Duplicate resource URN". So these waits delay a registration, and store nothing.
 */

import * as pulumi from "@pulumi/pulumi";
import { rawValueOf } from "./engine";
import { withDescendants } from "./resource-tree";

/** No provider returns this property. In an update the SDK makes such a property unknown if the resource has failed or was skipped. */
const outcome = "__omegaOutcome";

const waits = new WeakMap<pulumi.Resource, pulumi.Resource[]>();

/** The inputs of a resource that others may wait for. The engine gets the same inputs as before. */
export const withOutcome = (props: pulumi.Inputs): pulumi.Inputs =>
  pulumi.runtime.isDryRun() ? props : { ...props, [outcome]: undefined };

/** What a resource waits for beside its `dependsOn`, as far as that is known by now. */
export const waitsOf = (resource: pulumi.Resource): pulumi.Resource[] => waits.get(resource) ?? [];

/**
 * The options of a resource that comes after these others and their children. It depends only on those that aren't known to have
 * succeeded, so that the engine skips it under `--continue-on-error`.
 */
export function waitingFor(
  { resource, opts }: Pick<pulumi.ResourceTransformationArgs, "resource" | "opts">,
  others: readonly pulumi.Resource[] | Promise<readonly pulumi.Resource[]>,
): pulumi.ResourceOptions {
  const failed = Promise.resolve(others).then(async (known) => {
    const awaited = known.flatMap(withDescendants).filter((each) => pulumi.CustomResource.isInstance(each));
    waits.set(resource, [...waitsOf(resource), ...awaited]);
    const successes = await Promise.all(awaited.map(hasSucceeded));
    return awaited.filter((_, index) => successes[index] !== true);
  });
  return pulumi.mergeOptions(opts, { dependsOn: failed });
}

/** Ends when the resource is registered. Undefined if its inputs lack `withOutcome`. */
export async function hasSucceeded(resource: pulumi.Resource): Promise<boolean | undefined> {
  await rawValueOf(resource.urn);
  if (pulumi.runtime.isDryRun()) return true;
  const property: unknown = Reflect.get(resource, outcome);
  if (!pulumi.Output.isInstance(property)) return undefined;
  const isKnown: Promise<boolean> = Reflect.get(property, "isKnown");
  return isKnown.catch(() => false);
}
