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
