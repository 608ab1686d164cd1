import type { Socket } from "node:net";
import { join } from "node:path";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { run } from "../../../cli/rehearsal/toolchain/command";
import { products } from "../../../examples/shop/catalog/products";
import { Mesh } from "../../harness/mesh/mesh";
import { provideTools } from "../../harness/tools";
import { Catalog } from "./aws-stores/catalog";
import { catalogOf, production, productionOf } from "./aws-stores/plans";
import { captureTraffic, inPod, Sidecar } from "./aws-stores/sidecar";
import { type Hosts, hostsIn, Stores } from "./aws-stores/stores";
import type { Planned } from "./two-regions/planned";
import { pass, RdsProxy } from "./two-regions/rds-proxy";
import { Site, toolNames } from "./two-regions/site";

// Real: `catalog` with production's variables and routing, istiod, Istio's agent and its DNS, and Envoy. Kafka, Redis and PostgreSQL
// have TLS, under AWS's forms of names. Left out: AWS's servers and DNS, IAM sign-in, and the CNI plug-in's rules.

jest.setTimeout(900_000);

/** 0.5.0, which reached neither Kafka nor the cache. It shows that these tests can fail. */
const release = "98244575";
const allHealthy = { database: "healthy", cache: "healthy", "event-flow": "healthy" } as const;

if (process.env.OMEGA_TEST_ISOLATED === "true") describe("production's catalog behind its sidecar", throughMesh);
else test.skip("AWS's stores need a network of their own: run the part aws-stores as root", () => undefined);

function throughMesh(): void {
  const mesh = new Mesh();
  let today: Planned;
  let released: Planned;
  let hosts: Hosts;
  let site: Site;
  let stores: Stores;
  let sidecar: Sidecar;
  let catalog: Catalog;

  const bootstrapOf = (planned: Planned) => String(catalogOf(planned).variables.KAFKA_BOOTSTRAP_SERVERS);
  const cacheServers = () => [`${hosts.cache}:6379`, `${hosts.cache}:6380`];
  const cachedKeys = () => stores.inCache((client) => client.keys("*products*"));

  /** Whether each server answers a TLS greeting from the pod. */
  async function greet(...argv: string[]): Promise<unknown> {
    const environment = { NODE_EXTRA_CA_CERTS: join(site.certificates, "ca.crt") };
    const program = inPod(join(__dirname, "aws-stores/greet.js"), ...argv);
    return JSON.parse(await run("env", program, { folder: site.place.root, environment }));
  }

  async function proxyWithoutWriter(refusal?: string): Promise<(client: Socket) => void> {
    const { port } = new RdsProxy(site, await freePort(), () => undefined, refusal);
    return (client) => pass(client, port);
  }

  beforeAll(async () => {
    const tools = await provideTools([...toolNames, "coredns"]);
    await captureTraffic();
    today = await production();
    released = productionOf(release);
    hosts = hostsIn(today, released);
    site = new Site(tools, [hosts.writer, hosts.reader, hosts.cache, ...hosts.kafka]);
    stores = new Stores(site, hosts);
    sidecar = new Sidecar(site, mesh);
    catalog = new Catalog(site, today);
    await stores.start(today, tools.coredns);
    await mesh.start();
  });

  afterEach(async () => {
    await catalog.stop();
    stores.atWriter = undefined;
    await stores.inCache((client) => client.flushall());
  });

  afterAll(async () => {
    await mesh.stop();
    await site.stop();
  });

  describe("today", () => {
    beforeAll(() => sidecar.follow(today));

    test("each bootstrap server answers, and no host that the plan lacks", async () => {
      expect(await greet("--sni", ...bootstrapOf(today).split(","))).toEqual([true, true, true]);
      expect(await greet("--sni", ...bootstrapOf(released).split(","))).toEqual([false, false, false]);
    });

    test("both ports of the cache answer, with and without SNI", async () => {
      expect(await greet("--sni", ...cacheServers())).toEqual([true, true]);
      expect(await greet(...cacheServers())).toEqual([true, true]);
    });

    test("writes reach the primary and reads the standby, events flow, and the cache fills", async () => {
      const { primary, standby, broker } = stores;
      await standby.query("SELECT pg_wal_replay_pause()");
      catalog.start("current");
      await catalog.untilReady(allHealthy);
      expect(await primary.query("SELECT 1 FROM products", "shop")).toHaveLength(products.length);
      await catalog.until(async () => (await broker.counts(/^products$/)).products === products.length);
      await catalog.until(async () => (await broker.lagOf("catalog.products", ["products"])) === 0);
      await stores.inCache((client) => client.flushall());
      // Only the standby has no products yet.
      expect(await catalog.read("/products")).toEqual([]);
      await catalog.until(async () => (await cachedKeys()).length > 0);
    });

    test.each([
      ["refuses like RDS Proxy", "healthy", () => proxyWithoutWriter()],
      ["refuses with unknown words", "degraded", () => proxyWithoutWriter("Nobody is here")],
      ["closes each connection", "degraded", async () => (client: Socket) => void client.destroy()],
      ["is silent", "degraded", async () => (client: Socket) => void client.resume()],
    ] as const)("a region starts and serves while its host for writes %s", async (_, database, behaviour) => {
      await stores.standby.query("SELECT pg_wal_replay_resume()");
      stores.atWriter = await behaviour();
      catalog.start("current");
      await catalog.untilReady({ ...allHealthy, database });
      expect(await catalog.read("/products")).toHaveLength(products.length);
      expect(catalog.log).not.toContain("this region is the writer");
    });
  });

  describe("in 0.5.0", () => {
    beforeAll(() => sidecar.follow(released));

    test("no bootstrap server answers, so the service isn't ready", async () => {
      expect(await greet("--sni", ...bootstrapOf(today).split(","))).toEqual([true, true, true]);
      expect(await greet("--sni", ...bootstrapOf(released).split(","))).toEqual([false, false, false]);
      catalog.start(release, { KAFKA_BOOTSTRAP_SERVERS: bootstrapOf(released) });
      await catalog.until(() => /"level":"(warning|error)".*brokers/.test(catalog.log));
      expect(await catalog.read("/health/live")).toBeDefined();
      expect(await catalog.read("/health/ready")).toBeUndefined();
    });

    test("the cache doesn't answer without SNI, so it stays empty", async () => {
      expect(await greet(...cacheServers())).toEqual([false, false]);
      catalog.start(release);
      await catalog.untilReady({ database: "healthy", cache: "degraded" });
      expect(await catalog.read("/products")).toHaveLength(products.length);
      expect(await cachedKeys()).toEqual([]);
    });

    test("the proxy's refusal ends the service in a reading region", async () => {
      stores.atWriter = await proxyWithoutWriter();
      catalog.start(release);
      await expect(catalog.untilReady(allHealthy)).rejects.toThrow("ended");
      expect(catalog.log).toContain("Target group doesnt have");
    });
  });
}
