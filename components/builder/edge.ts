import type * as pulumi from "@pulumi/pulumi";
import { AssetStore, type PublicHost } from "../edge/asset-store";
import { EdgeLoadBalancer } from "../edge/edge-load-balancer";
import { EdgeWorker } from "../edge/edge-worker";
import { EdgeZone } from "../edge/edge-zone";
import { OriginTrust } from "../edge/origin-trust";
import { originHost } from "../edge/region";
import { RetryQueue } from "../edge/retry-queue";
import type { PathAccess, TokenSettings } from "../edge/worker/bindings";
import { FlagStore } from "../flags/flag-store";
import { claimDefaults, type TokenAuthentication } from "../gateway/authentication";
import { TenantDirectory } from "../tenancy/tenant-directory";
import type { EdgeModel } from "./model";
import type { Place } from "./placement";

export interface RegionEdge {
  zone: EdgeZone;
  originTrust: OriginTrust;
  loadBalancer: EdgeLoadBalancer;
  worker: EdgeWorker;
  assets: AssetStore;
  tenants: TenantDirectory;
  flags: FlagStore;
  retries: RetryQueue;
}

/**
 * Creates everything in front of the gateways: the zone's rules, the records that lead to them, and the Worker with its stores.
 *
 * @param addressOf returns the DNS name or IP address of a region's gateway
 */
export function buildEdge(
  edge: EdgeModel,
  place: Place,
  addressOf: (region: string) => pulumi.Input<string>,
): RegionEdge {
  const { name, prefix = "", options = {} } = place;
  const { accountId, environment, protectData, zoneRules, healthPath, notificationEmail } = edge;
  const regions = edge.regions.map((region) => ({ ...region, address: addressOf(region.name) }));
  const { zone, hosts, flagsHost, writerRegion } = edge.worker;
  const { assetsHost, plan } = zoneRules;
  const takesCustomDomains = edge.tenants.tenants.some(({ customDomains = [] }) => customDomains.length > 0);
  const originHosts = regions.map((region) => originHost(region.name, zone));
  const machineHosts = flagsHost === undefined ? [] : [flagsHost];
  const edgeZone = new EdgeZone(name, { ...zoneRules, zone, originHosts, machineHosts, takesCustomDomains }, options);
  const expiryNotification = notificationEmail === undefined ? undefined : { accountId, email: notificationEmail };
  const originTrust = new OriginTrust(name, { zone, client: edge.client, expiryNotification }, options);
  // The zone's rules must exist before requests can come in.
  const guarded = { ...options, dependsOn: [edgeZone, originTrust] };
  const balanced = { accountId, zone, plan, hosts: [...hosts], healthPath, regions, writerRegion, notificationEmail };
  const loadBalancer = new EdgeLoadBalancer(name, balanced, guarded);

  const store = { accountId, protectData };
  const assets = buildAssets(edge, place, assetsHost === undefined ? undefined : { zone, host: assetsHost });
  const directory = { ...edge.tenants, ...store, zone, title: `${environment}-tenants` };
  const tenants = new TenantDirectory(`${prefix}tenants`, directory, guarded);
  const flags = new FlagStore(`${prefix}flags`, { ...edge.flags, ...store, title: `${environment}-flags` }, options);
  const retries = new RetryQueue(`${prefix}retries`, { ...store, queueName: `${environment}-retries` }, options);
  const worker = new EdgeWorker(
    name,
    {
      ...edge.worker,
      accountId,
      scriptName: `${environment}-edge`,
      retries,
      tenantsNamespaceId: tenants.namespaceId,
      flagsNamespaceId: flags.namespaceId,
      assetsBucket: assets.bucketName,
      takesCustomDomains,
      tenantDomain: edge.tenants.domain,
    },
    guarded,
  );
  return { zone: edgeZone, originTrust, loadBalancer, worker, assets, tenants, flags, retries };
}

/** The bucket of static assets, which platforms without an edge have too. */
export function buildAssets(
  { accountId, environment, protectData }: Pick<EdgeModel, "accountId" | "environment" | "protectData">,
  { prefix = "", options }: Place,
  publicHost?: PublicHost,
): AssetStore {
  const args = { accountId, bucketName: `${environment}-assets`, protectData, publicHost };
  return new AssetStore(`${prefix}assets`, args, options);
}

/**
 * The edge checks fewer claims than the gateway, which checks the token again.
 *
 * @param routes with the modules. One that is protected, below a public one, refuses foreign credentials itself
 */
export function tokensOf(authentication: TokenAuthentication, routes: readonly PathAccess[]): TokenSettings {
  const { issuer, audiences, jwksUri, jwks, forwardsToken } = authentication;
  const { audienceClaim, tenantClaim = claimDefaults.tenantClaim } = authentication;
  // Services that get tokens may rely on their being verified.
  const open = forwardsToken === true ? [] : routes.filter(({ isPublic }) => isPublic);
  const publicPaths = [...new Set(open.map(({ path }) => path))].sort();
  const access = routes.map(({ path, hosts, version, isPublic, authorization }): PathAccess => ({
    path,
    hosts,
    version,
    isPublic: isPublic === true,
    authorization,
  }));
  // The order of declaration must not make a new version of the Worker.
  access.sort((one, other) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1));
  return { issuer, audiences, audienceClaim, tenantClaim, jwksUri, jwks, publicPaths, routes: access };
}
