/** The tree of a program's resources. The SDK has it, but leaves it out of its types, and tells a URN only after the registration. */

import * as pulumi from "@pulumi/pulumi";

const stackType = "pulumi:pulumi:Stack";

/** The types of a resource's parents and its own, as its URN will have them. Empty for the stack itself. */
export function typesOf(resource: pulumi.Resource | undefined): string {
  if (resource === undefined || pulumi.resourceType(resource) === stackType) return "";
  const parent: pulumi.Resource | undefined = Reflect.get(resource, "__parentResource");
  return typesBelow(parent, pulumi.resourceType(resource));
}

/** The same for a resource of this type that doesn't exist yet. */
export function typesBelow(parent: pulumi.Resource | undefined, type: string): string {
  const above = typesOf(parent);
  return above === "" ? type : `${above}$${type}`;
}

/** The resource, its parent, and so on up to the stack. */
export function withAncestors(resource: pulumi.Resource): pulumi.Resource[] {
  const parent: pulumi.Resource | undefined = Reflect.get(resource, "__parentResource");
  return parent === undefined ? [resource] : [resource, ...withAncestors(parent)];
}

/** What `dependsOn` finds in a resource: the resource, and all that is below it if it is a component. */
export function withDescendants(resource: pulumi.Resource): pulumi.Resource[] {
  if (!pulumi.ComponentResource.isInstance(resource)) return [resource];
  return [resource, ...childrenOf(resource).flatMap(withDescendants)];
}

function childrenOf(parent: pulumi.Resource): pulumi.Resource[] {
  const children: Set<pulumi.Resource> | undefined = Reflect.get(parent, "__childResources");
  return [...(children ?? [])];
}

/** `hideFromParent` for the children that a function creates. Returns those children. */
export function hiddenChildren(parent: pulumi.Resource, create: () => unknown): pulumi.Resource[] {
  const earlier = childrenOf(parent);
  create();
  const created = childrenOf(parent).filter((child) => !earlier.includes(child));
  for (const child of created) hideFromParent(child, parent);
  return created;
}

/** Takes a new resource out of what `dependsOn` finds in its parent. Its URN stays. */
export function hideFromParent(resource: pulumi.Resource, parent: pulumi.Resource | undefined): void {
  if (parent === undefined) return;
  // A transformation runs before the resource is added to its parent. `dependsOn` looks at the children several microtasks later.
  queueMicrotask(() => {
    const children: Set<pulumi.Resource> | undefined = Reflect.get(parent, "__childResources");
    children?.delete(resource);
  });
}

/** Applies a transformation to what is created below a resource from now on, after those that the user gave to it and its parents. */
export function transformLast(parent: pulumi.Resource, transformation: pulumi.ResourceTransformation): void {
  const inherited: pulumi.ResourceTransformation[] = Reflect.get(parent, "__transformations") ?? [];
  const others = inherited.filter((each) => each !== transformation);
  Reflect.set(parent, "__transformations", [...others, transformation]);
}

/**
 * Calls the listener when the program's function has returned. Returns a function that cancels that. Outside a program, as in a unit
 * test, it does nothing.
 */
export function onProgramEnd(listener: (exported?: unknown) => void): () => void {
  const stack = pulumi.runtime.getStackResource();
  if (stack === undefined) return () => {};
  // The stack's constructor runs the program's first statements, and has this promise only afterwards.
  const returned = Promise.resolve().then((): unknown => Reflect.get(stack, "__data"));
  let isCancelled = false;
  const notify = (exported?: unknown): void => {
    if (!isCancelled) listener(exported);
  };
  void returned.then(notify, () => notify());
  // That promise also waits for the exported Outputs, which may wait for the listener. Then Node runs out of work.
  const onIdle = (): void => notify();
  process.once("beforeExit", onIdle);
  return () => {
    isCancelled = true;
    process.off("beforeExit", onIdle);
  };
}
