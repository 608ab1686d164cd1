import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { serviceAt, shared, Site, townWith } from "../../stacks/edge/site";
import { ProjectCopy, succeeded } from "../support";

// Pulumi's engine and Kubernetes' controllers are real. Pods, Cloudflare and R2 are simulated.

jest.setTimeout(900_000);

const project = new ProjectCopy();
const site = new Site();
afterAll(() => project.remove());

const write = (stack: string, config: object) =>
  writeFileSync(join(project.root, `Pulumi.${stack}.yaml`), stringify({ config }));

function writeTown(page: string, products: object = {}): void {
  site.build({ "index.html": page, [`app-${page}.js`]: page, "logo.svg": "logo" });
  const services = [serviceAt("/products", "1", { ...shared, ...products }), serviceAt("/reviews", "1", shared)];
  const orders = serviceAt("/orders", "1", { routes: [{ path: "/orders" }] });
  write("town", townWith({ ...site.section(), purgeOnDeploy: true }, [...services, orders]));
}
const update = (stack = "town") => project.update({ stack });

/** What a simulated cloud has of a type. */
function stored(kind: string): { properties: Record<string, string>; writtenAt: number }[] {
  const clouds = join(project.rehearsal, "clouds");
  return readdirSync(clouds, { recursive: true, encoding: "utf8" })
    .filter((name) => name.includes(`/${kind}/`))
    .map((name) => join(clouds, name))
    .map((file) => ({ properties: JSON.parse(readFileSync(file, "utf8")), writtenAt: statSync(file).mtimeMs }));
}
const uploads = () => Object.fromEntries(stored("bucketObjectv2").map((each) => [each.properties.key, each.writtenAt]));
const releaseOf = (key: string) =>
  stored("workersKv").find(({ properties }) => properties.keyName === `releases:east:${key}`)?.properties.value;

const [first, second] = ["AAAA1a1a", "BBBB2b2b"];

beforeAll(async () => {
  writeTown(first);
  await succeeded(project.omega("up", { stack: "town" }));
});

test("an update uploads what changed and keeps the previous files. A rollback takes them over again", async () => {
  const [before, release] = [uploads(), releaseOf(":products")];
  expect(JSON.parse(release ?? "")).toEqual({ id: expect.any(String), mixedUntil: expect.any(Number) });
  writeTown(second);
  await succeeded(update());
  const after = uploads();
  expect(
    Object.keys(after)
      .filter((key) => after[key] !== before[key])
      .sort(),
  ).toEqual([`app-${second}.js`, "index.html"]);
  expect(after).toHaveProperty([`app-${first}.js`]);
  writeTown(first);
  await succeeded(update());
  expect(releaseOf(":products")).toBe(release);
});

test("a rollout whose pods don't get ready purges nothing, and its rollback purges only that service", async () => {
  const [products, reviews] = [releaseOf(":products"), releaseOf(":reviews")];
  writeTown(first, { rolloutSeconds: 5, pod: { spec: { nodeSelector: { missing: "node" } } } });
  expect((await update()).output).toContain("timed out waiting");
  expect(releaseOf(":products")).toBe(products);
  writeTown(first);
  await succeeded(update());
  expect(releaseOf(":products")).not.toBe(products);
  expect(releaseOf(":reviews")).toBe(reviews);
});

test("a team's stack records its rollouts. Scaling and a refresh purge nothing", async () => {
  const released = async (version: string) => {
    write("town-assortment", { "omega:platform": "town", "omega:services": [serviceAt("/team/search", version)] });
    await succeeded(update("town-assortment"));
    return releaseOf("assortment:search");
  };
  const [one, two] = [await released("1"), await released("2")];
  expect(two).not.toBe(one);
  await project.kubectl("-n", "shop-assortment", "scale", "deployment/search", "--replicas=4");
  await project.kubectl("-n", "shop-assortment", "rollout", "status", "deployment/search", "--timeout=120s");
  await succeeded(project.omega("refresh", { stack: "town-assortment" }));
  expect(await released("2")).toBe(two);
});
