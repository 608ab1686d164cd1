import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Database, Edge, EventStream, Job, Mesh, readOrigins, Service, TieredCache } from "omega-platform";

// Update prod-us-east, then prod-eu-west, then prod, which has the edge.
const config = new pulumi.Config();
const email = "on-call@books.example";
const zone = { name: "books.example", id: "fedcba9876543210fedcba9876543210" };
const regions = [
  { name: "us-east", aws: "us-east-1", cidrBlock: "10.0.0.0/16", location: { latitude: 38.9, longitude: -77.4 } },
  { name: "eu-west", aws: "eu-west-1", cidrBlock: "10.1.0.0/16", location: { latitude: 53.3, longitude: -6.3 } },
];

async function edge(): Promise<object> {
  const { versionId } = new Edge("edge", {
    origins: await readOrigins(regions.map(({ name }) => `prod-${name}`)),
    accountId: "0123456789abcdef0123456789abcdef",
    zone,
    namePrefix: "prod",
    notificationEmail: email,
    client: { certificate: config.require("edgeCertificate"), privateKey: config.requireSecret("edgeKey") },
  });
  return { versionId };
}

function region(name: string): object {
  const foundation = { alarmEmail: email, backups: {} };
  const cost = { owner: "platform", costCenter: "books" };
  const aws = { environment: "prod", regions, foundation, cost };
  const mesh = new Mesh("books", { defaultsVersion: "0.7.1", region: name, aws });
  const database = new Database("database", {
    mesh,
    engine: "aurora",
    aurora: { primaryRegion: "us-east" },
    keyspaces: [{ name: "books" }],
  });
  const topics = [{ name: "orders", events: ["order.*"] }];
  const events = new EventStream("events", { mesh, engine: "msk", topics, regions: config.getObject("brokers") });
  const cache = new TieredCache("cache", { mesh, engine: "elasticache" });
  const image = config.require("image");
  const orders = new Service("orders", {
    mesh,
    image,
    health: { tcp: false }, // the probes ask for the library's paths
    uses: [
      database.with({ consistency: "eventual", reads: "nearest" }),
      cache,
      events.with({ publishes: ["order.*"] }),
    ],
  });
  new Job("migrate", { mesh, image, args: ["migrate"], runs: "before-update", uses: [database] });
  const { origin } = new ApiGateway("gateway", {
    mesh,
    hosts: ["api.books.example"],
    behindEdge: { zone: zone.name },
    acme: { email, cloudflareToken: config.requireSecret("dnsToken") },
    clientAuthority: config.require("edgeAuthority"),
    authentication: {
      issuer: "https://id.books.example",
      audiences: ["books"],
      jwksUri: "https://id.books.example/keys",
    },
    routes: [{ path: "/orders", service: orders }],
  });
  return { origin, brokers: events.bus.source };
}

export = async (): Promise<object> => {
  const stack = pulumi.getStack();
  return stack === "prod" ? edge() : region(stack.replace("prod-", ""));
};
