import * as omega from "../../../components";
import { type Mark, sample } from "./sample";

const accountId = "0123456789abcdef0123456789abcdef";
const zone = { id: "fedcba9876543210fedcba9876543210", name: "shop.example" };
const zoneOf = (mark: Mark) => ({ id: mark(zone.id), name: mark(zone.name) });
const hosts = ["api.shop.example"];
const regions = [
  { name: "us-east", latitude: 39, longitude: -77 },
  { name: "eu-west", latitude: 53, longitude: -6 },
];
const tenant = {
  id: "acme",
  tier: omega.TenantTier.Pro,
  isolation: omega.TenantIsolation.SharedDatabase,
  dataRegion: "us-east",
};

export const edgeSamples = [
  sample(
    omega.EdgeZone,
    (mark) => ({
      ...{
        zone: zoneOf(mark),
        assetsHost: "assets.shop.example",
        workersDomain: "shop.workers.dev",
        takesCustomDomains: true,
      },
      ...{ originHosts: [mark("origin.shop.example")], machineHosts: ["flags.shop.example"], machinePaths: ["/hooks"] },
      ...{
        extraMethods: ["PROPFIND"],
        allowedWorkerZones: ["example.com"],
        owasp: { paranoiaLevel: 2 },
        requestsPerTenSeconds: 100,
        robots: omega.RobotAction.Allow,
      },
    }),
    { plan: omega.CloudflarePlan.Enterprise, respectsAssetHeaders: true, rules: { http_request_transform: [] } },
  ),
  sample(
    omega.EdgeLoadBalancer,
    (mark) => ({
      ...{
        accountId,
        zone: zoneOf(mark),
        hosts,
        plan: omega.CloudflarePlan.Business,
        healthPath: "/up",
        writerRegion: "us-east",
        notificationEmail: "edge@example.com",
      },
      regions: regions.map((region) => ({ ...region, address: mark("192.0.2.1"), shedPercent: mark(5) })),
    }),
    { hosts: ["www.shop.example"], regions: [{ ...regions[0]!, address: "192.0.2.1" }] },
  ),
  sample(
    omega.OriginTrust,
    (mark) => ({
      zone: zoneOf(mark),
      client: { certificate: mark("PEM"), privateKey: mark("key") },
      expiryNotification: { accountId, email: mark("edge@example.com") },
    }),
    {},
  ),
  sample(
    omega.AssetStore,
    (mark) => ({
      accountId,
      bucketName: "assets",
      location: "weur",
      publicHost: { zone: zoneOf(mark), host: mark("assets.shop.example") },
    }),
    { protectData: false },
  ),
  sample(omega.RetryQueue, () => ({ accountId, queueName: "retries" }), { protectData: false }),
  sample(
    omega.FlagStore,
    (mark) => ({
      accountId,
      title: "flags",
      flags: { search: { rollout: [{ variant: "on", percent: mark(5) }] } },
      tenants: ["acme"],
      tiers: ["pro"],
    }),
    { protectData: false },
  ),
  sample(
    omega.TenantDirectory,
    () => ({
      ...{ accountId, title: "tenants", zone, tenants: [tenant], regions: ["us-east"], hosts, domain: zone.name },
      ...{ customDomainTarget: "customers.shop.example", requestsPerMinute: { pro: 100 } },
    }),
    { zone: { ...zone, name: "example" }, tenants: [], domain: undefined, hasSingleEntries: true, protectData: false },
  ),
  sample(
    omega.EdgeWorker,
    (mark) => ({
      ...{
        accountId,
        zone,
        hosts,
        regions,
        scriptName: "edge",
        tenantsNamespaceId: "tenants",
        flagsNamespaceId: "flags",
      },
      ...{
        assetsBucket: "assets",
        databaseConfigurationId: "database",
        regionDatabaseIds: { "eu-west": mark("replica") },
        modules: [{ path: "/reports", file: mark("caller.ts") }],
        moduleDirectory: `${__dirname}/../../e2e/edge/modules`,
        cpuMilliseconds: 40,
        tenantDomain: zone.name,
        flagsHost: "flags.shop.example",
      },
      ...{
        flagTokens: ["a".repeat(64)],
        assetsPath: "/static/",
        bypassCookies: ["session"],
        keepsSessions: true,
        findsSignIns: true,
        readsTenantLists: true,
        regionMilliseconds: 500,
        deadlineMilliseconds: 5000,
      },
      ...{
        consecutiveFailures: 3,
        openSeconds: 10,
        tiers: { edgeSeconds: 600 },
        apiSeconds: 60,
        bodyBytes: 4096,
        hitLogSampling: 10,
        extraMethods: ["PROPFIND"],
        rawPaths: ["/projects"],
        maxHeaderKibibytes: 32,
        writerRegion: "eu-west",
        readYourWritesSeconds: 5,
        readOnlyPaths: ["/search"],
      },
      routes: [{ path: "/uploads", cached: false, readsNearest: false, queuesWrites: false }],
      authentication: {
        issuer: "https://id.example.com",
        audiences: ["shop"],
        jwksUri: "https://id.example.com/keys",
        tenantClaim: "tenant",
      },
      ...{ files: { path: "/", keepDays: 7 }, purgeOnDeploy: true },
      owners: [{ path: "/uploads", services: ["uploads"] }],
      purgeToken: "token",
      canary: { stableVersion: "01234567-0123-0123-0123-0123456789ab", percent: 5 },
      logs: { bucket: "logs", accessKeyId: "id", secretAccessKey: "key" },
      retries: new omega.RetryQueue("retries", { accountId, queueName: "retries" }),
    }),
    {
      ...{
        zone: { ...zone, name: "example" },
        hosts: ["www.shop.example"],
        regions: regions.slice(1),
        flagsHost: "f.shop.example",
      },
      ...{ takesCustomDomains: true, tenantDomain: undefined, bypassedHosts: ["mail.shop.example"], isRouted: false },
    },
    () => ({ canary: undefined, drained: ["eu-west"] }),
  ),
  sample(
    omega.DatabaseEdge,
    () => ({
      ...{ accountId, dialect: omega.Dialect.PostgreSql, host: "db.example.com", database: "shop", username: "edge" },
      ...{ password: "password", cacheSeconds: 5, connections: 10 },
    }),
    {},
    () => ({ port: 6432 }),
  ),
];
