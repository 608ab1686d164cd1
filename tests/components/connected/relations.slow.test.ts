import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Database, EventStream, Mesh, Service, TieredCache } from "../../../components";
import { findingsOf, objectsOf, resourcesOf, variablesOf } from "./planned";

const image = "registry.example.com/app:1.0.0";
const keyspaces = [{ name: "orders" }];
const topics = [{ name: "orders", events: ["order.*"] }];

test("PostgreSQL's connections decide replicas and pools, and only needed operators are installed", async () => {
  const resources = await resourcesOf(() => {
    const mesh = new Mesh("shop", { operators: { istio: false, certManager: false } });
    const database = new Database("database", { mesh, engine: "postgres", keyspaces });
    new Service("web", { mesh, image, uses: [database] });
    new Service("mail", { mesh, image, replicas: 2, uses: [database.with({ connectionsPerReplica: 3 })] });
  });
  expect(new Set(objectsOf(resources, "Release").map(({ name }) => name))).toEqual(
    new Set(["cloudnative-pg", "metrics-server"]),
  );
  expect(objectsOf(resources, "HorizontalPodAutoscaler")[0]?.spec.maxReplicas).toBeLessThan(100);
  expect(variablesOf(resources, "mail").DATABASE_POOL_SIZE).toBe("3");
  expect(findingsOf(resources).filter((finding) => finding.startsWith("open-paths"))).toEqual([]);
});

test("Vitess reaches a bucket at another port, with the given key", async () => {
  const resources = await resourcesOf(() => {
    const mesh = new Mesh("shop");
    const key = { accessKeyId: "id", secretAccessKey: "made-up" };
    const backups = { bucket: "backups", region: "local", endpoint: "https://minio.example:9000", key };
    const database = new Database("database", { mesh, keyspaces, vitess: { zones: ["a", "b", "c"], backups } });
    new Service("web", { mesh, image, uses: [database] });
  });
  expect(objectsOf(resources, "VitessCluster")[0]?.spec.backup.locations[0].s3).toMatchObject({
    forcePathStyle: true,
    authSecret: { name: "database-bucket-key", key: "credentials" },
  });
  expect(findingsOf(resources)).toEqual([]);
});

test("a worker scales to zero by its lag, and reaches its external host", async () => {
  const resources = await resourcesOf(() => {
    const mesh = new Mesh("shop");
    const events = new EventStream("events", { mesh, topics });
    const uses = [events.with({ consumes: ["order.created"], consumerLag: { messagesPerReplica: 7 } })];
    new Service("mail", {
      mesh,
      image,
      port: 0,
      replicas: { min: 0 },
      uses,
      externalHosts: [{ host: "api.mail.example" }],
    });
    new Service("web", { mesh, image, uses: [events.with({ publishes: ["order.*"] })] });
  });
  expect(JSON.stringify(objectsOf(resources, "ScaledObject")[0]?.spec.triggers)).toContain('"lagThreshold":"7"');
  expect(objectsOf(resources, "TriggerAuthentication")).toHaveLength(1);
  expect(objectsOf(resources, "ServiceEntry")[0]?.spec.hosts).toEqual(["api.mail.example"]);
});

test("stores that no service uses yet admit nobody", async () => {
  const resources = await resourcesOf(() => {
    const mesh = new Mesh("shop");
    new Database("database", {
      mesh,
      keyspaces,
      vitess: { zones: ["a", "b", "c"], backups: { bucket: "b", region: "r" } },
    });
    new Database("small", { mesh, engine: "postgres", keyspaces });
    new EventStream("events", { mesh, topics });
    new TieredCache("cache", { mesh });
  });
  const policies = JSON.stringify([objectsOf(resources, "NetworkPolicy"), objectsOf(resources, "Kafka")]);
  expect(policies.match(/"(from|networkPolicyPeers|values)":\[\]/g)).toBeNull();
});

test("two meshes have their own providers, arguments take Outputs, and children are outputs", async () => {
  const resources = await resourcesOf(() => {
    for (const name of ["east", "west"]) {
      const provider = new kubernetes.Provider(name, { context: name });
      const mesh = new Mesh(name, {}, name === "east" ? { provider } : { providers: [provider] });
      const web = new Service(`${name}-web`, {
        mesh,
        image: pulumi.output(image),
        configuration: { KEY: pulumi.secret("made-up") },
      });
      new ApiGateway(`${name}-gateway`, {
        mesh,
        hosts: ["shop.example"],
        routes: [{ path: "/", service: web, isPublic: true }],
      });
      const account = web.agenticService.apply(({ serviceAccount }) => serviceAccount.metadata.name);
      const metadata = { namespace: mesh.namespaceName };
      new kubernetes.core.v1.ConfigMap(`${name}-own`, { metadata, data: { account } }, { provider });
    }
  });
  for (const { name, provider } of resources.filter(({ type }) => type.startsWith("kubernetes:"))) {
    expect(`${name} ${JSON.stringify(provider)}`).toMatch(/^(east|west).* .*\1/);
  }
  expect(resources.find(({ name }) => name === "east-own")?.props.data).toEqual({ account: "east-web" });
});
