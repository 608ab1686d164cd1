import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { callersOf } from "../../components/service/contract-graph";
import { isDedicated, namespaceOf } from "../../stacks/configuration/isolation";
import { markdownTable } from "./markdown-table";
import { databaseSchema } from "../../stacks/schema/database";
import { eventsSchema } from "../../stacks/schema/events";
import { type Workload, sections } from "../../stacks/schema";

const root = join(__dirname, "../..");

export const shopPagePath = join(root, "docs/shop.md");

const stackFile = z.object({
  config: z.object({
    "omega:namespace": sections.namespace,
    "omega:regions": sections.regions,
    "omega:services": sections.services,
    "omega:database": databaseSchema,
    "omega:events": eventsSchema,
    "omega:gateway": sections.gateway,
  }),
});

type Shop = z.output<typeof stackFile>["config"];

const code = (values: readonly string[]): string => values.map((value) => `\`${value}\``).join(", ") || "–";

function storesOf({ database, cache }: Workload, shop: Shop): string {
  const { engine } = shop["omega:database"];
  return (
    [
      ...(database === undefined
        ? []
        : [`${engine} \`${database.keyspace}\`, ${database.consistency}, ${database.reads}`]),
      ...(cache === undefined ? [] : [`${cache.profile} cache`]),
    ].join("; ") || "–"
  );
}

function responsibilities(shop: Shop): string {
  const services = shop["omega:services"];
  return markdownTable(
    ["service", "owns", "publishes", "consumes", "called by"],
    services.map((service) => [
      service.name,
      code(service.owns),
      code(service.publishes),
      code(service.consumes),
      code([
        ...callersOf(service.name, services).map((caller) => caller.service),
        ...(service.routes.length === 0 ? [] : ["gateway"]),
      ]),
    ]),
  );
}

function places(shop: Shop): string {
  const services = shop["omega:services"];
  const where = { namespace: shop["omega:namespace"], services };
  return markdownTable(
    ["service", "class", "isolation", "namespace", "database, consistency, reads; cache", "routes"],
    services.map((service) => [
      service.name,
      service.bulkhead,
      isDedicated(service) ? "dedicated: nodes, database cluster and key too" : service.isolation,
      `\`${namespaceOf(service.name, where)}\``,
      storesOf(service, shop),
      code(service.routes.map(({ path }) => path)),
    ]),
  );
}

function regions(shop: Shop): string {
  const { aurora } = shop["omega:database"];
  const events = shop["omega:events"];
  const writer = aurora.writerRegion ?? aurora.primaryRegion;
  const copied = events.topics.filter(({ isCopied }) => isCopied).map(({ name }) => name);
  return markdownTable(
    ["region", "database", "order of promotion", "events copied from it to the others"],
    shop["omega:regions"].map(({ name }) => [
      name,
      name === writer ? "writes" : "reads its copy, forwards writes",
      name === aurora.primaryRegion ? "–" : `${aurora.failoverOrder.indexOf(name) + 1}.`,
      events.regions.some(({ region }) => region === name) ? code(copied) : "–",
    ]),
  );
}

export function shopPage(shop: Shop): string {
  return `# The shop

The services of the sample stack \`prod\`. \`npm run shop\` writes this page from Pulumi.prod.yaml. [\`make shop\`](tour.md)
runs their code.

Each datum has one owner, and only the owner writes it. Other services call the owner or consume its events. The configuration's check and
the policy \`one-owner-per-datum\` enforce owners, the brokers' access rules enforce events, the mesh enforces calls, and the policy
\`dedicated-isolation\` enforces isolation.

${responsibilities(shop)}

## Where they are

${places(shop)}

## Regions

${regions(shop)}

Why so: [ADR 12](adr/0012-one-writer-and-dedicated-payment.md). What to do when one is lost: [disaster recovery](disaster-recovery.md#a-region-is-lost).
`;
}

export function currentShopPage(): string {
  const parsed: unknown = parse(readFileSync(join(root, "Pulumi.prod.yaml"), "utf8"), { merge: true });
  return shopPage(stackFile.parse(parsed).config);
}

if (require.main === module) writeFileSync(shopPagePath, currentShopPage());
