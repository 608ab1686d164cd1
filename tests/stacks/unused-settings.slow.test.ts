import { unusedOfCluster } from "../../stacks/foundation/sources";
import { validate } from "../../stacks/validation";
import { planned } from "./planned";
import { ruleWarnings } from "./rule-warnings";
import { sampleSections } from "./sample";

const inherited = sampleSections("prod-us-east");
const section = (name: string) => inherited[name] as Record<string, unknown>;

const useless = {
  events: {
    ...section("events"),
    brokers: { gibibytes: 200, storageClassName: "fast" },
    quotas: { producerBytesPerSecond: 2048 },
  },
  database: {
    ...section("database"),
    ...{ gibibytes: 200, storageClassName: "fast" },
    vitess: { zones: {}, backups: { buckets: {} } },
  },
  cache: { ...section("cache"), replicas: 5 },
  cluster: { ...section("cluster"), context: "other", dedicatedNodes: true },
};

test("what the chosen engines don't use is told, and nothing else", () => {
  const { sections, errors } = validate({ ...inherited, ...useless }, []);
  if (sections === undefined) throw new Error(JSON.stringify(errors));
  expect([...ruleWarnings({ ...inherited, ...useless }, /not used/), ...unusedOfCluster(useless, sections)]).toEqual([
    "events.quotas: is set, but not used by msk",
    "events.brokers.gibibytes: is set, but not used by msk",
    "events.brokers.storageClassName: is set, but not used by msk",
    "database.gibibytes: is set, but not used by aurora",
    "database.storageClassName: is set, but not used by aurora",
    "database.vitess: is set, but not used by aurora",
    "cache.replicas: is set, but not used by elasticache",
    "cluster.context: is set, but not used by eks",
    "cluster.dedicatedNodes: is set, but not used by eks",
  ]);
  expect(ruleWarnings(inherited, /not used/)).toEqual([]);
});

test("what only a mesh obeys is told where there is none", () => {
  const web = { name: "web", image: "registry.example.com/web:1.0.0", breaker: { ejectionSeconds: 9 } };
  const messages = (services: object[]) => {
    const given = { environment: "hello", regions: [{ name: "default" }], services };
    return ruleWarnings(given, /does nothing/);
  };
  expect(messages([web])).toEqual([
    "services[0].breaker: does nothing without Istio's sidecars (docs/components/mesh.md)",
  ]);
  expect(messages([web, { ...web, name: "shop", dependencies: [{ service: "web" }] }])).toEqual([]);
});

test("it really does nothing", async () => {
  const plan = async (change: Record<string, unknown>) =>
    (await planned("prod-us-east", change)).resources.map(({ urn, props }) => JSON.stringify([urn, props])).sort();
  const changed = Object.entries(useless).map(([name, value]) => [`omega:${name}`, value]);
  expect(await plan(Object.fromEntries(changed))).toEqual(await plan({}));
});
