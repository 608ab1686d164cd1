import fc from "fast-check";
import type { Plan } from "../../../cli/plan/plan";
import { withSmallDefaults } from "../../../stacks/configuration/small-stack";
import { validate } from "../../../stacks/validation";
import { project } from "../project";

// Stack files in which `<name>` stands for a name that ends so, and `<name_>` for one with underscores instead of dashes.

const image = "registry.example.com/<repository>:<tag>";
const host = (name: string) => `<${name}>.<domain>.example.com`;
const storageClassName = "<class>";
const secret = (name: string) => ({ secretName: `<${name}>`, key: "<key>" });
const topics = [{ name: "<topic>", events: ["<noun>.*"] }];
const [created, reserved, undone] = ["<noun>.<created>", "<noun>.<reserved>", "<noun>.<undone>"];
const data = [{ type: "object", properties: { id: { type: "string" } }, required: ["id"] }];
const events = {
  topics,
  brokers: { storageClassName },
  schemas: { [created]: data, [reserved]: data, [undone]: data },
};
const table = { name: "<table_>", columns: [{ name: "<column_>", type: "identifier" }], primaryKey: ["<column_>"] };
const gateway = {
  hosts: [host("www"), host("api")],
  sources: ["internet"],
  authentication: { issuer: "https://id.example.com", audiences: ["shop"], jwksUri: "https://id.example.com/keys" },
};

const web = {
  ...{ name: "<web>", image, version: "1.0.0-<version>", capabilities: ["<capability>"], owns: ["<datum>"] },
  ...{ database: { keyspace: "<keyspace_>" }, cache: {}, publishes: [created, undone], consumes: [created, reserved] },
  routes: [{ path: "/<path>" }, { name: "<route>", path: "/named", version: "<v>" }],
  configuration: { "<variable_>": "a" },
  secrets: [{ variable: "TOKEN", ...secret("token") }],
  files: [{ path: "/etc/<file>", text: "a" }],
  ports: [{ name: "<port>", port: 9000 }],
  dependencies: [{ service: "<disk>" }],
};
const disk = {
  ...{ name: "<disk>", image, replicas: 1 },
  volumes: [
    { path: "/<folder>", gibibytes: 1, storageClassName },
    { path: "/named", gibibytes: 1, claimName: "<claim>" },
  ],
};
const consumer = { name: "<consumer>", image, consumes: [created], publishes: [reserved], consumerLag: {} };
const vault = {
  name: "<vault>",
  image,
  isolation: "dedicated",
  database: { keyspace: "<vault_>" },
  consumes: [created],
};
const caller = {
  ...{ name: "<caller>", image },
  externalHosts: [{ host: host("http") }, { host: host("tcp"), protocol: "tcp", port: 5432 }],
};
const jobs = ["before-update", "after-update", "once", "@daily"].map((runs) => ({
  ...{ name: `<${runs.replace(/\W/g, "")}>`, image, runs },
  ...{ database: { keyspace: "<keyspace_>" }, configuration: { A: "a" } },
}));
const keyspaces = [{ name: "<keyspace_>" }, { name: "<vault_>" }];
const tenants = [
  { id: "<tenant>", tier: "enterprise", dataRegion: "<region>", isolation: "database-per-tenant" },
  { id: "<other>", tier: "free", dataRegion: "<region>" },
];

const whole = {
  ...{ scope: "single", environment: "<environment>", namespace: "<namespace>", regions: [{ name: "<region>" }] },
  cluster: { source: "existing", dedicatedNodes: true },
  gateway: {
    ...{ ...gateway, namespace: "<gateway>", loadBalancer: { className: "example.com/<balancer>" } },
    acme: { email: "a@example.com", cloudflareToken: secret("dns") },
  },
  observability: {
    backend: { host: host("telemetry"), authorization: secret("header") },
    receivers: [{ name: "<receiver>", kind: "pagerduty", severities: ["page"], ...secret("pager") }],
  },
  operators: { metrics: { storageClassName } },
  events: { ...events, namespace: "<kafka>", redrive: { image } },
  schemaRegistry: {},
  cache: { namespace: "<cache>", snapshots: { storageClassName } },
  database: {
    ...{ engine: "vitess", namespace: "<database>", storageClassName },
    keyspaces: [
      { name: "<keyspace_>", shards: 2, tables: [{ ...table, shardingColumn: "<column_>" }] },
      { name: "<vault_>" },
      {
        name: "<divided_>",
        tenantIsolation: "database-per-tenant",
        tables: [{ ...table, shardingColumn: "<column_>" }],
      },
    ],
    vitess: {
      zones: { "<region>": ["<a>", "<b>", "<c>"] },
      backups: { buckets: { "<region>": { bucket: "backups", region: "auto", credentials: secret("bucket") } } },
    },
  },
  tenants: tenants.slice(0, 1),
  flags: { "<flag>": {} },
  entities: [
    { name: "<entity>", owner: "<web>", keyspace: "<keyspace_>", schemas: data, hooks: [{ kind: "audit" }] },
  ].map((entity) => ({ ...entity, schemas: [{ type: "object", properties: { note: { type: "string" } } }] })),
  sagas: [
    {
      ...{ name: "<saga>", service: "<web>", key: "id" },
      steps: [
        { name: "<first>", service: "<web>", emits: created, finality: "pivot", finalityReason: "a" },
        {
          name: "<second>",
          service: "<consumer>",
          on: created,
          emits: reserved,
          finality: "retriable",
          finalityReason: "a",
        },
      ],
    },
  ],
  services: [
    ...[web, disk, consumer, vault, caller],
    { name: "<canary>", image, release: {}, consumes: [created], consumerLag: {} },
    { name: "<pooled>", image, routes: [{ path: "/pooled" }], tierPools: { enterprise: {} }, cache: {} },
    { name: "<target>", image },
    { name: "<open>", image, egress: "public" },
    { name: "<entry>", image, dependencies: [{ service: "<target>" }] },
  ],
  jobs,
  teams: [
    { name: "<team>", routes: [{ path: "/team" }], clients: [{ service: "<client>", consumes: [created], cache: {} }] },
  ],
  chaos: {
    ...{ namespace: "<chaos>", limits: { errorRatePercent: 5, p99Milliseconds: 1000 } },
    ...{
      window: { cron: "0 10 * * 2-4", minutes: 60 },
      targets: [{ service: "<target>", entry: "<entry>", path: "/call" }],
    },
  },
};

const postgres = { engine: "postgres", keyspaces, storageClassName, postgres: { backups: { bucket: "backups" } } };

/** Its stores' namespaces and its authority are named after its own namespace. */
const small = {
  ...{ namespace: "<namespace>", events, cache: {}, database: postgres, jobs },
  gateway: { ...gateway, previews: { domain: host("previews") } },
  services: [web, disk, consumer, caller],
};

const dedicated = { namespace: "<namespace>", database: postgres, services: [{ ...vault, consumes: [] }] };

const leaving = {
  ...{ regions: [{ name: "<region>" }], services: [{ name: "<web>", image, database: { keyspace: "<keyspace_>" } }] },
  database: { engine: "postgres", keyspaces: [{ name: "<keyspace_>", tenantIsolation: "by-tenant", tables: [table] }] },
  tenants: tenants.map((tenant, index) => ({
    ...tenant,
    offboarding:
      index === 0
        ? { exportTo: { bucket: "exports", region: "auto", credentials: secret("export") } }
        : { keptAt: "nowhere" },
  })),
};

export const templates = { whole, small, dedicated, leaving };
export const templateNames = Object.keys(templates) as (keyof typeof templates)[];
type Sections = Record<string, unknown>;

/** More than Kubernetes allows anywhere. */
const beyondAll = 300;

/**
 * Makes one name after the other as long as the stack's validation allows, in an order that the seed chooses. All names begin alike,
 * so that cutting them makes them equal, and have dashes where a cut may fall.
 *
 * @param seed its negative has the opposite order, so each of two names that share a limit gets all of it once
 */
export function withLongestNames(template: object, seed: number): { sections: Sections; lengths: Map<string, number> } {
  const text = JSON.stringify(template);
  const ends = [...new Set(text.match(/(?<=<)\w+(?=>)/g))];
  const words = fc.array(fc.stringMatching(/^[a-z]{1,3}$/), { minLength: beyondAll, maxLength: beyondAll });
  const [[start, order] = [[], []]] = fc.sample(
    fc.tuple(words, fc.shuffledSubarray(ends, { minLength: ends.length })),
    {
      seed: Math.abs(seed),
      numRuns: 1,
    },
  );
  const filler = start.join("-");
  const lengths = new Map(ends.map((end) => [end, end.replace("_", "").length]));
  const spelled = (_: string, end: string): string => {
    const own = end.replace("_", "");
    const name = filler.slice(0, (lengths.get(end) ?? 0) - own.length) + own;
    return end === own ? name : name.replaceAll("-", "_");
  };
  const written = () => JSON.parse(text.replace(/<(\w+)>/g, spelled)) as Sections;
  const errors = () => validate(withSmallDefaults(written(), "own"), []).errors;
  if (errors().length > 0) throw new Error(`The shortest names are refused: ${JSON.stringify(errors(), undefined, 1)}`);
  for (const end of seed < 0 ? order.reverse() : order) {
    let [accepted, refused] = [lengths.get(end) ?? 0, beyondAll + 1];
    while (refused - accepted > 1) {
      const length = Math.floor((accepted + refused) / 2);
      lengths.set(end, length);
      if (errors().length === 0) accepted = length;
      else refused = length;
    }
    lengths.set(end, accepted);
  }
  return { sections: written(), lengths };
}

/** Pulumi allows 100 characters. */
const previewStack = `pr-${"dependabot-npm-and-yarn-".repeat(5)}`.slice(0, 100);

/** Plans of a template with its longest names, as in an update: its own, and those of the stacks that run beside it. */
export async function longestPlans(name: keyof typeof templates, seed: number): Promise<Plan[]> {
  const { sections } = withLongestNames(templates[name], seed);
  const services = { "<caller>": { externalHosts: null } };
  const [, , , { name: ofCaller = "" } = {}] = sections.services as { name: string }[];
  const preview = { inherits: "own", preview: true, servicePatches: { [ofCaller]: services["<caller>"] } };
  const { plan } = project({ own: sections, ...(name === "small" ? { preview } : {}) });
  // Only a cluster can tell whether an export has succeeded.
  const own = await plan("own", {}, name === "leaving");
  return name === "small" ? [own, await plan(previewStack, { own: own.outputs }, false)] : [own];
}
