import * as pulumi from "@pulumi/pulumi";
import { assertObjects } from "../../cli/plan/object-checks";
import { writtenStack } from "../stacks/project";
import { errorsOf, image, planOf } from "../stacks/extended";

/** The template's three, and one that is like the worker. */
const sectionsWith = (web: object, worker: object = {}) => ({
  database: { engine: "postgres" },
  services: [
    { name: "web", image, ...web },
    { name: "worker", like: "web", port: "none", configuration: { ROLE: "worker" }, ...worker },
    { name: "mailer", like: "worker" },
  ],
  jobs: [{ name: "migrate", like: "web", runs: "before-update" }],
});
const placesIn = (lines: string[]) => [...new Set(lines.flatMap((line) => /^\s*(\w+\[\d+\])/.exec(line)?.[1] ?? []))];

test.each<object>([
  { image: undefined },
  { size: "huge" },
  { helth: { path: "/" } },
  { configuration: { "no name": "1" } },
  { resources: { cpu: "lots", memory: "1Gi" } },
  { database: { keyspace: "missing" } },
  { cache: {} },
  { dependencies: [{ service: "missing" }] },
  { externalHosts: [{ host: "https://psp.example" }] },
  { awsPolicies: ["arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"] },
  { links: ["missing"] },
  { replicas: { min: 3, max: 2 } },
])("the mistake %j is told only for the service that has it", async (mistake) => {
  const errors = await errorsOf(planOf(JSON.parse(JSON.stringify(sectionsWith(mistake)))));
  expect({ errors, places: placesIn(errors) }).toEqual({ errors, places: ["services[0]"] });
});

test("one that writes the same mistake itself is told too", async () => {
  const errors = await errorsOf(planOf(sectionsWith({ size: "huge" }, { size: "huge" })));
  expect(placesIn(errors)).toEqual(["services[0]", "services[1]"]);
});

test("warnings, and fields that Kubernetes refuses, come once too", async () => {
  const warn = jest.spyOn(pulumi.log, "warn");
  const sections = sectionsWith({
    ...{ configuration: { URL: "$(MISSING)" }, bulkhead: "critical", breaker: { consecutiveFailures: 3 } },
    pod: { spec: { hostAliasses: [] } },
  });
  const { resources } = await planOf(sections);
  const warnings = warn.mock.calls.flatMap(([text]) => text.split("\n"));
  expect({ warnings, places: placesIn(warnings) }).toEqual({ warnings, places: ["services[0]"] });
  expect(() => assertObjects(resources, writtenStack("own", sections))).toThrow(/refuses:\n {2}services\[0\][^\n]+$/);
});

test("a worker doesn't take a limit of requests", async () => {
  const { resources } = await planOf(sectionsWith({ containerConcurrency: 20 }));
  expect(resources.map(({ name }) => name)).toContain("worker-deployment");
});
