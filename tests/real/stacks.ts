import { join } from "node:path";
import { stringify } from "yaml";
import { readStackFile } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { itemsOf, recordOf } from "../../stack-file/values";

type Sections = Record<string, unknown>;

/** What the workflow on a real account needs of it, as the variable PROOF_SETTINGS has it. */
export interface CloudSettings {
  /** AWS region. */
  region: string;
  /** A VPC that the runner is in, or reaches. */
  network: { vpcId: string; privateSubnetIds: string[]; dataSubnetIds: string[] };
  cidrBlock: string;
  /** The runner's security group or block: the cluster's endpoint is private. */
  runner: string;
  cloudflareAccountId: string;
  zone: { name: string; id: string };
  workersDomain: string;
  /** Gets alarms. */
  email: string;
}

/** Answers every path at port 8080, health checks too, and needs no rights. */
const image = "ghcr.io/mendhak/http-https-echo:34";

const sectionsOf = (stack: string, folder = projectRoot): Sections =>
  Object.fromEntries(
    Object.entries(readStackFile(folder, stack).config).flatMap(([key, value]) =>
      key.startsWith("omega:") ? [[key.slice("omega:".length), value]] : [],
    ),
  );

const onKind = { highlyAvailable: false };
/** Docker's networks. */
const fromDocker = ["172.16.0.0/12"];

const catalog = {
  ...{ name: "catalog", version: "1.0.0", image, capabilities: ["search"], replicas: { min: 2, max: 4 } },
  routes: [{ path: "/products", isPublic: true }],
};

/** One service behind the gateway, and what these need. */
function small(): Sections {
  return {
    ...{ scope: "single", environment: "small", regions: [{ name: "local" }] },
    operators: { ...onKind, prometheus: false, keda: false },
    gateway: { hosts: ["api.shop.example"], sources: fromDocker },
    services: [catalog],
  };
}

const without = (record: Sections, keys: readonly string[]): Sections =>
  Object.fromEntries(Object.entries(record).filter(([key]) => !keys.includes(key)));

/** What of dev needs an account: the edge, with tenants and flags. Or a bucket: Vitess, with entities. */
const elsewhere = ["edge", "cloudflareAccountId", "tenants", "flags", "database", "entities", "chaos"];

function dev(): Sections {
  const inherited = { ...sectionsOf("shop"), ...sectionsOf("dev") };
  const { operators, gateway, services, ...kept } = without(inherited, [
    "inherits",
    "servicePatches",
    ...elsewhere,
  ]) as Record<string, Sections>;
  return {
    ...kept,
    operators: { ...operators, ...onKind },
    gateway: { ...without(recordOf(gateway), ["acme"]), sources: fromDocker },
    services: Object.values(services ?? {}).map((service) => ({
      ...without(service as Sections, ["database", "build"]),
      image,
    })),
  };
}

/** A new project's stack, whose image is built, with PostgreSQL. */
function built(): Sections {
  const { services, ...kept } = sectionsOf("dev", join(projectRoot, "templates/service"));
  const [web, ...others] = services as Sections[];
  return { ...kept, services: [{ ...web, build: "./templates/service/app" }, ...others] };
}

/**
 * Pulumi.shop.yaml with its edge, on EKS and the stores that AWS runs.
 *
 * @param jwks of examples/shop/token.ts
 */
export function cloud(settings: CloudSettings, jwks: string): Sections {
  const { region, network, cidrBlock, runner, zone, email, workersDomain, cloudflareAccountId } = settings;
  const production = sectionsOf("prod");
  const shop = sectionsOf("shop");
  const authentication = without(recordOf(recordOf(shop.gateway).authentication), ["jwksUri"]);
  const keyspaces = itemsOf(recordOf(shop.database).keyspaces).map((keyspace) =>
    without(recordOf(keyspace), ["shards"]),
  );
  return {
    ...shop,
    environment: "proof",
    cluster: production.cluster,
    cloudflareAccountId,
    // So that the repositories go with their images.
    allowDataDeletion: true,
    regions: itemsOf(shop.regions).map((each) => ({ ...recordOf(each), aws: region, cidrBlock, network })),
    foundation: { apiSources: [runner], alarmEmail: email },
    cost: { owner: "platform", costCenter: "proof" },
    gateway: {
      hosts: [`api.${zone.name}`],
      sources: ["cloudflare"],
      loadBalancer: recordOf(production.gateway).loadBalancer,
      acme: { email, cloudflareToken: { secretName: "cloudflare", key: "token" } },
      authentication: { ...authentication, jwks },
    },
    edge: { ...recordOf(shop.edge), enabled: true, zone, workersDomain },
    events: { engine: "msk", topics: recordOf(shop.events).topics },
    eventArchive: {},
    database: { engine: "aurora", eventTables: true, keyspaces, aurora: { instances: 2 } },
    cache: { engine: "elasticache", gibibytes: 1 },
    ecr: {},
    services: itemsOf(shop.services).map((service) => without(recordOf(service), ["image"])),
  };
}

/** The stacks that workflows bring up on real systems. */
export const stacks = {
  built,
  small,
  dev,
  "prod-proof": () => cloud(JSON.parse(process.env.PROOF_SETTINGS ?? "{}") as CloudSettings, process.env.JWKS ?? ""),
};

export const stackFile = (sections: Sections): string =>
  stringify({
    config: {
      "pulumi:disable-default-providers": ["kubernetes", "aws", "cloudflare"],
      ...Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value])),
    },
  });

if (require.main === module) {
  const [, , name = ""] = process.argv;
  const made = Object.entries(stacks).find(([stack]) => stack === name)?.[1];
  if (made === undefined) throw new Error(`There is no stack "${name}", only ${Object.keys(stacks).join(", ")}`);
  process.stdout.write(stackFile(made()));
}
