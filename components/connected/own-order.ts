import type * as pulumi from "@pulumi/pulumi";
import { allBackends } from "../gateway/routes";
import { reachedFrom } from "../shared/reached";
import type { Declarations } from "./declarations";
import { registrations } from "./registrations";

/** For each service and job, those that the program's `dependsOn` puts before it, also by way of other components. */
export function ownOrder(declared: Declarations): Map<string, string[]> {
  const { services } = declared;
  const related = relatedMembers(declared);
  const run = registrations();
  const edgesOf = (resource: pulumi.Resource): pulumi.Resource[] => [
    ...run.awaitedBy(resource),
    ...(related.get(resource) ?? []),
  ];
  return new Map(
    services.map(({ resource, workload }) => {
      const reached = reachedFrom(resource, edgesOf);
      const earlier = services.filter((other) => reached.has(other.resource));
      return [workload.name, earlier.map((other) => other.workload.name)];
    }),
  );
}

/** What the builder has a member wait for, whatever the program says. */
function relatedMembers({
  services,
  gateway,
  routes,
  cache,
  edge,
}: Declarations): Map<pulumi.Resource, pulumi.Resource[]> {
  const related = new Map<pulumi.Resource, pulumi.Resource[]>(
    services.map(({ resource, stores }) => [resource, [...stores]]),
  );
  const router = gateway ?? routes;
  if (router === undefined) return related;
  const backends = router.routes.flatMap(allBackends).map(({ service }) => service);
  const routed = services.filter(({ workload }) => backends.includes(workload.name));
  const awaited = cache === undefined ? routed : [...routed, cache];
  related.set(
    router.resource,
    awaited.map(({ resource }) => resource),
  );
  if (edge !== undefined) related.set(edge.resource, [router.resource]);
  return related;
}
