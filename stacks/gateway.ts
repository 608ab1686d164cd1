import type { GatewayArgs, GatewayRoute, RouteBackend } from "../components";
import { checkedFrom, defaultRouteName } from "../components/builder/gateway";
import type { GatewayModel } from "../components/builder/model";
import { originHost } from "../components/edge/region";
import { defaultGatewayName } from "../components/gateway/proxy";
import { allBackends } from "../components/gateway/routes";
import { listPlaces, type Places } from "../components/shared/arguments";
import type { ConfigurationError } from "./configuration/configuration-error";
import { isServing } from "./configuration/job-sections";
import type { StackSettings } from "./configuration/platform-config";
import type { GatewaySection, PlatformSections, RegionSection, Workload } from "./schema";
import { tenantArgs } from "./tenancy/tenants";

/** Also the name of its ServiceAccount, which services admit. */
export const gatewayName = defaultGatewayName;

type RoutedService = Pick<Workload, "name" | "port" | "routes" | "pool">;

/** The routes of all services, in the services' order. */
export function routesOf(services: readonly RoutedService[]): GatewayRoute[] {
  // Another rule refuses routes to a service without a port.
  const portOf = (name: string) => services.find((service) => service.name === name && isServing(service))?.port;
  const withPorts = (backends: readonly RouteBackend[]) =>
    backends.map((backend) => {
      const port = portOf(backend.service);
      return { ...backend, port };
    });
  const taken = new Set<string>();
  const routes = services.flatMap((service) =>
    service.routes.map(({ backends = [{ service: service.name }], ...route }) => ({
      ...route,
      name: route.name ?? defaultRouteName(service.name, route, taken),
      backends,
    })),
  );
  const pools = services.filter(({ pool }) => pool !== undefined);
  return routes.map((route) => {
    const tierBackends = tiersOf(route, routes, pools).map((tier) => ({
      tier,
      backends: withPorts(route.backends.map((backend) => ({ ...backend, service: poolOr(backend.service, tier) }))),
    }));
    return {
      ...route,
      backends: withPorts(route.backends),
      tierBackends: tierBackends.length === 0 ? undefined : tierBackends,
    };
  });

  function poolOr(name: string, tier: string): string {
    return services.find(({ pool }) => pool?.of === name && pool.tier === tier)?.name ?? name;
  }
}

/** Tiers for which any version of the path has a pool. Otherwise a request with a tier and a version would match two rules. */
function tiersOf(
  { path, isPublic }: GatewayRoute,
  routes: readonly GatewayRoute[],
  services: readonly RoutedService[],
): string[] {
  if (isPublic === true || services.length === 0) return [];
  const reached = routes
    .filter((route) => route.path === path)
    .flatMap(({ backends }) => backends.map(({ service }) => service));
  const found = services.flatMap(({ pool }) => (pool !== undefined && reached.includes(pool.of) ? [pool.tier] : []));
  return [...new Set(found)];
}

/** Each service asks, and the routes take long to compute. Nobody changes a list of services. */
const routedNames = new WeakMap<readonly RoutedService[], Set<string>>();

export function isRouted(service: string, services: readonly RoutedService[]): boolean {
  let names = routedNames.get(services);
  if (names === undefined) {
    const backends = routesOf(services).flatMap((route) => allBackends(route));
    names = new Set(backends.map((backend) => backend.service));
    routedNames.set(services, names);
  }
  return names.has(service);
}

/** Arguments of the component, from the section. */
function gatewayArgs(
  section: GatewaySection,
): Omit<GatewayArgs, "namespace" | "issuer" | "routes" | "routesNamespace"> {
  const { sources, clientAuthority, authentication, limits, loadBalancer, trustedProxies, replicas, size } = section;
  const { certificateSecret, previews } = section;
  return {
    gatewayName,
    hosts: section.hosts,
    sources,
    limits,
    rawPaths: section.rawPaths,
    replicas,
    size,
    certificateSecretName: certificateSecret,
    previews: previews && { domain: previews.domain, certificateSecretName: previews.certificateSecret },
    trustedProxies,
    drainSeconds: section.drainSeconds,
    clientAuthority,
    authentication,
    loadBalancer,
  };
}

export function gatewayErrors({
  gateway,
  ingress,
  services,
  platform,
  preview,
}: PlatformSections): ConfigurationError[] {
  // A team's stack and a preview use the gateway of another stack.
  if ((gateway ?? ingress ?? platform) !== undefined || preview === true) return [];
  return placesOfRoutes(services).map((path) => ({
    path,
    reason: "needs the section gateway, which is missing, or ingress",
  }));
}

/** Path of each route in the stack file, in the order of `routesOf`. */
export const placesOfRoutes = (services: readonly RoutedService[]): string[] =>
  services.flatMap(({ routes }, index) => routes.map((_, position) => `services[${index}].routes[${position}]`));

/** The same for `placed`. A route without `backends` stands for its one backend. */
export function routePlaces(services: readonly RoutedService[]): Places {
  const places = placesOfRoutes(services);
  const routes = services.flatMap((service) => service.routes);
  const ofBackends = places.flatMap((place, index) =>
    routes[index]?.backends === undefined ? [[`routes[${index}].backends[0].service`, place]] : [],
  );
  return { ...listPlaces("routes", places), ...Object.fromEntries(ofBackends) };
}

export function gatewayModel(section: GatewaySection, config: StackSettings, region: RegionSection): GatewayModel {
  const { edge } = config;
  const { cidrBlock } = region;
  const { tenants, domain } = tenantArgs(config);
  return {
    settings: {
      ...gatewayArgs(section),
      hosts: section.hosts,
      authentication: section.authentication,
      rawPaths: section.rawPaths,
      namespace: section.namespace,
      edgeHost: edge && originHost(region.name, edge.zone),
      loadBalancer: checkedFrom(cidrBlock, section.loadBalancer),
    },
    tenancy: { tenants, tenantDomain: domain },
    acme: section.acme,
    cloudflareToken: config.secrets.acmeCloudflareToken,
    rateLimits: section.rateLimits,
  };
}
