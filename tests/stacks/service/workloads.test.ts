import fc from "fast-check";
import { routesOf } from "../../../stacks/gateway";
import { versionOfImage } from "../../../components/service/image-version";
import { serviceWarnings } from "../../../stacks/service/warnings";
import { validate } from "../../../stacks/validation";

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

const errorsOf = (...services: object[]) =>
  validate({ ...platform, services }, []).errors.map(({ path, reason }) => `${path}: ${reason}`);

test("names of variables may have dots and dashes, and a wrong one is told the rule", () => {
  const secrets = [{ variable: "xpack.security-key", secretName: "search", key: "key" }];
  expect(errorsOf({ name: "api", image, configuration: { "discovery.type": "single-node" }, secrets })).toEqual([]);
  expect(errorsOf({ name: "api", image, configuration: { "A B": "c" } })).toEqual([
    expect.stringContaining("services[0].configuration.A B: must be the name of an environment variable: letters,"),
  ]);
});

test("two volumes can't have one claim, by default or by name", () => {
  const holding = (name: string, path: string, claimName?: string) => {
    return { name, image, replicas: 1, volumes: [{ path, gibibytes: 1, ...(claimName && { claimName }) }] };
  };
  const shared = [
    "services[1].volumes[0]: would share the claim shop/app-db-data with services[0]: set another claimName",
  ];
  expect(errorsOf(holding("app", "/db/data"), holding("app-db", "/data"))).toEqual(shared);
  expect(errorsOf(holding("app", "/db/data"), holding("worker", "/data", "app-db-data"))).toEqual(shared);
  expect(errorsOf(holding("app", "/db/data"), holding("app-db", "/data", "database"))).toEqual([]);
});

describe("routes without a name", () => {
  const namesOf = (name: string, routes: object[]) => {
    const gateway = { hosts: ["a.example.com", "b.example.com"], sources: ["10.0.0.0/8"], certificateSecret: "tls" };
    const given = { name, image, routes: routes.map((route) => ({ ...route, isPublic: true })) };
    return routesOf(sectionsOf({ gateway, services: [given] }).services).map((route) => route.name);
  };

  test("get a valid one, whatever their paths are", () => {
    const path = fc.stringMatching(/^(\/[aA_~-]{1,30}){1,4}$/);
    fc.assert(
      fc.property(fc.uniqueArray(path, { maxLength: 6 }), (paths) => {
        const names = namesOf(
          "notification-service",
          paths.map((each) => ({ path: each })),
        );
        expect(new Set(names).size).toBe(paths.length);
        for (const name of names) expect(name).toMatch(/^[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/);
      }),
      { numRuns: 30 },
    );
  });

  test("keep theirs when a similar one is added", () => {
    const onHosts = ["a", "b"].map((host) => ({ path: "/", hosts: [`${host}.example.com`] }));
    expect(
      namesOf("web", [{ path: "/_next" }, { path: "/next" }, ...onHosts, { path: "/api", version: "2.1" }]),
    ).toEqual([
      "web-next",
      expect.stringMatching(/^web-next-\w{8}$/),
      "web",
      expect.stringMatching(/^web-\w{8}$/),
      expect.stringMatching(/^web-api-v2-1-\w{8}$/),
    ]);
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
    serviceWarnings(sectionsOf({ services, ...further }));
  const web = { name: "web", image, dependencies: [{ service: "api" }], port: "none" };

  test("a service that nobody can call", () => {
    expect(warningsOf([web, { name: "api", image }, { name: "cart", image }])).toEqual([
      "services[2]: nobody can call it: name it in the dependencies of a service, or give it routes; " +
        "if it takes no requests, set port: none",
    ]);
  });

  test("a worker's volume at the path of its web service's, but not those of two databases", () => {
    const volume = { path: "/uploads", gibibytes: 1 };
    const api = { name: "api", image, replicas: 1, volumes: [volume] };
    const worker = { ...api, name: "worker", port: "none" };
    const small = { scope: "services" };
    expect(warningsOf([api, worker], small)).toEqual([
      expect.stringContaining(`services[1].volumes[0]: is a disk of its own, and doesn't have the files of "api"`),
    ]);
    expect(warningsOf([api, { ...worker, volumes: [{ ...volume, claimName: "own" }] }], small)).toEqual([]);
    expect(warningsOf([api, { ...api, name: "other" }], small)).toEqual([]);
  });

  test("events without a bus", () => {
    expect(warningsOf([{ name: "api", image, publishes: ["order.*"], consumes: ["cart.*"] }])).toEqual([
      "services[0].publishes: does nothing without the section events",
      "services[0].consumes: does nothing without the section events",
    ]);
  });
});
