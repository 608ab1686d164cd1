import { Egress, egressProblems, httpHostPaths } from "../../components/service/egress";
import { placed } from "../../components/shared/arguments";
import type { ConfigurationError } from "./configuration-error";
import { isDedicated } from "./isolation";
import type { PlatformConfig } from "./platform-config";
import type { PlatformSections } from "../schema";

/** Ranges that the egress `public` must not reach, whether they are private or not. Regions may be peered. */
export function clusterCidrs({ cluster, regions, relatedStacks }: PlatformConfig): string[] {
  return [
    ...(cluster.cidrs ?? []),
    ...regions.flatMap(({ cidrBlock }) => cidrBlock ?? []),
    ...(relatedStacks.joined?.platform.clusterCidrs ?? []),
  ];
}

export function egressErrors({ services }: Pick<PlatformSections, "services">): ConfigurationError[] {
  return services.flatMap((service, index) => {
    // A pool has the settings of its service.
    if (service.egress !== Egress.Public || service.pool !== undefined) return [];
    const at = `services[${index}]`;
    if (isDedicated(service)) {
      return [{ path: `${at}.egress`, reason: "is public, and its isolation is dedicated: list its externalHosts" }];
    }
    return placed(at, egressProblems(service, httpHostPaths("externalHosts", service.externalHosts)));
  });
}
