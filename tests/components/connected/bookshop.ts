import type * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Database, Edge, EventStream, Mesh, Service, TieredCache } from "../../../components";
import type { DatabaseArgs, ServiceArgs } from "../../../components";
import type { WithLiterals } from "../../../components/shared/literals";

export const engines = ["vitess", "postgres", "external"] as const;
export type Engine = (typeof engines)[number];

/** What a team does from week to week. None of it gives up data. */
export const edits = [
  "new image",
  "new configuration",
  "no configuration",
  "new service",
  "no uses",
  "no external host",
  "no consumer lag",
  "fixed replicas",
  "new table",
  "new topic",
  "new route",
  "removed route",
  "new host",
  "new rate limit",
  "new edge settings",
  "removed tenant",
] as const;
export type Edit = (typeof edits)[number];

/** Plain texts, which a program should have passed as secrets. Each contains this word. */
export const confidential = "confidential";

type EngineArgs = Omit<WithLiterals<DatabaseArgs>, "mesh" | "keyspaces">;

const engineArgs: Record<Engine, EngineArgs> = {
  vitess: {
    vitess: {
      zones: ["a", "b", "c"],
      backups: { bucket: "backups", region: "eu-west-1", key: { accessKeyId: "id", secretAccessKey: confidential } },
    },
  },
  postgres: {
    engine: "postgres",
    postgres: { backups: { bucket: "backups", folder: "books", accessKeyId: "id", secretAccessKey: confidential } },
  },
  external: {
    engine: "external",
    external: {
      product: "other",
      dialect: "postgresql",
      writerHost: "db.books.example",
      username: "books",
      password: { name: "database", key: "password" },
      adminSecretName: "admin",
      connectionBudget: 2000,
    },
  },
};

const table = (name: string) => ({ name, columns: [{ name: "id", type: "identifier" as const }], primaryKey: ["id"] });

/** A program with all seven classes, each with these options. */
export function bookshop(engine: Engine, edit?: Edit, options?: pulumi.ComponentResourceOptions) {
  const unless = <Item>(removal: Edit, item: Item): Item[] => (edit === removal ? [] : [item]);
  const after = <Item>(addition: Edit, item: Item): Item[] => (edit === addition ? [item] : []);
  const image = (name: string) => `registry.example.com/${name}:${edit === "new image" ? "1.1.0" : "1.0.0"}`;

  const mesh = new Mesh("books", { protectData: false }, options);
  const keyspaces = [{ name: "books", tables: [table("authors"), ...after("new table", table("reviews"))] }];
  const database = new Database("database", { mesh, keyspaces, ...engineArgs[engine] }, options);
  const cache = new TieredCache("cache", { mesh }, options);
  const topics = [{ name: "books", events: ["book.*"] }, ...after("new topic", { name: "users", events: ["user.*"] })];
  const events = new EventStream("events", { mesh, topics }, options);
  const service = (name: string, args: Partial<WithLiterals<ServiceArgs>>) =>
    new Service(name, { mesh, image: image(name), replicas: { max: 4 }, ...args }, options);

  const consumerLag = edit === "no consumer lag" ? undefined : {};
  const stock = service("stock", {
    uses: [database, cache, events.with({ publishes: ["book.sold"], consumes: ["book.created"], consumerLag })],
  });
  const text = edit === "new configuration" ? "second" : "first";
  const settings = {
    configuration: { GREETING: text },
    secretConfiguration: { API_KEY: `${confidential}-${text}` },
    files: [{ path: "/etc/web/greeting", text }],
  };
  const stores = [database, cache, events.with({ publishes: ["book.created"] })];
  const web = service("web", {
    ...(edit === "no configuration" ? {} : settings),
    replicas: edit === "fixed replicas" ? 1 : { max: 4 },
    uses: edit === "no uses" ? [] : [stock, ...stores],
    externalHosts: unless("no external host", { host: "api.payments.example" }),
  });
  service("uploads", { replicas: 1, volumes: [{ path: "/data", gibibytes: 1 }] });
  service("import", { uses: [events.with({ publishes: ["book.created"] })] });
  if (edit === "new service")
    service("reports", { uses: [stock, database, cache, events.with({ consumes: ["book.sold"] })] });

  const gateway = new ApiGateway(
    "gateway",
    {
      mesh,
      hosts: ["www.books.example", ...after("new host", "shop.books.example")],
      acme: { email: "admin@books.example", cloudflareToken: confidential },
      rateLimits: { backstopRequestsPerSecond: edit === "new rate limit" ? 2000 : 1000 },
      routes: [
        { path: "/books", service: web, isPublic: true },
        ...unless("removed route", { path: "/stock", service: stock, isPublic: true }),
        ...after("new route", { path: "/authors", service: web, isPublic: true }),
      ],
    },
    options,
  );
  const edge = new Edge(
    "edge",
    {
      gateway,
      accountId: "0123456789abcdef0123456789abcdef",
      zone: { id: "fedcba9876543210fedcba9876543210", name: "books.example" },
      location: { latitude: 53, longitude: -8 },
      uncachedPaths: after("new edge settings", "/books"),
      tenants: unless("removed tenant", { id: "acme", tier: "pro" as const }),
    },
    options,
  );
  return { mesh, database, cache, events, web, gateway, edge };
}
