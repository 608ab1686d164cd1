import type { StackSettings } from "./platform-config";

/** Ranges that the egress `public` must not reach, whether they are private or not. Regions may be peered. */
export function clusterCidrs({ cluster, regions, relatedStacks }: StackSettings): string[] {
  return [
    ...(cluster.cidrs ?? []),
    ...regions.flatMap(({ cidrBlock }) => cidrBlock ?? []),
    ...(relatedStacks.joined?.platform.clusterCidrs ?? []),
  ];
}
