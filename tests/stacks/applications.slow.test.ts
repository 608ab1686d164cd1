import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { evaluate } from "../policies/evaluate";
import { type Plan, planProgram } from "../../cli/plan/plan";
import { configurationLines, readStackFile, stackIn, stackNames } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { currentStack, readConfiguration } from "../../stacks/read";
import { buildPlatform } from "../../stacks/platform";
import { previousLayout } from "../../stacks/configuration/previous";
import { planned as ofPlatform, plannedFile } from "./planned";

jest.setTimeout(300_000);

const folder = join(projectRoot, "examples/applications");
const warnings = jest.spyOn(console, "warn").mockImplementation(() => undefined);

const known = new Map<string, Promise<Plan>>();
function planned(stack: string): Promise<Plan> {
  const program = async () => ({ ...buildPlatform(readConfiguration(currentStack(folder), await previousLayout())) });
  const plan = known.get(stack) ?? planProgram(program, stack, readStackFile(folder, stack), false);
  known.set(stack, plan);
  return plan;
}

const deploymentOf = ({ resources }: Plan, service: string) =>
  JSON.stringify(resources.find(({ name }) => name === `${service}-deployment`)?.props);

test.each(stackNames(folder))("%s plans without a violation and without a warning", async (stack) => {
  warnings.mockClear();
  const { resources } = await planned(stack);
  expect(evaluate(resources).map(({ message }) => message)).toEqual([]);
  expect(warnings.mock.calls.flat().join("\n")).not.toMatch(/^ *services\[/m);
});

test("one image is API, worker, scheduler and migration, which the others wait for", async () => {
  const plan = await planned("plane");
  for (const [service, command] of Object.entries({ api: "api", worker: "worker", beat: "beat" })) {
    expect(deploymentOf(plan, service)).toContain(`"command":["./bin/docker-entrypoint-${command}.sh"]`);
  }
  const names = plan.resources.map(({ name }) => name);
  expect(names).not.toContain("worker-service");
  expect(names.indexOf("migrate-run")).toBeLessThan(names.indexOf("api-deployment"));
  // It reaches the cache as its service does, and from pods of its own name.
  const clients = plan.resources.find(({ name }) => name === "cache-clients")?.props;
  expect(JSON.stringify(clients)).toContain('"migrate"');
});

test("stores that speak no HTTP are services with a disk, one pod each", async () => {
  const stores = {
    sockshop: ["carts-db", "orders-db", "catalogue-db", "session-db", "rabbitmq"],
    oteldemo: ["kafka", "astronomy-db", "valkey-cart"],
    plane: ["rabbitmq"],
  };
  for (const [stack, names] of Object.entries(stores)) {
    const plan = await planned(stack);
    for (const name of names) {
      expect(deploymentOf(plan, name)).toMatch(/"tcpSocket"|"port":"http-health"/);
      expect(deploymentOf(plan, name)).toContain('"replicas":1');
      expect(plan.resources.map((resource) => resource.name)).toContainEqual(expect.stringMatching(`^${name}-volume-`));
    }
  }
});

interface HttpRoute {
  rules: { matches: { path: { value: string } }[]; backendRefs: object[]; timeouts: { request: string } }[];
}

const rulesOf = ({ resources }: Plan) =>
  resources
    .filter(({ type }) => type.endsWith(":HTTPRoute"))
    .flatMap(({ props }) => (props.spec as HttpRoute).rules)
    .filter(({ backendRefs }) => backendRefs.length > 0)
    .map(({ matches, ...rule }) => ({ ...rule, path: matches[0]?.path.value }));

test("WebSockets and streams are not ended by the time that requests have", async () => {
  for (const [stack, paths] of Object.entries({ plane: ["/live"], oteldemo: ["/flagservice", "/feature"] })) {
    const streams = rulesOf(await planned(stack)).filter(({ timeouts }) => timeouts.request === "24h");
    expect(streams.map(({ path }) => path)).toEqual(paths);
  }
});

test("the guide's stack for moving live traffic shares a route between the old application and the new one", async () => {
  const guide = readFileSync(join(projectRoot, "docs/guides/move.md"), "utf8");
  const [, example = ""] = /## 8\.[^]*?```yaml\n([^]*?)```/.exec(guide) ?? [];
  const config = {
    ...{ "omega:scope": "single", "omega:environment": "dev", "omega:regions": [{ name: "europe" }] },
    "omega:gateway": { hosts: ["plane.example.com"], sources: ["10.0.0.0/8"] },
    ...(parse(example) as object),
  };
  const plan = await plannedFile("plane", { config, secrets: [] });
  expect(evaluate(plan.resources).map(({ message }) => message)).toEqual([]);
  expect(rulesOf(plan).map(({ path, backendRefs }) => [path, backendRefs])).toEqual([
    ["/", [{ name: "old", port: 8080, weight: 100 }]],
    [
      "/spaces",
      [
        { name: "space", port: 3000, weight: 10 },
        { name: "old", port: 8080, weight: 90 },
      ],
    ],
  ]);
});

interface Containers {
  containers: { resources?: { requests?: { cpu?: string } } }[];
}
interface Workload {
  metadata: { name: string };
  spec: { replicas?: number; template: { spec: Containers } };
}
interface Autoscaler {
  spec: { scaleTargetRef: { name: string }; minReplicas: number };
}
interface Cache {
  spec: { replicas: number } & Containers["containers"][number];
}

const coresOf = (quantity = "0") => Number.parseFloat(quantity) / (quantity.endsWith("m") ? 1000 : 1);

/** CPU that the services of a stack request with their fewest replicas, and what the platform adds to them. */
function requestedCores({ resources }: Plan, services: string[]): { own: number; platform: number } {
  const ofKind = <Kind>(kind: string) =>
    resources.filter(({ type }) => type.endsWith(`:${kind}`)).map(({ props }) => props as unknown as Kind);
  const least = new Map(
    ofKind<Autoscaler>("HorizontalPodAutoscaler").map(({ spec }) => [spec.scaleTargetRef.name, spec.minReplicas]),
  );
  const requests = [
    ...ofKind<Workload>("Deployment").map(({ metadata: { name }, spec: { replicas, template } }) => ({
      ...{ name, replicas: replicas ?? least.get(name) ?? Number.NaN },
      containers: template.spec.containers,
    })),
    ...ofKind<Cache>("Dragonfly").map(({ spec }) => ({ name: "", replicas: spec.replicas, containers: [spec] })),
  ];
  const sum = (isOwn: boolean) =>
    requests
      .filter(({ name }) => services.includes(name) === isOwn)
      .flatMap(({ replicas, containers }) =>
        containers.map((container) => replicas * coresOf(container.resources?.requests?.cpu)),
      )
      .reduce((total, cores) => total + cores, 0);
  return { own: sum(true), platform: sum(false) };
}

test.each(stackNames(folder))("the table of lines and CPU says what %s has", async (stack) => {
  const services = readStackFile(folder, stack).config["omega:services"] as { name: string }[];
  const { own, platform } = requestedCores(
    await planned(stack),
    services.map(({ name }) => name),
  );
  const readme = readFileSync(join(folder, "README.md"), "utf8");
  const row = readme.split("\n").find((line) => new RegExp(`^\\| ${stack} +\\|`).test(line)) ?? "";
  const [, , lines, , , cores, more] = row.split("|").map((cell) => cell.trim());
  expect([lines, cores, more]).toEqual([
    String(configurationLines(stackIn(folder, stack)).own),
    own.toFixed(1),
    platform.toFixed(1),
  ]);
});

test("every variable that the platform gives a service is in its documentation", async () => {
  const page = readFileSync(join(projectRoot, "docs/guides/services.md"), "utf8");
  const services = readStackFile(folder, "plane").config["omega:services"] as { configuration?: object }[];
  const own = services.flatMap(({ configuration = {} }) => Object.keys(configuration));
  const variables = [await planned("plane"), await ofPlatform("dev")]
    .flatMap(({ resources }) => resources.filter(({ type }) => type.endsWith(":Deployment")))
    .flatMap(({ props }) => [...JSON.stringify(props).matchAll(/"((?:CACHE|DATABASE|KAFKA|OMEGA)_[A-Z_]+)"/g)])
    .flatMap(([, variable = ""]) => (own.includes(variable) ? [] : variable));
  expect(variables).toEqual(expect.arrayContaining(["CACHE_HOST", "DATABASE_PASSWORD", "KAFKA_BOOTSTRAP_SERVERS"]));
  const missing = [...new Set(variables)].filter((variable) => !page.includes(`\`${variable}\``));
  expect(missing).toEqual([]);
});
