import type { PlannedResource } from "../../../cli/plan/plan";
import { exampleResources, findingsOf, objectsOf, variablesOf, workerSettingsOf } from "./planned";

let ofProgram: PlannedResource[];

beforeAll(async () => {
  ofProgram = await exampleResources("prod");
}, 120_000);

test("the example has no finding, with all checks enforced", () => {
  expect(findingsOf(ofProgram)).toEqual([]);
});

test("a DNS record leads the edge to the gateway", () => {
  expect(objectsOf(ofProgram, "DnsRecord").map(({ name }) => name)).toContain("origin-books.books.example");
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
