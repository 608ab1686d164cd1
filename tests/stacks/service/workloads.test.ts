import fc from "fast-check";
import { versionOfImage } from "../../../stacks/service/image-version";
import { hostsIn, serviceWarnings } from "../../../stacks/service/warnings";
import { validate } from "../../../stacks/validation";
import { firstConfig } from "../first-config";

const platform = { scope: "single", environment: "dev", regions: [{ name: "here" }] };
const image = "registry.example.com/api:1.2.3";

function sectionsOf(input: Record<string, unknown>) {
  const { sections, errors } = validate({ ...platform, ...input }, []);
  if (sections === undefined) throw new Error(JSON.stringify(errors));
  return sections;
}

test("a service needs a name and an image", () => {
  const [service] = sectionsOf({ services: [{ name: "api", image }] }).services;
  expect(service).toMatchObject({ port: 8080, replicas: { min: 2, max: 100 }, capabilities: [] });
});

test("numbers are texts where a container gets texts, and a number of replicas is a range", () => {
  const given = {
    ...{ name: "api", image, replicas: 3, args: ["--workers", 2] },
    configuration: { PORT: 8080, DEBUG: false, RATE: 0.5 },
  };
  const [service] = sectionsOf({ services: [given] }).services;
  expect(service).toMatchObject({
    ...{ replicas: { min: 3, max: 3 }, args: ["--workers", "2"] },
    configuration: { PORT: "8080", DEBUG: "false", RATE: "0.5" },
  });
});

test.each([
  ["ghcr.io/stefanprodan/podinfo:6.7.1", "6.7.1"],
  ["example.com:5000/shop/frontend:v0.10.6", "0.10.6"],
  ["rabbitmq:3.13-management_alpine", "3.13.0-management-alpine"],
  ["ghcr.io/open-telemetry/demo:3.0.0-ad", "3.0.0-ad"],
  ["redis:alpine", "0.0.0-alpine"],
  ["example.com:5000/redis", "0.0.0-latest"],
  [`example.com/api@sha256:${"0123456789abcdef".repeat(4)}`, "0.0.0-0123456789ab"],
  [`example.com/api:2.0.1@sha256:${"0".repeat(64)}`, "2.0.1"],
])("the version of %s is %s", (name, version) => expect(versionOfImage(name)).toBe(version));

test("whatever the tag, the version is semantic, and a label of Kubernetes", () => {
  const tag = fc.stringMatching(/^[A-Za-z0-9_][A-Za-z0-9._-]{0,127}$/);
  fc.assert(
    fc.property(tag, (text) => {
      const version = versionOfImage(`example.com/api:${text}`);
      expect(version).toMatch(/^\d+\.\d+\.\d+(-[0-9A-Za-z.-]+)?$/);
      expect(version).toMatch(/^[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$/);
    }),
  );
});

test("a job is its service's program once more: with what that reaches, and called by nobody", () => {
  const api = {
    ...{ name: "api", image, command: ["./api"], args: ["--fast"], configuration: { MODE: "fast", KEEP: "a" } },
    ...{ files: [{ path: "/etc/a", text: "a" }], routes: [], size: "medium" },
  };
  const jobs = [
    { name: "migrate", like: "api", runs: "before-update", args: ["migrate"], configuration: { MODE: "slow" } },
  ];
  const { services } = sectionsOf({ services: [api], jobs });
  expect(services[1]).toMatchObject({
    ...{ name: "migrate", image, args: ["migrate"], size: "medium", port: 0, replicas: { min: 1, max: 1 } },
    ...{ configuration: { MODE: "slow", KEEP: "a" }, files: api.files, job: { runs: "before-update", index: 0 } },
  });
  expect(services[1]).not.toHaveProperty("command");
});

describe("what is accepted and can't work", () => {
  const warningsOf = (services: object[], further: object = {}) =>
    serviceWarnings(firstConfig(sectionsOf({ services, ...further })), () => []);
  const web = { name: "web", image, dependencies: [{ service: "api" }], port: "none" };

  test("a variable that nobody gives, and nothing about one that is there", () => {
    const configuration = { URL: "redis://$(CACHE_HOST)/$(DATABASE)", DATABASE: 0, PEER: "$(API_SERVICE_HOST)" };
    const unset = "services[1].configuration.URL: $(CACHE_HOST) isn't defined, so it isn't replaced";
    expect(warningsOf([web, { name: "api", image, configuration }])).toEqual([
      unset,
      "services[1].configuration.PEER: $(API_SERVICE_HOST) isn't defined, so it isn't replaced: write the name and the port of the service",
    ]);
    const pod = { spec: { enableServiceLinks: true } };
    expect(warningsOf([web, { name: "api", image, configuration, pod }])).toEqual([unset]);
  });

  test("calls to a service that isn't in dependencies", () => {
    const configuration = { OWN: "http://api:8080", OTHERS: "api:8080,cart.shop.svc.cluster.local:80", NAME: "cart" };
    const cart = { name: "cart", image, dependencies: [{ service: "api" }] };
    const caller = { ...web, dependencies: [{ service: "api" }], configuration };
    expect(warningsOf([caller, { name: "api", image }, cart])).toEqual([
      `services[0].configuration.OTHERS: calls to "cart" are refused, for it isn't in dependencies`,
      "services[2]: nobody can call it: name it in the dependencies of a service, or give it routes; " +
        "port: none is for one that takes no requests",
    ]);
  });

  test("events without a bus", () => {
    expect(warningsOf([{ name: "api", image, publishes: ["order.*"], consumes: ["cart.*"] }])).toEqual([
      "services[0].publishes: does nothing without the section events",
      "services[0].consumes: does nothing without the section events",
    ]);
  });
});

test("hosts are found in addresses and lists of them, and in no other text", () => {
  expect(hostsIn("postgresql://a:b@db.example.com:5432/x")).toEqual(["db.example.com"]);
  expect(hostsIn("cart:7070, http://api/items")).toEqual(["cart", "api"]);
  expect(hostsIn("cart is a word, and 12:30 a time: x")).toEqual([]);
});
