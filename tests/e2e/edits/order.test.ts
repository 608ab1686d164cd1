import { type Sketch, withService } from "../../components/builder/front-ends";
import { succeeded } from "../support";
import { EditedProject } from "./edited-project";
import { withoutNewPods } from "./no-pods";

// The API server counts its writes, so the objects' resource versions tell their order. tests/e2e/long/update-order has real pods.
// The files `targets` and `incidents` update programs.

jest.setTimeout(900_000);

const topics = ["order", "cart"].map((subject) => ({ name: `${subject}s`, events: [`${subject}.*`] }));
const shop: Sketch = {
  namespace: "shop",
  database: { engine: "postgres", keyspaces: [{ name: "app" }] },
  events: { topics },
  cache: {},
  services: [
    { name: "stock" },
    { name: "web", calls: ["stock"], keyspace: "app", cache: true, publishes: ["order.*", "cart.*"], paths: ["/"] },
    { name: "mail", consumes: ["order.created", "cart.updated"], keyspace: "app" },
  ],
};
const twoUpdates = "This change takes two updates";

describe("a stack file that 0.4.0 deployed", () => {
  const project = new EditedProject("stack file");
  let sketch = shop;
  beforeAll(() => succeeded(project.apply(shop, "0.4.0")));
  afterAll(() => project.remove());

  const textOf = (object: string, namespace = "shop"): Promise<string> =>
    project.kubectl("-n", namespace, "get", object, "--ignore-not-found", "-o", "jsonpath={.spec}");
  async function versionOf(object: string): Promise<number> {
    return Number(await project.kubectl("-n", "shop", "get", object, "-o", "jsonpath={.metadata.resourceVersion}"));
  }
  async function update(next: Sketch): Promise<string> {
    sketch = next;
    return succeeded(project.apply(next));
  }
  async function expectNoChanges(): Promise<void> {
    const output = await update(sketch);
    expect(output).toContain("nothing changes");
    expect(output).not.toContain(twoUpdates);
  }
  async function failingUpdate(next: Sketch): Promise<void> {
    expect(await withoutNewPods(project, () => project.apply(next))).toMatchObject({ code: 1 });
  }

  // tests/e2e/released-plans checks each changed field.
  test("is upgraded in one update, which replaces or deletes only Jobs", async () => {
    const output = await update(sketch);
    expect(output).toMatch(/^ {2}update Namespace /m);
    expect(output).not.toMatch(/^ {2}(replace|delete) (?!(the replaced )?Job )/m);
    expect(output).not.toContain(twoUpdates);
  });

  test("keeps the rights of a removed subscription and a removed call while the release fails", async () => {
    const failing = { image: "registry.example.com/app:2.0.0", rolloutSeconds: 5 };
    const withoutCarts = withService(sketch, "mail", { ...failing, consumes: ["order.created"] });
    await failingUpdate(withService(withoutCarts, "web", { ...failing, calls: [] }));
    expect(await textOf("kafkauser/mail")).toContain('"carts"');
    expect(await textOf("kafkatopic/carts.mail.dead-letter", "shop-events")).not.toBe("");
    expect(await textOf("networkpolicy/stock")).toContain('"web"');
    expect(await textOf("networkpolicy/web")).toContain('"stock"');
    expect(await textOf("sidecar/web")).toContain("stock.shop");
  });

  test("revokes them in the update that succeeds, after its rollouts", async () => {
    const withoutCarts = withService(sketch, "mail", { consumes: ["order.created"] });
    expect(await update(withService(withoutCarts, "web", { calls: [] }))).not.toContain(twoUpdates);
    expect(await textOf("kafkauser/mail")).not.toContain('"carts"');
    expect(await textOf("networkpolicy/stock")).not.toContain('"web"');
    expect(await textOf("sidecar/web")).not.toContain("stock.shop");
    expect(await versionOf("networkpolicy/stock")).toBeGreaterThan(await versionOf("deployment/web"));
    await expectNoChanges();
  });

  test("starts a new callee before its caller's release, and a new backend before its route", async () => {
    const withCall = withService(sketch, "web", { calls: ["prices"] });
    await update({ ...withCall, services: [{ name: "prices", paths: ["/prices"] }, ...withCall.services] });
    const ready = await versionOf("deployment/prices");
    expect(await versionOf("httproute/gateway-prices-prices")).toBeGreaterThan(ready);
    const newest = ["get", "replicasets", "-l", "app.kubernetes.io/name=web", "--sort-by=.metadata.creationTimestamp"];
    const created = await project.kubectl(
      "-n",
      "shop",
      ...newest,
      "-o",
      "jsonpath={.items[-1].metadata.resourceVersion}",
    );
    expect(Number(created)).toBeGreaterThan(ready);
  });

  test("takes two updates to swap a subscription, and says so in a preview that the policies pass", async () => {
    const swapped = withService(sketch, "mail", { consumes: ["cart.updated"] });
    expect(await succeeded(project.write(swapped).omega("preview"))).toContain("the old rules of KafkaUser mail");
    const first = await update(swapped);
    expect(first.trimEnd()).toMatch(/takes a second update: run the same command again\.$/);
    // That command wouldn't reach the rehearsal.
    expect(first).not.toContain("pulumi up again");
    expect(await textOf("kafkauser/mail")).toMatch(/"carts".*"orders"/);
    expect(await update(sketch)).not.toMatch(/takes two updates|takes a second update/);
    expect(await textOf("kafkauser/mail")).not.toContain('"orders"');
  });

  test("keeps the stores of a renamed service for one update, and detaches its route", async () => {
    const renamed = withService(sketch, "web", { name: "site" });
    const preview = await succeeded(project.write(renamed).omega("preview"));
    expect(preview).toContain('the account of "web" in the database "database"');
    expect(preview).toContain(twoUpdates);
    await update(renamed);
    const policies = () =>
      project.kubectl(
        "get",
        "networkpolicies",
        "-A",
        "-o",
        "jsonpath={range .items[*]}{.metadata.name} {.spec}{'\\n'}{end}",
      );
    const admitting = async () =>
      (await policies())
        .split("\n")
        .filter((line) => line.includes('"web"'))
        .map((line) => line.split(" ")[0]);
    expect(await admitting()).toEqual(expect.arrayContaining(["cache-clients", "kafka-clients", "gateway", "prices"]));
    expect(await textOf("deployment/web")).toBe("");
    expect(await textOf("httproute/gateway-web")).not.toContain('"gateway"');
    expect(await update(sketch)).not.toContain(twoUpdates);
    expect(await admitting()).toEqual([]);
    expect(await textOf("httproute/gateway-web")).toBe("");
    await expectNoChanges();
  });

  test("revokes at once with revokeAfterRollout: false", async () => {
    const failing = { image: "registry.example.com/app:3.0.0", rolloutSeconds: 5, calls: [] };
    await failingUpdate({ ...withService(sketch, "site", failing), revokeAfterRollout: false });
    expect(await textOf("networkpolicy/prices")).not.toContain('"site"');
  });
});

test("a worker that becomes a scheduled job keeps its ServiceAccount", async () => {
  const project = new EditedProject("stack file");
  const accountId = () =>
    project.kubectl("-n", "shop", "get", "serviceaccount/digest", "-o", "jsonpath={.metadata.uid}");
  const digest = { name: "digest", image: "registry.example.com/app:1.0.0", configuration: { HOUR: "3" } };
  const sketch = { namespace: "shop", services: [] };
  const web = { name: "web", image: digest.image };
  try {
    await succeeded(
      project.write(sketch, "0.4.0", { services: [web, { ...digest, port: "none", minReadySeconds: 0 }] }).update(),
    );
    const before = await accountId();
    await succeeded(
      project.write(sketch, "current", { services: [web], jobs: [{ ...digest, runs: "0 3 * * *" }] }).update(),
    );
    expect(await accountId()).toBe(before);
    expect(await project.kubectl("-n", "shop", "get", "cronjobs,deployments", "-o", "name")).toBe(
      "cronjob.batch/digest\ndeployment.apps/web\n",
    );
  } finally {
    await project.remove();
  }
});
