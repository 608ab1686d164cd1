import * as cloudflare from "@pulumi/cloudflare";
import * as pulumi from "@pulumi/pulumi";
import { DatabaseEdge, type EdgeWorkerArgs } from "../../components";
import { type EdgeWiring, type wireAssets, wireEdge } from "../../components/wiring/edge";
import type { PlatformConfig } from "../configuration/platform-config";
import { r2Provider, StaticFiles } from "./files";
import type { ReleaseStore } from "./purges";
import { behaviourOf, located, ownHosts } from "./plan";
import { flagArgs } from "../flags";
import { protectsData } from "../protection";
import type { EdgeSection } from "../schema";
import { tenantArgs } from "../tenancy/tenants";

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
  const { secrets } = config;
  const { edgeClientKey: privateKey, edgeLogsKey } = secrets;
  const { assetsHost, canary, logs, clientCertificate: certificate } = edge;
  const { plan, requestsPerTenSeconds, robots, machinePaths, allowedWorkerZones, owasp, workersDomain } = edge;
  const options = { providers: [new cloudflare.Provider("cloudflare", {})] };
  const behaviour = behaviourOf(edge, config);
  const wiring: EdgeWiring = {
    ...accountOf(config, accountId),
    healthPath: edge.healthPath,
    notificationEmail: edge.notificationEmail,
    regions: located(config).map((region) => ({
      ...region,
      address: addressOf(region.name),
      isDrained: edge.drained.includes(region.name),
      shedPercent: edge.shedPercent[region.name] ?? 0,
    })),
    zoneRules: {
      plan,
      requestsPerTenSeconds,
      robots,
      machinePaths,
      allowedWorkerZones,
      extraMethods: edge.extraMethods,
      owasp,
      workersDomain,
      assetsHost,
      respectsAssetHeaders: edge.files !== undefined,
    },
    client: certificate === undefined || privateKey === undefined ? undefined : { certificate, privateKey },
    tenants: {
      ...tenantArgs(config),
      hosts: ownHosts(edge, behaviour.hosts, config.regions),
      hasSingleEntries: canary !== undefined,
    },
    flags: flagArgs(config),
    worker: {
      ...behaviour,
      zone: edge.zone,
      isRouted: !edge.isBypassed,
      bypassedHosts: [...(assetsHost === undefined ? [] : [assetsHost]), ...edge.otherHosts],
      ...buildDatabases(edge, config, accountId, options),
      moduleDirectory: config.directory,
      canary,
      logs: logs === undefined || edgeLogsKey === undefined ? undefined : { ...logs, secretAccessKey: edgeLogsKey },
    },
  };
  const { assets, tenants: directory, worker } = wireEdge("edge", wiring, options);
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

/** What all of the stack's stores at Cloudflare have in common. */
export const accountOf = (config: PlatformConfig, accountId: string): Parameters<typeof wireAssets>[0] => ({
  accountId,
  prefix: "",
  environment: config.environment,
  protectData: protectsData(config),
});
