import type { EdgeRoute, EdgeSettings } from "./bindings";
import { holdOffSeconds } from "./edge-cache";
import { deadlineOf } from "./origin";
import { ownerName } from "./purge-tags";
import { routeFor } from "./requests";

/**
 * The seconds after its first purge at which a tag is purged, beginning with 0. The second purge removes what a lagging source, or a
 * request in flight, has put back. An owner whose cached answers may take longer than that gets a third one.
 */
export function purgeDelays(settings: EdgeSettings, owner: string): number[] {
  const { owners = [], routes } = settings;
  const isOwn = ({ path, host }: EdgeRoute): boolean => {
    const answering = routeFor(owners, path, host);
    return answering !== undefined && ownerName(answering) === owner;
  };
  const cached = routes.filter((route) => route.cached && isOwn(route));
  const longestMilliseconds = Math.max(0, ...cached.map((route) => deadlineOf(settings, route)));
  const longestSeconds = Math.ceil(longestMilliseconds / 1000);
  if (longestSeconds <= holdOffSeconds) return [0, holdOffSeconds];
  return [0, holdOffSeconds, holdOffSeconds + longestSeconds];
}
