import type * as pulumi from "@pulumi/pulumi";
import { CertificateIssuer } from "../certificates/certificate-issuer";
import { CounterStore } from "../gateway/counter-store";
import { Gateway } from "../gateway/gateway";
import type { GatewayArgs, GatewayGuest, LoadBalancer } from "../gateway/gateway-args";
import { GuestRoutes } from "../gateway/guest-routes";
import { defaultGatewayName, gatewayWorkload } from "../gateway/proxy";
import { RateLimiter } from "../gateway/rate-limiter";
import { isLabel } from "../gateway/route-problems";
import { allBackends, type GatewayRoute } from "../gateway/routes";
import { MeshNamespace } from "../mesh/mesh-namespace";
import { textDigest } from "../service/configuration-digest";
import { ClusterSecret } from "../shared/cluster-secret";
import type { LimiterPlace, RegionCache } from "./cache";
import { gatewayDrainSeconds } from "./draining";
import { revisionOf } from "./istio-revision";
import type { GatewayModel, RegionModel } from "./model";
import type { UpdateOrder } from "./order/update-order";
import { inCluster } from "./placement";
import { listServedRoutes } from "./served-routes";
import type { Site } from "./site";
import { teamNamespace } from "./teams/parties";
import { derived } from "../shared/inputs";
import { announceGateway } from "../gateway/announcement";
import { ResourcesPreset, smallPreset } from "./presets";

export interface RegionGateway {
  namespace: MeshNamespace;
  /** Undefined if a Secret has the certificate. */
  issuer: CertificateIssuer | undefined;
  rateLimiter: RateLimiter;
  gateway: Gateway;
}

interface GatewayRelations {
  /** The replicated cache, beside which the counters are kept. Without one they are in a single `CounterStore`. */
  cache: RegionCache | undefined;
  services: ReadonlyMap<string, pulumi.Resource>;
  order: UpdateOrder;
}

/** Creates a gateway with its namespace, certificates and rate limits. */
export function buildGateway(
  gateway: GatewayModel,
  site: Site,
  { cache, services, order }: GatewayRelations,
): RegionGateway {
  const { model, placement, operators, namespaces } = site;
  const { settings } = gateway;
  const place = placement.of("gateway");
  const { prefix = "" } = place;
  const beforePods = inCluster(placement, place, [...operators.istio, ...operators.priorities]);
  const namespace = new MeshNamespace(
    settings.namespace,
    { name: settings.namespace, istioRevision: revisionOf(model) },
    beforePods,
  );
  const inNamespace = inCluster(placement, place, [namespace, ...operators.gatewayApi, ...operators.certManager]);
  const issuer = createIssuer(gateway, prefix, namespace, inNamespace);
  const limiter = { name: settings.namespace, namespace, options: inNamespace };
  const { ownTiersOnly, minReadySeconds } = model.defaults;
  const isSmall = model.resourcesPreset === ResourcesPreset.Small;
  const resources = isSmall ? smallPreset.rateLimiter : undefined;
  const rateLimits = { resources, minReadySeconds, ...gateway.rateLimits, ownTiersOnly };
  const rateLimiter = createRateLimiter(rateLimits, prefix, limiter, cache);
  const args = {
    ...settings,
    ...(settings.tenants === undefined ? gateway.tenancy : {}),
    hosts: withEdgeHost(settings),
    namespace: namespace.namespaceName,
    issuer: issuer?.reference,
    routes: model.routes,
    size: settings.size ?? (isSmall ? smallPreset.gateway.size : undefined),
    minReadySeconds,
    drainSeconds: gatewayDrainSeconds(model),
    asksForTokens: model.defaults.asksForTokens,
    passesHealthPath: model.defaults.passesHealthPath,
    streamsBodies: model.defaults.streamsBodies,
    readsTenantLists: model.defaults.readsTenantLists,
    guests: guestsOf(model),
    routesNamespace: namespaces.shared.namespaceName,
  };
  const dependsOn = [inNamespace.dependsOn, issuer ?? [], rateLimiter].flat();
  // Its load balancer would outlive the cluster, so it must be deleted first.
  const { withCloudObjects } = placement.cluster;
  const transformations = [order.forGateway(place.name, services), ...(withCloudObjects.transformations ?? [])];
  const component = new Gateway(place.name, args, {
    ...withCloudObjects,
    ...place.options,
    dependsOn,
    transformations,
  });
  order.afterGateway(place.name, component);
  announceGateway(component, issuer && gateway.acme);
  return { namespace, issuer, rateLimiter, gateway: component };
}

/** The hosts of a route that names none. Visitors of tenants' hosts come by the edge's host. */
export const withEdgeHost = ({ hosts, edgeHost }: Pick<GatewayArgs, "hosts" | "edgeHost">): GatewayArgs["hosts"] =>
  edgeHost === undefined ? hosts : derived([hosts, edgeHost], ([own, further]) => [...own, further]);

/** Teams with routes of their own. */
const guestsOf = ({ teams = [], namespace }: RegionModel): GatewayGuest[] =>
  teams.flatMap(({ name, routes }) =>
    routes.length === 0 ? [] : { namespace: teamNamespace(namespace, name), routes },
  );

/** Creates the routes of a team's stack, at the gateway of its region. */
export function buildGuestRoutes(
  { model, placement, namespaces: { shared } }: Site,
  services: ReadonlyMap<string, pulumi.Resource>,
): void {
  const { routes, joined } = model;
  const ofRegion = joined?.platform.gateway;
  if (joined === undefined || ofRegion === undefined || routes.length === 0) return;
  const place = placement.of("routes");
  const gateway = { namespace: ofRegion.namespace, hosts: model.routeHosts ?? withEdgeHost(ofRegion) };
  const backends = routes.flatMap(allBackends).flatMap(({ service }) => services.get(service) ?? []);
  const options = inCluster(placement, place, [shared, ...backends]);
  new GuestRoutes(place.name, { namespace: shared.namespaceName, gateway, routes: listServedRoutes(model) }, options);
}

function createIssuer(
  { settings, acme, cloudflareToken }: GatewayModel,
  prefix: string,
  { namespaceName: namespace }: MeshNamespace,
  options: pulumi.ComponentResourceOptions,
): CertificateIssuer | undefined {
  if (settings.certificateSecretName !== undefined) return undefined;
  if (acme?.cloudflareToken !== undefined && cloudflareToken !== undefined) {
    const { secretName, key } = acme.cloudflareToken;
    new ClusterSecret(
      `${prefix}acmeCloudflareToken`,
      { namespace, secretName, data: { [key]: cloudflareToken } },
      options,
    );
  }
  return new CertificateIssuer(`${prefix}certificates`, { namespace, acme }, options);
}

function createRateLimiter(
  rateLimits: GatewayModel["rateLimits"],
  prefix: string,
  limiter: LimiterPlace,
  cache: RegionCache | undefined,
): RateLimiter {
  const { options } = limiter;
  const namespace = limiter.namespace.namespaceName;
  const redis =
    rateLimits?.redis ??
    cache?.rateLimitAddress(limiter) ??
    new CounterStore(`${prefix}counter-store`, { namespace }, options).redis;
  const gateway = gatewayWorkload(defaultGatewayName);
  return new RateLimiter(`${prefix}rate-limiter`, { ...rateLimits, namespace, gateway, redis }, options);
}

/** A cloud's load balancer checks the pods from its own network. */
export const checkedFrom = (cidrBlock: string | undefined, loadBalancer: LoadBalancer | undefined): LoadBalancer => ({
  healthCheckSources: cidrBlock === undefined ? undefined : [cidrBlock],
  ...loadBalancer,
});

/**
 * The service and the words of the path. A name that is too long, or that an earlier route has, ends with a digest. Otherwise it doesn't
 * depend on other routes, because a new name would replace the route.
 *
 * @param taken default names so far, which get this one
 */
export function defaultRouteName(
  service: string,
  { path, version, hosts }: Pick<GatewayRoute, "path" | "version" | "hosts">,
  taken: Set<string>,
): string {
  const words = [service, ...path.toLowerCase().split(/[^a-z0-9]+/), ...(version === undefined ? [] : [`v${version}`])];
  const plain = words.filter((word, index) => word !== "" && word !== words[index - 1]).join("-");
  const digest = textDigest(JSON.stringify([service, path, version, hosts])).slice(0, 8);
  const start = plain
    .toLowerCase()
    .replace(/[^a-z0-9]/g, "-")
    .slice(0, 54);
  const name = isLabel(plain) && !taken.has(plain) ? plain : `${start}-${digest}`;
  taken.add(name);
  return name;
}
