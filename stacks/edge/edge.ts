import * as cloudflare from "@pulumi/cloudflare";
import * as pulumi from "@pulumi/pulumi";
import {
  AssetStore,
  DatabaseEdge,
  EdgeLoadBalancer,
  EdgeWorker,
  type EdgeWorkerArgs,
  EdgeZone,
  OriginTrust,
  RetryQueue,
} from "../../components";
import { originHost } from "../../components/edge/region";
import type { PlatformConfig } from "../configuration/platform-config";
import { r2Provider, StaticFiles } from "./files";
import type { ReleaseStore } from "./purges";
import { behaviourOf, located, ownHosts } from "./plan";
import { buildFlags } from "../flags";
import { protectsData } from "../protection";
import type { EdgeSection } from "../schema";
import { buildTenants } from "../tenancy/tenants";

export interface EdgeOutputs {
  /** Name of the bucket of static assets. */
  assets: pulumi.Output<string>;
  /** The Worker's version, for `edge.canary.stableVersion` of the next update. */
  edgeVersion?: pulumi.Output<string>;
  /** With `edge.purgeOnDeploy`: where the stacks of regions and teams record their rollouts. */
  releaseStore?: ReleaseStore;
}

/**
 * Creates everything in front of the regions.
 *
 * @param addressOf returns the DNS name or IP address of a region's gateway
 */
export function buildEdge(
  edge: EdgeSection,
  config: PlatformConfig,
  accountId: string,
  addressOf: (region: string) => pulumi.Input<string>,
): EdgeOutputs {
  const { environment, tenancy, tenants, secrets } = config;
  const protectData = protectsData(config);
  const { zone, plan, assetsHost, canary, logs, shedPercent, drained, notificationEmail, clientCertificate } = edge;
  const options = { providers: [new cloudflare.Provider("cloudflare", {})] };
  const behaviour = behaviourOf(edge, config);
  const hosts = [...behaviour.hosts];
  const regions = located(config);
  const assets = buildAssets(config, accountId, options, edge);
  const { requestsPerTenSeconds, robots, machinePaths, allowedWorkerZones, owasp, healthPath } = edge;
  const takesCustomDomains = tenants.some(({ customDomains }) => customDomains.length > 0);
  const edgeZone = new EdgeZone(
    "edge",
    {
      zone,
      plan,
      requestsPerTenSeconds,
      robots,
      machinePaths,
      allowedWorkerZones,
      owasp,
      originHosts: regions.map(({ name }) => originHost(name, zone)),
      machineHosts: edge.flagsHost === undefined ? [] : [edge.flagsHost],
      takesCustomDomains,
      workersDomain: edge.workersDomain,
      assetsHost,
      respectsAssetHeaders: edge.files !== undefined,
    },
    options,
  );
  const { edgeClientKey, edgeLogsKey } = secrets;
  const client =
    clientCertificate === undefined || edgeClientKey === undefined
      ? {}
      : { client: { certificate: clientCertificate, privateKey: edgeClientKey } };
  const expiryNotification =
    notificationEmail === undefined ? {} : { expiryNotification: { accountId, email: notificationEmail } };
  const trust = new OriginTrust("edge", { zone, ...client, ...expiryNotification }, options);
  // The zone's rules must exist before requests can come in.
  const guarded = { ...options, dependsOn: [edgeZone, trust] };
  new EdgeLoadBalancer(
    "edge",
    {
      accountId,
      zone,
      plan,
      hosts,
      healthPath,
      regions: regions.map((region) => ({
        ...region,
        address: addressOf(region.name),
        isDrained: drained.includes(region.name),
        shedPercent: shedPercent[region.name] ?? 0,
      })),
      notificationEmail,
    },
    guarded,
  );
  const directory = buildTenants(
    config,
    { accountId, zone, hosts: ownHosts(edge, hosts, config.regions), hasSingleEntries: canary !== undefined },
    guarded,
  );
  const flags = buildFlags(config, accountId, options);
  const retries = new RetryQueue("retries", { accountId, queueName: `${environment}-retries`, protectData }, options);
  const worker = new EdgeWorker(
    "edge",
    {
      ...behaviour,
      accountId,
      zone,
      scriptName: `${environment}-edge`,
      retries,
      isRouted: !edge.isBypassed,
      tenantsNamespaceId: directory.namespaceId,
      flagsNamespaceId: flags.namespaceId,
      assetsBucket: assets.bucketName,
      takesCustomDomains,
      tenantDomain: tenancy.domain,
      bypassedHosts: [...(assetsHost === undefined ? [] : [assetsHost]), ...edge.otherHosts],
      ...buildDatabases(edge, config, accountId, options),
      moduleDirectory: config.directory,
      canary,
      logs: logs === undefined || edgeLogsKey === undefined ? undefined : { ...logs, secretAccessKey: edgeLogsKey },
    },
    guarded,
  );
  const store = { accountId, namespaceId: directory.namespaceId };
  if (edge.files !== undefined && secrets.edgeFilesKey !== undefined) {
    const providers = [...options.providers, r2Provider(accountId, edge.files.accessKeyId, secrets.edgeFilesKey)];
    new StaticFiles(
      "files",
      { ...store, bucketName: assets.bucketName, files: config.staticFiles, worker },
      { providers },
    );
  }
  return {
    assets: assets.bucketName,
    edgeVersion: worker.versionId,
    ...(edge.purgeOnDeploy ? { releaseStore: store } : {}),
  };
}

/** Hyperdrive for the database that modules read, and for each region's own replica. */
function buildDatabases(
  { database }: EdgeSection,
  { environment, secrets: { edgeDatabasePassword: password } }: PlatformConfig,
  accountId: string,
  options: pulumi.ComponentResourceOptions,
): Pick<EdgeWorkerArgs, "databaseConfigurationId" | "regionDatabaseIds"> {
  if (database === undefined || password === undefined) return {};
  const { regionHosts = {}, ...settings } = database;
  const idOf = (name: string, host: string) =>
    new DatabaseEdge(`${environment}-${name}`, { ...settings, host, accountId, password }, options).configurationId;
  return {
    databaseConfigurationId: idOf("readers", settings.host),
    regionDatabaseIds: Object.fromEntries(
      Object.entries(regionHosts).map(([region, host]) => [region, idOf(`readers-${region}`, host)]),
    ),
  };
}

/** The bucket of static assets, which platforms without an edge have too. */
export function buildAssets(
  config: PlatformConfig,
  accountId: string,
  options: pulumi.ComponentResourceOptions,
  edge?: EdgeSection,
): AssetStore {
  const publicHost = edge?.assetsHost === undefined ? {} : { publicHost: { zone: edge.zone, host: edge.assetsHost } };
  const bucket = { accountId, bucketName: `${config.environment}-assets`, protectData: protectsData(config) };
  return new AssetStore("assets", { ...bucket, ...publicHost }, options);
}
