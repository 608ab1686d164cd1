import { reachedFrom } from "../../components/builder/edge-regions";
import type { ReleaseArgs } from "../../components/service/release";
import type { StackSettings } from "../configuration/platform-config";
import { soleWriterRegion } from "../database/aurora";
import { withRegionChoices } from "../edge/regions";
import type { Workload } from "../schema";

/** Where a service gets no requests by design, its canary waits for none. The errors of its new pods still count. */
export function releaseInRegion(service: Workload, config: StackSettings): ReleaseArgs | undefined {
  const { release } = service;
  if (release?.requests === undefined || getsRequests(service, config)) return release;
  return { ...release, requests: 0 };
}

function getsRequests({ name, pool }: Workload, config: StackSettings): boolean {
  const { edge, region, services } = config;
  if (region !== undefined && edge?.drained.includes(region) === true) return false;
  // A tier may have no tenants.
  if (pool !== undefined) return false;
  const writer = soleWriterRegion(config);
  if (edge === undefined || writer === undefined || writer === region) return true;
  const isReadNear = ({ path }: { path: string }): boolean => {
    const routes = withRegionChoices([{ path, cached: false, readsNearest: false, queuesWrites: false }], edge, config);
    return routes.some((route) => route.path === path && route.readsWriter !== true);
  };
  const readNear = services.filter(({ routes }) => routes.some(isReadNear)).map((each) => each.name);
  return reachedFrom(readNear, services).has(name);
}
