/** Where a program has the builder's parts: each below the object of its class, and named after it. */

import type * as pulumi from "@pulumi/pulumi";
import type { Place, Placement } from "../builder/placement";
import { transformLast } from "../updates/resource-tree";
import type { Declarations, Declared } from "./declarations";
import { present } from "./present";

/** @param parentOf returns the parent of a member's children, which is the member itself unless another mesh has their URNs */
export function programPlacement(declared: Declarations, parentOf: (member: Declared) => pulumi.Resource): Placement {
  const { mesh } = declared;
  const services = new Map(declared.services.map((service) => [service.workload.name, service]));
  let interceptor: pulumi.ResourceTransformation | undefined;
  const intercepted: pulumi.ResourceTransformation = (registration) => interceptor?.(registration);
  const at = (parent: pulumi.Resource, name: string): Place => {
    transformLast(parent, intercepted);
    return { name, prefix: `${name}-`, options: { parent } };
  };
  const ofMember = (part: Parameters<Declarations["memberOf"]>[0]): Place => {
    const member = present(declared.memberOf(part));
    return at(parentOf(member), member.name ?? member.resourceName);
  };
  return {
    // The members have the cluster's provider, and their children get it from them.
    cluster: { options: {}, withCloudObjects: {}, defaults: [] },
    intercept: (transformation) => {
      interceptor = transformation;
    },
    of: (part) => {
      switch (part) {
        case "cache":
        case "events":
        case "gateway":
        case "edge":
          return ofMember(part);
        case "authority":
          // Issuers belong to the cluster, so two meshes in it need different names.
          return at(parentOf(mesh), `${mesh.namespace}-stores`);
        case "contracts":
          return at(mesh.resource, `${mesh.resourceName}-registry`);
        default:
          return at(mesh.resource, mesh.resourceName);
      }
    },
    ofDatabase: ofMember,
    ofWorkload: (name) => {
      const { resource, resourceName } = present(services.get(name));
      return at(resource, resourceName);
    },
  };
}
