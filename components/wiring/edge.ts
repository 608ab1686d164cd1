import type * as pulumi from "@pulumi/pulumi";
import { AssetStore, type PublicHost } from "../edge/asset-store";
import { type BalancedRegion, EdgeLoadBalancer, type EdgeLoadBalancerArgs } from "../edge/edge-load-balancer";
import { EdgeWorker, type EdgeWorkerArgs } from "../edge/edge-worker";
import { EdgeZone, type EdgeZoneArgs } from "../edge/edge-zone";
import { type ClientCertificate, OriginTrust } from "../edge/origin-trust";
import { originHost } from "../edge/region";
import { RetryQueue } from "../edge/retry-queue";
import type { TokenSettings } from "../edge/worker/bindings";
import { FlagStore, type FlagStoreArgs } from "../flags/flag-store";
import { claimDefaults, type TokenAuthentication } from "../gateway/authentication";
import { TenantDirectory, type TenantDirectoryArgs } from "../tenancy/tenant-directory";

/** Arguments of the Worker that come from the edge's other parts. */
type FromParts = "accountId" | "scriptName" | "retries" | "tenantsNamespaceId" | "flagsNamespaceId" | "assetsBucket";

export interface EdgeWiring extends Pick<EdgeLoadBalancerArgs, "accountId" | "healthPath" | "notificationEmail"> {
  /** Start of the names that its stores have in the stack. */
  prefix: string;
  /** Start of the names in the Cloudflare account. */
  environment: string;
  protectData: boolean;
  /** The Worker's regions, with the addresses of their gateways. */
  regions: BalancedRegion[];
  worker: Omit<EdgeWorkerArgs, FromParts>;
  zoneRules: Omit<EdgeZoneArgs, "zone" | "originHosts">;
  client?: pulumi.Input<ClientCertificate>;
  tenants: Omit<TenantDirectoryArgs, "accountId" | "zone">;
  flags: Omit<FlagStoreArgs, "accountId">;
}

export interface WiredEdge {
  zone: EdgeZone;
  originTrust: OriginTrust;
  loadBalancer: EdgeLoadBalancer;
  worker: EdgeWorker;
  assets: AssetStore;
  tenants: TenantDirectory;
  flags: FlagStore;
  retries: RetryQueue;
}

/** Creates everything in front of the gateways: the zone's rules, the records that lead to them, and the Worker with its stores. */
export function wireEdge(name: string, wiring: EdgeWiring, options: pulumi.ComponentResourceOptions): WiredEdge {
  const { accountId, prefix, environment, protectData, regions, zoneRules, healthPath, notificationEmail } = wiring;
  const { zone, hosts, flagsHost } = wiring.worker;
  const { assetsHost, plan } = zoneRules;
  const takesCustomDomains = wiring.tenants.tenants.some(({ customDomains = [] }) => customDomains.length > 0);
  const originHosts = regions.map((region) => originHost(region.name, zone));
  const machineHosts = flagsHost === undefined ? [] : [flagsHost];
  const edgeZone = new EdgeZone(name, { ...zoneRules, zone, originHosts, machineHosts, takesCustomDomains }, options);
  const expiryNotification = notificationEmail === undefined ? undefined : { accountId, email: notificationEmail };
  const originTrust = new OriginTrust(name, { zone, client: wiring.client, expiryNotification }, options);
  // The zone's rules must exist before requests can come in.
  const guarded = { ...options, dependsOn: [edgeZone, originTrust] };
  const balanced = { accountId, zone, plan, hosts: [...hosts], healthPath, regions, notificationEmail };
  const loadBalancer = new EdgeLoadBalancer(name, balanced, guarded);

  const store = { accountId, protectData };
  const assets = wireAssets(wiring, options, assetsHost === undefined ? undefined : { zone, host: assetsHost });
  const directory = { ...wiring.tenants, ...store, zone, title: `${environment}-tenants` };
  const tenants = new TenantDirectory(`${prefix}tenants`, directory, guarded);
  const flags = new FlagStore(`${prefix}flags`, { ...wiring.flags, ...store, title: `${environment}-flags` }, options);
  const retries = new RetryQueue(`${prefix}retries`, { ...store, queueName: `${environment}-retries` }, options);
  const worker = new EdgeWorker(
    name,
    {
      ...wiring.worker,
      accountId,
      scriptName: `${environment}-edge`,
      retries,
      tenantsNamespaceId: tenants.namespaceId,
      flagsNamespaceId: flags.namespaceId,
      assetsBucket: assets.bucketName,
      takesCustomDomains,
      tenantDomain: wiring.tenants.domain,
    },
    guarded,
  );
  return { zone: edgeZone, originTrust, loadBalancer, worker, assets, tenants, flags, retries };
}

/** The bucket of static assets, which platforms without an edge have too. */
export function wireAssets(
  {
    accountId,
    prefix,
    environment,
    protectData,
  }: Pick<EdgeWiring, "accountId" | "prefix" | "environment" | "protectData">,
  options: pulumi.ComponentResourceOptions,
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
export function tokensOf(
  authentication: TokenAuthentication,
  routes: readonly { path: string; isPublic?: boolean }[],
): TokenSettings {
  const { issuer, audiences, jwksUri, jwks, tenantClaim = claimDefaults.tenantClaim, forwardsToken } = authentication;
  // Services that get tokens may rely on their being verified.
  const open = forwardsToken === true ? [] : routes.filter(({ isPublic }) => isPublic);
  const publicPaths = [...new Set(open.map(({ path }) => path))].sort();
  return { issuer, audiences, tenantClaim, jwksUri, jwks, publicPaths };
}
