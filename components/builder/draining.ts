/** How long a leaving pod goes on with its requests. */

import { defaultRouteTimeoutMilliseconds, type GatewayRoute } from "../gateway/routes";
import { callPolicy } from "../mesh/call-policy";
import { terminationDrainSeconds } from "../service/pod";
import type { Calls } from "./calls";
import type { RegionModel, Workload } from "./model";

const timeoutOf = ({ timeoutMilliseconds }: GatewayRoute): number =>
  timeoutMilliseconds ?? defaultRouteTimeoutMilliseconds;

function secondsFor(timeouts: readonly number[], { defaults }: RegionModel): number {
  const longest = defaults.drainsLongRequests ? Math.max(0, ...timeouts) : 0;
  return Math.max(terminationDrainSeconds, Math.ceil(longest / 1000));
}

export function serviceDrainSeconds(service: Workload, calls: Calls, model: RegionModel): number {
  const incoming = calls.callersOf(service).flatMap((caller) => caller.calls ?? []);
  const ofCalls = incoming.map((call) => callPolicy(call).timeoutMilliseconds);
  const ofRoutes = calls.routesTo(service).map(timeoutOf);
  const consumer = model.events?.contracts.find(({ name }) => name === service.name)?.consumer;
  const ofHandlers = 1000 * (consumer?.timeoutSeconds ?? 0);
  return service.settings.drainSeconds ?? secondsFor([...ofCalls, ...ofRoutes, ofHandlers], model);
}

export const gatewayDrainSeconds = (model: RegionModel): number =>
  model.gateway?.settings.drainSeconds ?? secondsFor(model.routes.map(timeoutOf), model);
