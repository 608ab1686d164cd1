/** Where a program has the builder's parts: each below the object of its class, and named after it. */

import type * as pulumi from "@pulumi/pulumi";
import type { Place, Placement } from "../builder/placement";
import type { Declarations, Declared } from "./declarations";
import { present } from "./present";

const below = ({ resource, resourceName }: Declared, name = resourceName): Place => ({
  name,
  prefix: `${name}-`,
  options: { parent: resource },
});

export function programPlacement(declared: Declarations): Placement {
  const { mesh } = declared;
  const services = new Map(declared.services.map((service) => [service.workload.name, service]));
  const transformations: pulumi.ResourceTransformation[] = [];
  return {
    // The members have the cluster's provider, and their children get it from them.
    cluster: { options: { transformations }, withCloudObjects: { transformations }, defaults: [] },
    intercept: (transformation) => void transformations.push(transformation),
    of: (part) => {
      switch (part) {
        case "cache":
        case "events":
        case "gateway":
        case "edge":
          return below(present(declared[part]));
        case "authority":
          // Issuers belong to the cluster, so two meshes in it need different names.
          return below(mesh, `${mesh.namespace}-stores`);
        case "contracts":
          return below(mesh, `${mesh.resourceName}-registry`);
        default:
          return below(mesh);
      }
    },
    ofDatabase: ({ namespace }) => below(present(declared.databases.find((each) => each.namespace === namespace))),
    ofWorkload: (name) => below(present(services.get(name))),
  };
}
