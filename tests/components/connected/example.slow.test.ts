import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { PlannedResource } from "../../../cli/plan/plan";
import { eventTables } from "../../../components/entities/event-tables";
import { plannedSections } from "../../stacks/planned";
import type { Inputs } from "../service/made";
import { findingsOf, objectsOf, resourcesOf, variablesOf, workerSettingsOf } from "./planned";

const example = join(__dirname, "../../../examples/six-components");
const read = (...path: string[]): Inputs => parse(readFileSync(join(...path), "utf8"));

let ofProgram: PlannedResource[];
let ofFile: PlannedResource[];

beforeAll(async () => {
  const settings = Object.entries(read(example, "Pulumi.dev.yaml").config);
  const config = Object.fromEntries(settings.map(([key, value]) => [key.replace("six-components:", ""), value]));
  ofProgram = await resourcesOf(() => jest.requireActual(join(example, "index.ts")), config);
  const sections = read(__dirname, "equivalent.yaml");
  sections.database.keyspaces[0].tables = eventTables;
  ofFile = (await plannedSections("prod", sections)).resources;
}, 120_000);

/** What objects of a kind say, by namespace and name. The CA and the store of the rate limits have longer names in a program. */
function specsOf(resources: PlannedResource[], kind: string): object {
  const entries = objectsOf(resources, kind).map(({ metadata, spec, rules, subjects }) => [
    `${metadata.namespace}/${metadata.name}`,
    spec ?? rules ?? subjects,
  ]);
  return JSON.parse(
    JSON.stringify(Object.fromEntries(entries))
      .replaceAll("cache-counters", "counters")
      .replaceAll("books-stores", "stores"),
  );
}

test("the example has no finding, with all checks enforced", () => {
  expect(findingsOf(ofProgram)).toEqual([]);
});

test.each([
  "NetworkPolicy",
  "AuthorizationPolicy",
  "PeerAuthentication",
  "Sidecar",
  "VirtualService",
  "DestinationRule",
  "HTTPRoute",
  "KafkaUser",
  "KafkaTopic",
  "Certificate",
  "Role",
  "RoleBinding",
])("it has each %s of the equivalent stack file, and no other", (kind) => {
  expect(specsOf(ofFile, kind)).not.toEqual({});
  expect(specsOf(ofProgram, kind)).toEqual(specsOf(ofFile, kind));
});

test("its brokers admit the same pods", () => {
  const listenersOf = (resources: PlannedResource[]) => objectsOf(resources, "Kafka")[0]!.spec.kafka.listeners;
  expect(listenersOf(ofProgram)).toEqual(listenersOf(ofFile));
});

test.each(["web", "stock"])("%s has the same accounts, pools and settings of the library", (service) => {
  expect(variablesOf(ofProgram, service)).toEqual(variablesOf(ofFile, service));
});

test("its Worker has the same settings, and the same DNS records lead to the gateway", () => {
  expect({ ...workerSettingsOf(ofProgram), version: "" }).toEqual({ ...workerSettingsOf(ofFile), version: "" });
  const recordsOf = (resources: PlannedResource[]) =>
    new Set(objectsOf(resources, "DnsRecord").map(({ name }) => name));
  expect(recordsOf(ofProgram)).toEqual(recordsOf(ofFile));
  expect(recordsOf(ofProgram)).toContain("origin-books.books.example");
});

test("each of the four TTLs reaches its tier", () => {
  expect(workerSettingsOf(ofProgram)).toMatchObject({
    cache: { edgeSeconds: 3600 },
    routes: [{ path: "/books", cached: true }],
  });
  expect(variablesOf(ofProgram, "web")).toMatchObject({
    CACHE_BROWSER_CONTROL: "public, max-age=60, must-revalidate",
    CACHE_TTL_SECONDS: "600",
    CACHE_ORIGIN_TTL_SECONDS: "30",
  });
});
