import { z } from "zod";
import { clusterNames } from "../../components/foundation/cluster-problems";
import { defaultsVersions, unknownVersionReason } from "../../components/shared/dated-defaults";
import { stackReference } from "../references";
import { cacheSchema } from "./cache";
import { chaosSchema } from "./chaos";
import { argumentsOf, dnsLabel, servicesDefaults } from "./common";
import { databaseSchema } from "./database";
import { edgeSchema } from "./edge";
import { entitiesSchema } from "./entities";
import { eventArchiveSchema } from "./event-archive";
import { eventsSchema } from "./events";
import { existingWorkloadsSchema } from "./existing-workloads";
import { secretStoreSchema } from "./external-secrets";
import { flagsSchema } from "./flags";
import { costSchema, foundationSchema, networkSchema, nodePoolsSchema } from "./foundation";
import { gatewaySchema } from "./gateway";
import { ecrSchema, imagesSchema } from "./images";
import { ingressSchema } from "./ingress";
import { type JobRun, jobsSchema } from "./jobs";
import { assessmentSections } from "./load";
import { observabilitySchema } from "./observability";
import { operatorsSchema } from "./operators";
import { chartsSchema, patchesSchema } from "./patches";
import { sagasSchema } from "./sagas";
import { schemaRegistrySchema } from "./schema-registry";
import { serviceSchema } from "./service";
import { teamsSchema } from "./teams";
import { tenancySchema, tenantsSchema } from "./tenants";
import { ResourcesPreset } from "../../components/builder/presets";

const isCidr = (text: string): boolean => z.union([z.cidrv4(), z.cidrv6()]).safeParse(text).success;
const cidr = z.string().refine(isCidr, "must be a CIDR such as 10.0.0.0/16");

const regionSchema = z.strictObject({
  name: dnsLabel.describe(
    "Name of the region, e.g. us-east. Changing it replaces the data of stores at AWS, which are named after it",
  ),
  aws: z
    .string()
    .regex(/^[a-z]{2}(-[a-z]+)+-\d$/, "must be an AWS region such as us-east-1")
    .optional()
    .describe(
      "AWS region, e.g. us-east-1. Changing it replaces the data of the whole region. Required if cluster.source is eks",
    ),
  cidrBlock: z
    .string()
    .optional()
    .describe(
      "IPv4 block of the region's VPC, from /16 to /20. Regions must not overlap. Changing it replaces the VPC, and the data of the stores in it",
    ),
  network: networkSchema.exactOptional(),
  clusterName: z
    .string()
    .regex(clusterNames, "must be 1 to 100 letters, digits, _ and -")
    .exactOptional()
    .describe(
      "Name of the EKS cluster. Changing it creates a new cluster. Default: `<environment>-<name of the region>`",
    ),
  location: argumentsOf("EdgeRegionSettings", { latitude: z.number(), longitude: z.number() })
    .exactOptional()
    .describe("Position of the region. The edge sends visitors to the nearest one"),
});

/** Kind of a stack: services on an existing cluster, a whole platform, one region of several, or what regions share. */
export enum Scope {
  /** Others may use the cluster too. The stack writes only to its own namespaces, except for operators that a section needs. */
  Services = "services",
  Single = "single",
  Region = "region",
  Global = "global",
}

/** Default name of a region. */
export const defaultRegion = "default";

/** Where a region's cluster comes from. */
export enum ClusterSource {
  /** An existing one: a context of the kubeconfig. */
  Existing = "existing",
  Eks = "eks",
}

/** One entry for each key of the stack file, without its `omega:`. A new section is a new entry. */
export const sections = {
  defaultsVersion: z
    .enum(defaultsVersions, unknownVersionReason)
    .exactOptional()
    .meta({ default: defaultsVersions[0] })
    .describe("The release whose defaults the stack gets. A key that is set wins. See docs/reference/defaults.md"),
  initialDefaultsVersion: z
    .enum(defaultsVersions, unknownVersionReason)
    .exactOptional()
    .describe(
      "The version that decides the defaults for new stacks. See docs/reference/defaults.md#new-stacks. Default: defaultsVersion of the first update",
    ),
  ownsCluster: z
    .boolean()
    .exactOptional()
    .describe(
      "true: the stack's pods outrank all ordinary pods, evict them from full nodes, and need nodes with zones. false: others use the cluster too. Default: only if the stack creates the cluster. Before defaultsVersion 0.7.0: unless scope is services",
    ),
  resourcesPreset: z
    .enum(ResourcesPreset)
    .exactOptional()
    .describe(
      "Default sizes of the gateway, the cache, Istio and their operators. Changing it restarts them. Default: small outside production. Before defaultsVersion 0.7.0: production",
    ),
  scope: z
    .enum(Scope)
    .default(Scope.Services)
    .describe(
      "What the stack contains. services: services on an existing cluster, which others may use too. single: everything, as the only platform in its cluster. region: one region of several. global: what the regions share",
    ),
  environment: dnsLabel.describe(
    "Name of the environment, which becomes a label and a tag. Changing it replaces the data of stores at AWS and Cloudflare, which are named after it. Default if scope is services: the stack's name",
  ),
  inherits: dnsLabel
    .optional()
    .describe(
      "Name of another stack. Sections that are missing here come from its file, and from those that it inherits from",
    ),
  strictInheritance: z
    .boolean()
    .exactOptional()
    .meta({ default: false })
    .describe(
      "true: a stack inherits no key that lowers its protection or is about one stack, such as allowDataDeletion or chaos. false: it inherits them, with a warning. See docs/guides/environments.md",
    ),
  preview: z
    .boolean()
    .exactOptional()
    .meta({ default: false })
    .describe(
      "true, in Pulumi.preview.yaml: the file is for the stacks of pull requests, which run beside the stack of inherits. See docs/guides/environments.md",
    ),
  strictPreviews: z
    .boolean()
    .exactOptional()
    .meta({ default: false })
    .describe(
      "true: a preview is refused if an inherited value points outside its namespace. false: it gets a warning",
    ),
  platform: stackReference
    .optional()
    .describe(
      "Name of the region's stack that this one joins, and has cluster, gateway, mesh and stores from. <project>/<stack> if its project is another one",
    ),
  region: dnsLabel.optional().describe("Name of the stack's region. Required if scope is region"),
  namespace: dnsLabel
    .default("shop")
    .describe(
      "Kubernetes namespace of the services. Changing it replaces the data of their volumes, and of stores whose namespaces are named after it",
    )
    .register(servicesDefaults, { inServices: "the stack's name" }),
  namespacePrefix: z
    .string()
    .min(1)
    .exactOptional()
    .describe(
      "If scope is services: the default namespace is `<namespacePrefix>-<stack>`, so that projects can share a cluster. New projects have their name here, in Pulumi.yaml. Before you add or change it, set namespace in each stack that runs",
    ),
  strictNames: z
    .boolean()
    .exactOptional()
    .meta({ default: false })
    .describe(
      "true: a stack is refused if another one of the project has its host, namespace, zone or cloud environment. false: it gets a warning",
    ),
  sidecars: z
    .boolean()
    .exactOptional()
    .describe(
      "true: the services are in Istio's mesh. false: they aren't, and what needs Istio is refused. Default: if a key needs Istio. From defaultsVersion 0.7.0 also if the stack is deployed with it",
    ),
  istioRevision: z
    .string()
    .regex(/^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/, "must be the name of a revision or a tag, such as stable or 1-31-4")
    .exactOptional()
    .describe(
      "Revision or tag of the cluster's Istio that gives the sidecars. The namespaces get it as istio.io/rev. Default: the default one",
    ),
  createNamespace: z
    .boolean()
    .exactOptional()
    .meta({ default: true })
    .describe(
      "false: the namespace exists, and the stack never changes or deletes it. true: deleting the stack deletes the namespace",
    ),
  networkPolicy: argumentsOf("NamespaceNetworkPolicy", {
    enabled: z.boolean(),
    allowedNamespaces: z.array(dnsLabel).exactOptional(),
    allowedCidrs: z.array(cidr).exactOptional(),
  })
    .optional()
    .describe(
      "Who may connect to the services of a stack without a mesh. With a mesh, only declared callers may. Default: everybody",
    ),
  regions: z
    .array(regionSchema)
    .min(1)
    .describe(`All regions of the platform. Default if scope is services: one with the name ${defaultRegion}`),
  hasZones: z
    .boolean()
    .exactOptional()
    .describe(
      "If the stack doesn't own the cluster: whether the cluster's nodes have the label topology.kubernetes.io/zone. true: pods must be spread over zones. The policies ask for this key in production. Default: pods are spread if that is possible",
    ),
  cluster: z
    .strictObject({
      source: z
        .enum(ClusterSource)
        .describe(
          "existing: a cluster of your kubeconfig. eks: the platform creates an EKS cluster. Changing it replaces the data of all stores",
        ),
      stack: stackReference
        .exactOptional()
        .describe(
          "existing: name of another stack, whose output kubeconfig is used: <stack>, <project>/<stack> or <organization>/<project>/<stack>. Default: the kubeconfig of this machine",
        ),
      context: z.string().optional().describe("existing: context in the kubeconfig. Default: the current context"),
      kubernetesVersion: z
        .string()
        .regex(/^1\.\d+$/, "must be a minor version such as 1.35")
        .optional()
        .describe("eks: minor version of Kubernetes, e.g. 1.35"),
      extendedSupport: z
        .boolean()
        .optional()
        .describe(
          "eks: what happens after the 14 months of a version's standard support. true: the cluster keeps the version for another year, and EKS costs six times as much meanwhile. false: EKS upgrades the cluster by itself. Default: as AWS has it, which is true for new clusters",
        ),
      cidrs: z
        .array(cidr)
        .exactOptional()
        .describe(
          "Ranges of its pods, Services and nodes that aren't private. Services with egress public can't reach them, and get IPv6 only if one of them is an IPv6 range",
        ),
      nodePools: nodePoolsSchema,
      dedicatedNodes: z
        .boolean()
        .default(false)
        .describe(
          "existing: set it to true after you have created nodes for each service with isolation dedicated. They need the label and the taint (NoSchedule) `omega-platform/dedicated-to=<service>`. On eks the platform creates them",
        ),
    })
    .default({ source: ClusterSource.Existing, dedicatedNodes: false })
    .describe("The Kubernetes cluster of each region"),
  foundation: foundationSchema.optional(),
  cost: costSchema.optional(),
  imageRegistry: argumentsOf("ImageRegistry", {
    server: z.string().min(1),
    username: z.string().min(1),
  })
    .optional()
    .describe("Private registry of the container images. The password is the secret imageRegistryPassword"),
  mirror: z
    .string()
    .regex(
      /^[a-z0-9.-]+(:\d+)?(\/[a-z0-9._-]+)*$/,
      "must be an address without protocol, e.g. registry.example.com/mirror",
    )
    .optional()
    .describe(
      "OCI registry from which the platform's own charts and images come, e.g. registry.example.com/mirror, for clusters without internet. docs/operations/operations.md says how to fill it. Images that this file names stay as they are",
    ),
  operators: operatorsSchema,
  charts: chartsSchema,
  patches: patchesSchema,
  observability: observabilitySchema.optional(),
  gateway: gatewaySchema.optional(),
  ingress: ingressSchema.optional(),
  edge: edgeSchema.optional(),
  flags: flagsSchema,
  tenancy: tenancySchema,
  tenants: tenantsSchema,
  cache: cacheSchema.optional(),
  database: databaseSchema.optional(),
  services: z.array(serviceSchema).default([]).describe("Services, each with its image, routes and calls"),
  serviceOverrides: z.record(z.string(), z.record(z.string(), z.unknown())).optional().meta({
    deprecated: true,
    description:
      "Deprecated: use servicePatches. Each setting replaces the whole one of an inherited service, and only the nearest file's count",
  }),
  servicePatches: z
    .record(z.string(), z.record(z.string(), z.unknown()))
    .optional()
    .describe(
      "A JSON merge patch for each inherited service or job, by its name. Maps merge, lists are replaced, and null removes. Patches of all inherited files hold too",
    ),
  jobs: jobsSchema,
  secretStore: secretStoreSchema.optional(),
  images: imagesSchema,
  ecr: ecrSchema,
  events: eventsSchema.optional(),
  eventArchive: eventArchiveSchema.optional(),
  schemaRegistry: schemaRegistrySchema.optional(),
  entities: entitiesSchema,
  sagas: sagasSchema,
  teams: teamsSchema,
  existingWorkloads: existingWorkloadsSchema,
  chaos: chaosSchema.optional(),
  ...assessmentSections,
  allowDataDeletion: z
    .boolean()
    .optional()
    .describe(
      "true: updates may delete databases, topics, buckets and volumes. Works from the update after the one that sets it. Default: false. With scope single they may be deleted by default, but backups on AWS, the event archive, the trail and images are emptied only with true",
    ),
  allowDataRenames: z
    .boolean()
    .optional()
    .describe(
      "false: refuses an update that changes a name by which data is found, such as that of a keyspace, a namespace, a topic or a consumer. true: allows it. Default: it gets a warning, and is refused only if it would delete dead letters while data is protected",
    ),
  revokeAfterRollout: z
    .boolean()
    .exactOptional()
    .meta({ default: true })
    .describe(
      "true: rights and network paths are revoked only when the old pods are gone, and the update waits for that, also for a canary. false: they are revoked at once, e.g. from a compromised service",
    ),
  allowClusterChange: z
    .boolean()
    .optional()
    .describe(
      "false: refuses an update that would go to another existing cluster than the last one. true: allows it. Default: clusters aren't compared",
    ),
  acceptChangedValues: z
    .boolean()
    .optional()
    .describe(
      "true: a stack whose last update was before 0.2.0 is updated although its files are now read differently. It counts only in the stack's own file. Default: the update is refused, with each difference",
    ),
  cloudflareAccountId: z
    .string()
    .regex(/^[0-9a-f]{32}$/, "must be 32 hexadecimal digits")
    .optional()
    .describe("Id of the Cloudflare account. Changing it replaces the data of the edge's stores. Required with edge"),
};

export { type SecretKey, secretKeys } from "../../stack-file/secrets";

export const platformSchema = z.strictObject(sections);

type Kind = "pool" | "job" | "ofTeam";
type WorkloadOf<Own extends Partial<Record<Kind, unknown>>> = z.output<typeof serviceSchema> &
  Own & { [key in Exclude<Kind, keyof Own>]?: undefined };

/** A service of the stack file. */
export type ServiceSection = WorkloadOf<Record<never, unknown>>;
/** A service's own replicas for the tenants of a tier. */
export type PoolSection = WorkloadOf<{ pool: { of: string; tier: string } }>;
/** Work that ends. To stores and networks it is a service that nobody calls. */
export type JobWorkload = WorkloadOf<{ job: JobRun }>;
/** A service of another team, which only gets access to this stack's stores. */
export type ClientSection = WorkloadOf<{ ofTeam: string }>;
export type Workload = ServiceSection | PoolSection | JobWorkload | ClientSection;

export type PlatformSections = Omit<z.output<typeof platformSchema>, "services"> & { services: Workload[] };
export type RegionSection = z.output<typeof regionSchema>;
export type CacheSection = z.output<typeof cacheSchema>;
export type ChaosSection = z.output<typeof chaosSchema>;
export type DatabaseSection = z.output<typeof databaseSchema>;
export type EventsSection = z.output<typeof eventsSchema>;
export type EventArchiveSection = z.output<typeof eventArchiveSchema>;
export type SchemaRegistrySection = z.output<typeof schemaRegistrySchema>;
export type GatewaySection = z.output<typeof gatewaySchema>;
export type TeamSection = z.output<typeof teamsSchema>[number];
export type { EdgeSection } from "./edge";
