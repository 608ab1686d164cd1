import { z } from "zod";
import { TenantIsolation } from "../../components";
import { dnsLabel as dnsLabelPattern } from "../../components/kubernetes/names";
import { externalIdHint } from "../../components/shared/external-ids";
import { tiers } from "../../components/shared/tenant-tier";
import { StorageQuota } from "../../components/tenancy/storage";
import { allowanceBounds, defaultAllowances, type TierAllowance } from "../../components/tenancy/tiers";
import { argumentsOf, dnsLabel, hostName, storeSecretKey, whole } from "./common";

const bucketSchema = argumentsOf("ExportBucket", {
  bucket: z.string().min(3).max(63),
  region: z.string().min(1),
  endpoint: z.url().exactOptional(),
  credentials: storeSecretKey,
});

const offboardingSchema = z.strictObject({
  exportTo: bucketSchema
    .exactOptional()
    .describe("Bucket to which a job exports the tenant's rows as CSV. Only with database.engine postgres or external"),
  keptAt: z
    .string()
    .min(1)
    .exactOptional()
    .describe("Instead of exportTo: where you have exported the data by hand, or why nobody needs it"),
  deleteData: z
    .union([z.boolean(), z.literal("by-hand")])
    .default(false)
    .describe(
      "true: deletes the tenant's data, in a later update than the export. by-hand: you have deleted it, because no job can do it on this engine",
    ),
});

const defaultsOf = (key: keyof TierAllowance): string =>
  tiers.map((tier) => `${tier} ${defaultAllowances[tier][key]}`).join(", ");

const allowanceSchema = z
  .strictObject({
    computeUnits: whole(allowanceBounds)
      .exactOptional()
      .describe(
        `Compute units for each tenant, each 0.1 vCPU and 256 MiB. Their sum is the quota of the tier's pools. Default: ${defaultsOf("computeUnits")}`,
      ),
    gibibytes: whole(allowanceBounds)
      .exactOptional()
      .describe(
        `GiB of data of each tenant, in all services together. Default: ${defaultsOf("gibibytes")}, otherwise no limit`,
      ),
    features: z
      .array(dnsLabel)
      .exactOptional()
      .describe(
        "All features of the tier. Each is a flag. Default: those in docs/guides/tenants.md for free, pro and enterprise, otherwise none",
      ),
  })
  .describe("What each tenant of this tier may use");

const idReason = `must be 1 to 63 of a-z, 0-9 and inner hyphens, and begin with a letter. ${externalIdHint}`;

const tenantSchema = argumentsOf("Tenant", {
  id: z
    .string()
    .regex(dnsLabelPattern, idReason)
    .describe(
      "Unique id. Never use it again for another tenant. With tenancy.domain, `<id>.<domain>` is the tenant's host",
    ),
  externalId: z.string().exactOptional(),
  tier: z.string(),
  isolation: z.enum(TenantIsolation).default(TenantIsolation.SharedDatabase),
  dataRegion: dnsLabel,
  staysInRegion: z.boolean().default(false),
  customDomains: z
    .array(z.string())
    .default([])
    .describe(
      "The tenant's own hosts, e.g. shop.acme-tenant.net. The tenant creates CNAME records that point to tenancy.customDomainTarget",
    ),
  suspended: z.boolean().default(false),
  offboarding: offboardingSchema
    .exactOptional()
    .describe(
      "Set it when the tenant leaves. Requests get 403, and the data is exported, then deleted in a later update. Steps: docs/guides/tenants.md",
    ),
  features: z.array(z.string()).default([]),
});

export const tenantsSchema = z
  .array(tenantSchema)
  .default([])
  .describe("Customers of your product, whose users and data are separated");

export const tenancySchema = z
  .strictObject({
    domain: hostName
      .exactOptional()
      .describe(
        "Domain in which each tenant gets the host `<id>.<domain>`. It must be the edge's zone, or in it. Default: tenants have only their own domains",
      ),
    customDomainTarget: hostName
      .exactOptional()
      .describe(
        "Host that the platform creates in the edge's zone. Tenants point the CNAME records of their own domains to it",
      ),
    storageQuota: z
      .enum(StorageQuota)
      .default(StorageQuota.Warn)
      .describe(
        "warn: with the section observability, each tenant's data is counted, for a metric and alerts. enforce: the library also refuses writes past the tier's gibibytes. none: nothing is counted. Details: docs/guides/tenants.md",
      ),
    tiers: z.record(z.string(), allowanceSchema).default({}).describe("What each tenant may use, by tier"),
  })
  .prefault({})
  .describe("Hosts of the tenants, and what each tier may use");

export type TenantsSection = z.output<typeof tenantsSchema>;
