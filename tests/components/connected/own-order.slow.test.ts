/** Programs that order the classes themselves, with `dependsOn`, `parent` and Outputs. */

import { setImmediate as nextTurn } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import * as runtimeState from "@pulumi/pulumi/runtime/state";
import fc from "fast-check";
import { ApiGateway, Database, EventStream, Job, Mesh, Service, Team, TieredCache } from "../../../components";
import { quietly } from "../../stacks/planned";
import { updateOf } from "../builder/next-update";

jest.setTimeout(300_000);

const imageOf = (name: string): string => `registry.example.com/${name}:1.0.0`;
const routeTo = (service: Service) => ({
  hosts: ["www.shop.example"],
  routes: [{ path: "/", service, isPublic: true }],
});

/** An Output that comes after a component, as that of a DNS record does. */
function outputAfter(name: string, dependsOn: pulumi.Resource): pulumi.Output<string> {
  return new pulumi.ComponentResource("test:index:Record", name, {}, { dependsOn }).urn;
}

interface Ending {
  unregistered: number;
  error?: string;
}

/** Runs a program until it registers nothing more. Then it gets two rounds of `beforeExit`, as before Pulumi deletes. */
async function runToStandstill(program: () => void): Promise<Ending> {
  const others = process.listeners("beforeExit");
  // The stack itself is the first.
  let unregistered = 1;
  let idleTurns = 0;
  const newResource = ({ name, inputs }: pulumi.runtime.MockResourceArgs) => {
    unregistered -= 1;
    idleTurns = 0;
    return { id: name, state: inputs };
  };
  await pulumi.runtime.setMocks({ newResource, call: ({ inputs }) => inputs }, "shop", "dev", false);
  void pulumi.runtime.runInPulumiStack(async () => {
    pulumi.runtime.registerStackTransformation(() => {
      unregistered += 1;
      return undefined;
    });
    program();
  });
  for (; idleTurns < 50; idleTurns++) await nextTurn();
  const own = process.listeners("beforeExit").filter((listener) => !others.includes(listener));
  try {
    for (const listener of [...own, ...own]) listener(0);
    return { unregistered };
  } catch (error) {
    return { unregistered, error: (error as Error).message };
  }
}

/** With a state of its own in the SDK, where later programs would wait for a stalled one. */
const endingOf = (program: () => void): Promise<Ending> =>
  quietly(() => Reflect.get(runtimeState, "withLocalStorage")(() => runToStandstill(program)));

test("each class may depend on the mesh, and the gateway on all others", async () => {
  const ending = await endingOf(() => {
    const mesh = new Mesh("shop");
    const options = { dependsOn: mesh };
    const cache = new TieredCache("cache", { mesh }, options);
    const database = new Database("database", { mesh, engine: "postgres", keyspaces: [{ name: "app" }] }, options);
    const events = new EventStream("events", { mesh, topics: [{ name: "orders", events: ["order.*"] }] }, options);
    const team = new Team("search", { mesh, clients: [{ service: "index", uses: [cache] }] }, options);
    const uses = [cache, database, events.with({ publishes: ["order.*"] })];
    const web = new Service("web", { mesh, image: imageOf("web"), uses }, options);
    new ApiGateway("gateway", { mesh, ...routeTo(web) }, { dependsOn: [mesh, cache, database, events, team, web] });
  });
  expect(ending).toEqual({ unregistered: 0 });
});

test("applications in a row keep the order of their own jobs, and other services wait for all migrations", async () => {
  const update = await updateOf(() => {
    const mesh = new Mesh("shop");
    const application = (name: string, dependsOn: pulumi.Resource[]): pulumi.Resource => {
      const parent = new pulumi.ComponentResource("test:index:App", name, {}, { dependsOn });
      const own = { mesh, image: imageOf(name) };
      new Job(`${name}-migrate`, { ...own, runs: "before-update" }, { parent });
      new Job(`${name}-seed`, { ...own, runs: "once" }, { parent });
      new Service(name, own, { parent });
      return parent;
    };
    application("orders", [application("accounts", [])]);
    new Service("mail", { mesh, image: imageOf("mail") });
  });
  const seedOf = (name: string): string =>
    update.resources.find((each) => each.name.startsWith(`${name}-seed-run`))!.name;
  for (const name of ["accounts", "orders"]) {
    expect(update.awaitedBy(`${name}-deployment`)).toContain(`${name}-migrate-run`);
    expect(update.awaitedBy(seedOf(name))).toContain(`${name}-deployment`);
    expect(update.awaitedBy("mail-deployment")).toContain(`${name}-migrate-run`);
  }
  expect(update.awaitedBy("orders-migrate-run")).toContain(seedOf("accounts"));
});

test("a cycle is named without the components that only wait for it", async () => {
  const { error } = await endingOf(() => {
    const app = { mesh: new Mesh("shop"), image: imageOf("web") };
    const web = new Service("web", app, { dependsOn: new Job("check", { ...app, runs: "after-update" }) });
    outputAfter("bystander", web);
  });
  expect(error?.split("\n").filter((line) => line.startsWith("  "))).toEqual([
    '  Service "web" waits for Job "check"',
    '  Job "check" waits for Service "web"',
  ]);
});

test("a routed service may get the gateway's address, but no Output that waits for its route", async () => {
  const program = (hostOf: (gateway: ApiGateway) => pulumi.Output<string>) => () => {
    const mesh = new Mesh("shop");
    const [host, setHost] = pulumi.deferredOutput<string>();
    const web = new Service("web", { mesh, image: imageOf("web"), configuration: { HOST: host } });
    setHost(hostOf(new ApiGateway("gateway", { mesh, ...routeTo(web) })));
  };
  expect(await endingOf(program(({ address }) => address))).toEqual({ unregistered: 0 });
  const { error } = await endingOf(program((gateway) => outputAfter("record", gateway)));
  expect(error).toContain('ApiGateway "gateway" waits for Service "web"');
  expect(error).toContain('Record "record" waits for ApiGateway "gateway"');
});

const kinds = ["service", "before-update", "service", "once", "@daily", "after-update", "cache", "gateway"] as const;
const links = ["dependsOn", "own component", "parent", "Output"] as const;

/** A component, and how it is tied to an earlier one. */
interface Step {
  kind: (typeof kinds)[number];
  link: (typeof links)[number];
  earlier: number;
  image: string;
}

function optionsOf(name: string, { link }: Step, earlier: pulumi.Resource): pulumi.ComponentResourceOptions {
  if (link === "dependsOn") return { dependsOn: earlier };
  if (link === "parent") return { parent: earlier };
  if (link === "Output") return { dependsOn: outputAfter(name, earlier).apply(() => []) };
  return { parent: new pulumi.ComponentResource("test:index:App", name, {}, { dependsOn: earlier }) };
}

function declare(steps: readonly Step[]): void {
  const mesh = new Mesh("shop", { operators: { install: false } });
  const all: pulumi.Resource[] = [mesh];
  const create = (name: string, { kind, image }: Step, options: pulumi.ComponentResourceOptions): pulumi.Resource => {
    const cache = all.find((each) => each instanceof TieredCache);
    const service = all.find((each) => each instanceof Service);
    const hasGateway = all.some((each) => each instanceof ApiGateway);
    if (kind === "cache" && cache === undefined) return new TieredCache(name, { mesh }, options);
    if (kind === "gateway" && service !== undefined && !hasGateway) {
      return new ApiGateway(name, { mesh, ...routeTo(service) }, options);
    }
    const isJob = !["service", "cache", "gateway"].includes(kind);
    if (isJob) return new Job(name, { mesh, image, runs: kind }, options);
    return new Service(name, { mesh, image, uses: [cache ?? [], service ?? []].flat() }, options);
  };
  for (const [index, step] of steps.entries()) {
    const name = `part${index}`;
    const earlier = all.at(-1 - (step.earlier % all.length))!;
    all.push(create(name, step, optionsOf(name, step, earlier)));
  }
}

test("each program registers everything, or fails with names before Pulumi would delete", async () => {
  const step = fc.record({
    kind: fc.constantFrom(...kinds),
    link: fc.constantFrom(...links),
    earlier: fc.nat(2),
    image: fc.constantFrom(imageOf("one"), imageOf("other")),
  });
  const outcomes = new Set<string>();
  const property = fc.asyncProperty(fc.array(step, { minLength: 3, maxLength: 5 }), async (steps) => {
    const { unregistered, error = "" } = await endingOf(() => declare(steps));
    outcomes.add(unregistered === 0 ? "complete" : "stalled");
    expect(error).toMatch(unregistered === 0 ? /^$/ : /"part\d" waits for/);
    // The builder can't look into an Output. An after-update job must follow its services, and a parent includes its children.
    const mayContradict = steps.some(
      ({ kind, link }) => kind === "after-update" || ["Output", "parent"].includes(link),
    );
    expect(mayContradict || unregistered === 0).toBe(true);
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
  expect(outcomes).toEqual(new Set(["complete", "stalled"]));
});
