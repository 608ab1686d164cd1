import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { readStackFile } from "../../../cli/plan/stack-file";
import { projectRoot } from "../../../cli/shared/paths";
import { Mesh, Service } from "../../../components";
import { findingsOf } from "../connected/planned";
import { sectionsOf, type Sketch, withService } from "./front-ends";
import { frontEnds, sketchUpdate, type Update, updateOf } from "./next-update";

const topics = ["order", "cart"].map((subject) => ({ name: `${subject}s`, events: [`${subject}.*`] }));
const shop: Sketch = {
  namespace: "shop",
  database: { engine: "postgres", keyspaces: [{ name: "app" }, { name: "reports" }] },
  events: { topics },
  cache: {},
  services: [
    { name: "stock" },
    { name: "web", calls: ["stock"], keyspace: "app", cache: true, publishes: ["order.*", "cart.*"], paths: ["/"] },
    { name: "mail", consumes: ["order.created", "cart.updated"] },
  ],
};
const refunds = { name: "refunds", events: ["refund.*"] };
/** Both services turn from orders to refunds. */
function swapped(sketch: Sketch, wanted: typeof topics): Sketch {
  const publishing = withService(sketch, "web", { publishes: ["refund.*", "cart.*"] });
  return {
    ...withService(publishing, "mail", { consumes: ["refund.paid", "cart.updated"] }),
    events: { topics: wanted },
  };
}
const twoUpdates = "Run pulumi up again";

/** The stored dependencies between the resources that another update has too. */
function sharedDependencies({ dependencies }: Update, other: Update): string[] {
  const pairs = [...dependencies].flatMap(([urn, all]) => all.map((each) => [urn, each]));
  const shared = pairs.filter((pair) => pair.every((urn) => other.dependencies.has(urn)));
  return shared.map((pair) => pair.join(" after ")).sort();
}

describe.each(frontEnds)("in a %s", (frontEnd) => {
  const userOf = (service: string) => `${frontEnd === "program" ? "events-" : ""}${service}-user`;
  let first: Update;
  beforeAll(async () => {
    first = await sketchUpdate(frontEnd, shop);
  });
  const next = (sketch: Sketch, last = first) => sketchUpdate(frontEnd, sketch, last);
  const textOf = (update: Update, name: string) => JSON.stringify(update.named(name)?.props.spec);

  test("pods wait for their policies and rights, and a route for its backend and the gateway's path", () => {
    expect(first.awaitedBy("web-deployment")).toEqual(
      expect.arrayContaining(["web-network-policy", "web-sidecar", userOf("web")]),
    );
    expect(first.awaitedBy("gateway-route-web")).toEqual(
      expect.arrayContaining(["web-deployment", "gateway-network-policy"]),
    );
  });

  test("an update without a change plans the same, in the same order, without a warning", async () => {
    const second = await next(shop);
    expect(second.state).toEqual(first.state);
    expect(sharedDependencies(second, first)).toEqual(sharedDependencies(first, second));
    expect(second.awaitedBy("web-deployment")).toEqual(
      expect.arrayContaining(["web-network-policy", "web-sidecar", userOf("web")]),
    );
    expect(second.warnings).not.toContain(twoUpdates);
  });

  test("a removed subscription or publication is revoked after the service's rollout", async () => {
    const withoutCarts = withService(shop, "mail", { consumes: ["order.created"] });
    const update = await next(withService(withoutCarts, "web", { publishes: ["order.*"] }));
    for (const service of ["mail", "web"]) {
      expect(update.awaitedBy(userOf(service))).toContain(`${service}-deployment`);
      expect(textOf(update, userOf(service))).not.toContain("carts");
    }
    expect(update.warnings).not.toContain(twoUpdates);
  });

  test.each([
    ["stays", [...topics, refunds]],
    ["goes too", [topics[1]!, refunds]],
  ])(
    "a swapped subscription keeps its rights for one update that the policies pass, if its topic %s",
    async (_, wanted) => {
      const sketch = swapped(shop, wanted);
      const update = await next(sketch);
      const fresh = await sketchUpdate(frontEnd, sketch);
      expect(textOf(update, userOf("mail"))).toMatch(/"refunds".*"orders"/);
      expect(update.warnings).toContain("the old rules of KafkaUser mail");
      expect(sharedDependencies(update, fresh)).toEqual(sharedDependencies(fresh, update));
      expect(findingsOf(update.resources)).toEqual(findingsOf(fresh.resources));
      expect((await next(sketch, update)).state).toEqual(fresh.state);
    },
  );

  test("a removed call is closed at both ends after the caller's rollout", async () => {
    const update = await next(withService(shop, "web", { calls: [] }));
    for (const name of ["stock-network-policy", "web-network-policy", "web-sidecar"]) {
      expect(update.awaitedBy(name)).toContain("web-deployment");
    }
  });

  test("a new call is opened, and its callee runs, before the caller's rollout", async () => {
    const update = await next(withService(shop, "mail", { calls: ["stock"] }));
    const ofCallee = ["stock-deployment", "stock-network-policy", "stock-from-mail"];
    expect(update.awaitedBy("mail-deployment")).toEqual(expect.arrayContaining(ofCallee));
  });

  test("calls, routes and subscriptions that come and go store the dependencies of a first update", async () => {
    const withoutCall = withService(shop, "web", { calls: [], publishes: ["order.*"] });
    const { services } = withService(withoutCall, "mail", { calls: ["api"], consumes: ["order.created"] });
    const sketch = { ...shop, services: [{ name: "api", paths: ["/api"] }, ...services] };
    const update = await next(sketch);
    const fresh = await sketchUpdate(frontEnd, sketch);
    expect(sharedDependencies(update, fresh)).toEqual(sharedDependencies(fresh, update));
  });

  test("a new public path isn't opened before its service runs", async () => {
    const update = await next({ ...shop, services: [...shop.services, { name: "api", paths: ["/api"] }] });
    expect(update.awaitedBy("gateway-route-api-api")).toContain("api-deployment");
  });

  test("a renamed callee is reached under both names, and the second update closes the old one", async () => {
    const renamed = withService(withService(shop, "stock", { name: "store" }), "web", { calls: ["store"] });
    const update = await next(renamed);
    expect(textOf(update, "web-sidecar")).toMatch(/store\.shop.*stock\.shop/);
    expect(update.warnings).toContain("the old rules of Sidecar web");
    const second = await next(renamed, update);
    expect(textOf(second, "web-sidecar")).not.toContain("stock");
    expect(second.warnings).not.toContain(twoUpdates);
  });

  test.each<[string, Sketch]>([
    ["a renamed service", withService(shop, "web", { name: "site" })],
    [
      "a removed service",
      {
        ...shop,
        services: [
          { name: "other", publishes: ["order.*", "cart.*"], paths: ["/"] },
          ...shop.services.filter(({ name }) => name !== "web"),
        ],
      },
    ],
  ])(
    "%s keeps its stores and callees for one update that the policies pass, and the second is like a first",
    async (_, sketch) => {
      const update = await next(sketch);
      const fresh = await sketchUpdate(frontEnd, sketch);
      for (const name of [
        "stock-network-policy",
        "gateway-network-policy",
        "cache-clients",
        "events-network-clients",
      ]) {
        expect(textOf(update, name)).toContain('"web"');
      }
      expect(update.named("database-login-web")).toBeDefined();
      expect(update.named("gateway-route-web")?.props.spec).toEqual({ parentRefs: [] });
      expect(update.warnings).toContain(twoUpdates);
      expect(findingsOf(update.resources)).toEqual(findingsOf(fresh.resources));
      const second = await next(sketch, update);
      expect(second.state).toEqual(fresh.state);
      expect(second.warnings).not.toContain(twoUpdates);
    },
  );

  test("a service that moves to another keyspace is told the two steps", async () => {
    const { warnings } = await next(withService(shop, "web", { keyspace: "reports" }));
    expect(warnings).toMatch(/moves from the keyspace "app" .* first add a second service/);
  });

  test("with revokeAfterRollout: false nothing waits, and nothing is kept", async () => {
    const sketch = { ...withService(shop, "web", { calls: [], cache: undefined }), revokeAfterRollout: false };
    const update = await next(sketch);
    expect(update.awaitedBy("stock-network-policy")).not.toContain("web-deployment");
    expect(update.state).toEqual((await sketchUpdate(frontEnd, sketch)).state);
  });
});

test("on MSK a removed subscription leaves the IAM role after the rollout, and a swapped one in the next update", async () => {
  const { config } = readStackFile(projectRoot, "prod");
  const [region] = config["omega:regions"] as object[];
  const onAws = (sketch: Sketch) => ({
    ...sectionsOf({ ...sketch, database: undefined, cache: undefined }),
    scope: "single",
    environment: "dev",
    cluster: { source: "eks" },
    regions: [region],
    events: { engine: "msk", ...sketch.events },
  });
  const sketch = withService(shop, "web", { keyspace: undefined, cache: undefined, paths: undefined });
  const first = await updateOf(onAws(sketch));
  const update = await updateOf(onAws(withService(sketch, "mail", { consumes: ["order.created"] })), first);
  expect(update.awaitedBy("mail-policy")).toContain("mail-deployment");
  expect(update.awaitedBy("web-deployment")).toContain("web-policy");
  const turned = onAws(swapped(sketch, [...topics, refunds]));
  const keeping = await updateOf(turned, first);
  expect(keeping.named("mail-policy")?.props.policy).toMatch(/refunds.*KeptUntilNextUpdate0/);
  expect(findingsOf(keeping.resources)).toEqual(findingsOf((await updateOf(turned)).resources));
});

test("a rule that a patch adds is no revocation", async () => {
  const rule = { to: [{ ipBlock: { cidr: "192.0.2.0/24" } }] };
  const patches = [{ kind: "NetworkPolicy", name: "web", patch: [{ op: "add", path: "/spec/egress/-", value: rule }] }];
  const sections = { ...sectionsOf(shop), patches };
  const update = await updateOf(sections, await updateOf(sections));
  expect(update.awaitedBy("web-deployment")).toContain("web-network-policy");
});

test("a worker that becomes a scheduled job keeps its account and its configuration", async () => {
  const digest = { name: "digest", image: "registry.example.com/app:1.0.0", configuration: { HOUR: "3" } };
  const asWorker = await updateOf({ services: [{ ...digest, port: "none" }] });
  const asJob = await updateOf({ jobs: [{ ...digest, runs: "0 3 * * *" }] }, asWorker);
  for (const name of ["digest-account", "digest-configuration"]) {
    expect(asJob.named(name)?.formerUrns).toEqual([asWorker.named(name)?.urn]);
  }
});

test("a program's own transformation sees plain rules, and what it adds is no revocation", async () => {
  const rule = { to: [{ ipBlock: { cidr: "192.0.2.0/24" } }] };
  const withRule = ({ type, props, opts }: pulumi.ResourceTransformationArgs) => {
    if (!type.endsWith(":NetworkPolicy")) return undefined;
    const egress = pulumi.output(props.spec.egress).apply((rules) => [...rules, rule]);
    return { props: { ...props, spec: { ...props.spec, egress } }, opts };
  };
  const program = () => {
    const args = { mesh: new Mesh("mesh"), image: "registry.example.com/app:1.0.0" };
    new Service("web", args, { transformations: [withRule] });
  };
  const first = await updateOf(program);
  const update = await updateOf(program, first);
  expect(JSON.stringify(update.named("web-network-policy")?.props)).toContain("192.0.2.0/24");
  expect(update.state).toEqual(first.state);
  expect(update.awaitedBy("web-deployment")).toContain("web-network-policy");
});

test("a revocation waits for no pods if the provider only writes files", async () => {
  const program = (callsStock: boolean) => () => {
    const files = new kubernetes.Provider("files", { renderYamlToDirectory: "manifests" });
    const args = { mesh: new Mesh("mesh", {}, { providers: [files] }), image: "registry.example.com/app:1.0.0" };
    const stock = new Service("stock", args);
    new Service("web", { ...args, uses: callsStock ? [stock] : [] });
  };
  const update = await updateOf(program(false), await updateOf(program(true)), false);
  expect(update.awaitedBy("web-network-policy")).toContain("web-deployment");
  expect(update.warnings).not.toContain("for the old pods");
});
