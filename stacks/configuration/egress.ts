import { Egress, ExternalProtocol } from "../../components";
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
    const reason = "must be tls with egress public, where calls may bypass the proxy that encrypts http: call https://";
    return service.externalHosts.flatMap(({ host, protocol = ExternalProtocol.Http }, position) =>
      protocol === ExternalProtocol.Http
        ? [{ path: `${at}.externalHosts[${position}].protocol`, reason: `${reason}${host}` }]
        : [],
    );
  });
}
