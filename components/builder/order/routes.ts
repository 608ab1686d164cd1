/** A route waits for its backends, and leaves the gateway before they go. */

import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { Gateway } from "../../gateway/gateway";
import { allBackends, type GatewayRoute } from "../../gateway/routes";
import { disposable } from "../../shared/protection";
import { kindOf, listAt, type StoredResource, textAt } from "../../shared/stored-state";
import type { History } from "../history/history";
import type { RegionModel } from "../model";

const backendsOf = (route: GatewayRoute): string[] => allBackends(route).map(({ service }) => service);

const storedBackends = ({ outputs }: StoredResource): string[] =>
  listAt(outputs, "spec", "rules")
    .flatMap((rule) => listAt(rule, "backendRefs"))
    .flatMap((backend) => textAt(backend, "name") ?? []);

/** Whether a route of the stack led to this service after the last update. */
export const hadRouteTo = (service: string, { stack }: History): boolean =>
  stack.ofKind("HTTPRoute").some((route) => storedBackends(route).includes(service));

/** The routes that the gateway of this name served after the last update, by their own names. */
function storedRoutes(gateway: string, history: History): Map<string, StoredResource> {
  const prefix = `${gateway}-route-`;
  const served = history
    .of("gateway")
    .ofKind("HTTPRoute")
    .filter(({ name, outputs }) => name.startsWith(prefix) && listAt(outputs, "spec", "parentRefs").length > 0);
  return new Map(served.map((route) => [route.name.slice(prefix.length), route]));
}

/**
 * For the children of the gateway of this name. A route gets requests at once, so it waits for its services and for the gateway's path
 * to them.
 */
export function afterBackends(
  gateway: string,
  { routes }: RegionModel,
  services: ReadonlyMap<string, pulumi.Resource>,
): pulumi.ResourceTransformation {
  const componentsOf = (route: GatewayRoute): pulumi.Resource[] =>
    backendsOf(route).flatMap((name) => services.get(name) ?? []);
  const byName = new Map(routes.map((route) => [`${gateway}-route-${route.name}`, route]));
  const paths: pulumi.Resource[] = [];
  return ({ resource, type, name, props, opts }) => {
    const kind = kindOf(type);
    if (kind === "NetworkPolicy") paths.push(resource);
    const route = kind === "HTTPRoute" ? byName.get(name) : undefined;
    if (route === undefined) return undefined;
    const dependsOn = [...componentsOf(route), ...paths];
    return { props, opts: pulumi.mergeOptions(opts, { dependsOn }) };
  };
}

/**
 * Pulumi would delete a route at the same moment as its service's policies and pods, and the gateway learns of that a little later. So
 * a route whose service gets no more requests is first detached from the gateway. The next update deletes it.
 *
 * @returns a line about each such route
 */
export function detachFormerRoutes(
  name: string,
  gateway: Gateway,
  { routes, namespace }: RegionModel,
  history: History,
): string[] {
  const routed = new Set(routes.flatMap(backendsOf));
  const leaving = [...storedRoutes(name, history)].filter(([routeName, route]) => {
    const losesBackend = storedBackends(route).some((backend) => !routed.has(backend));
    const isHere = textAt(route.outputs, "metadata", "namespace") === namespace;
    return !Object.hasOwn(gateway.routes, routeName) && losesBackend && isHere;
  });
  return leaving.map(([, { name: resourceName, outputs }]) => {
    const metadata = { name: textAt(outputs, "metadata", "name"), namespace };
    const args = { apiVersion: "gateway.networking.k8s.io/v1", kind: "HTTPRoute", metadata, spec: { parentRefs: [] } };
    const options = { parent: gateway, dependsOn: Object.values(gateway.routes), ...disposable };
    new kubernetes.apiextensions.CustomResource(resourceName, args, options);
    return `HTTPRoute ${String(metadata.name)}, detached from the gateway`;
  });
}
