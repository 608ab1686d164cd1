import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import type { PulumiFn } from "@pulumi/pulumi/automation";
import { type AliasRequest, formerUrns, urnOf } from "./aliases";
import { mockCall, mockResource, namedObject } from "./tables/mocks";
import { UserError } from "./shared/errors";
import { withQuickMocks } from "./quick-mocks";
import { loadProgram } from "./program";
import { readStackFile, type StackFile } from "./stack-file";
import { storedOutputs } from "./stored-state";
import { backendIn, rehearsalFolder } from "./shared/paths";
import { fromHere, readProject } from "./project";

export interface PlannedResource {
  /** URN of the mocks, with the type of only one component above it. */
  urn: string;
  /** URN of the engine, with the types of all components above it. */
  engineUrn: string;
  type: string;
  name: string;
  /** URN of the component it belongs to; undefined for the stack itself. */
  parent: string | undefined;
  /** URNs that it may have in an older state, by its own aliases and its parents'. */
  formerUrns: string[];
  /** Whether an update that would delete or replace it is refused. */
  isProtected: boolean;
  /** How long the provider waits for its creation, e.g. `90m`. Empty: the default. */
  createTimeout: string;
  /** Names of properties that the engine encrypts in the state. */
  secretProperties: string[];
  props: Record<string, unknown>;
}

export interface Plan {
  resources: PlannedResource[];
  outputs: Record<string, unknown>;
  /** The same for two programs that register the same, with the same options and outputs. */
  fingerprint(): string;
}

const stackType = "pulumi:pulumi:Stack";

/**
 * Plans a stack's program with mocks, whose answers come from the simulated clouds' tables. It needs no engine, no plug-in and no
 * cluster.
 *
 * @throws UserError if the program refuses its configuration
 */
export function planStack(directory: string, stack: string, areAnswersMadeUp = true): Promise<Plan> {
  // Outputs of other stacks, from their last update in this rehearsal.
  const outputsOf = (other: string) => storedOutputs({ state: backendIn(rehearsalFolder()) }, other);
  const file = readStackFile(directory, stack);
  return planProgram(loadProgram(directory), stack, file, true, outputsOf, areAnswersMadeUp);
}

const readStackOutputs = "pulumi:pulumi:readStackOutputs";

/**
 * @param areAnswersMadeUp false: what only a cloud knows, such as an address, is unknown in the resources' properties, as in a
 *   preview of the engine
 */
export async function planProgram(
  program: PulumiFn,
  stack: string,
  { config, secrets }: StackFile,
  isPreview = true,
  outputsOf: (stack: string) => Record<string, unknown> | undefined = () => undefined,
  areAnswersMadeUp = true,
): Promise<Plan> {
  const values = Object.entries(config).map(([key, value]) => [key, encode(value)] as const);
  const rehearsed = secrets.map((key) => [key, "rehearsed"] as const);
  pulumi.runtime.setAllConfig(Object.fromEntries([...values, ...rehearsed]), secrets);

  const resources: PlannedResource[] = [];
  await pulumi.runtime.setMocks(
    {
      newResource: ({ type, name, inputs, id }) => {
        const mocked = mockResource(type, name, inputs);
        if (!areAnswersMadeUp)
          return { id, state: type.startsWith("kubernetes:") ? namedObject(name, inputs) : inputs };
        // Empty if nothing is imported. In a preview the id isn't known yet.
        return { id: id || (isPreview ? "" : mocked.id), state: mocked.outputs };
      },
      call: ({ token, inputs }) => {
        if (token !== readStackOutputs) return mockCall(token, inputs);
        const outputs = outputsOf(fromHere(String(inputs.name)));
        // The same error as the engine's, by gRPC.
        if (outputs === undefined) throw Object.assign(new Error(), { details: "unknown stack" });
        return { outputs };
      },
    },
    readProject().name,
    stack,
    isPreview,
    "organization",
  );
  const disabled = disabledDefaults(config);
  const orphans: string[] = [];
  const requests: RegisterResourceRequest[] = [];
  recordRequests(resources, (request) => {
    requests.push(request);
    const { package: owner, type } = typeOf(request);
    if (!request.getCustom() || request.getProvider() !== "" || !disabled.includes(owner)) return;
    orphans.push(`${type} ${request.getName()}: has no ${owner} provider, and the default one is disabled`);
  });
  const outputs = await withQuickMocks(() => runProgram(program));
  if (orphans.length > 0) throw new UserError(orphans.sort().join("\n"));
  return { resources, outputs, fingerprint: () => fingerprintOf(requests, resources, outputs) };
}

/** The order of registrations differs from run to run. */
function fingerprintOf(
  requests: RegisterResourceRequest[],
  resources: PlannedResource[],
  outputs: Record<string, unknown>,
): string {
  const registered = requests.map((request) => JSON.stringify(request.toObject()));
  const planned = resources.map((resource) => JSON.stringify(resource));
  return createHash("sha256")
    .update(JSON.stringify([registered.sort(), planned.sort(), outputs]))
    .digest("hex");
}

/** Packages whose resources all need an explicit provider. The engine checks that too. */
function disabledDefaults(config: StackFile["config"]): string[] {
  const packages = config["pulumi:disable-default-providers"];
  return Array.isArray(packages) ? packages.map(String) : [];
}

function typeOf(request: RegisterResourceRequest): { package: string; type: string } {
  const [owner = "", , type = ""] = request.getType().split(":");
  return { package: owner, type };
}

const othersMilliseconds = 500;
/** Stops listening for late failures of the last plan. */
let endLast: () => void = () => undefined;

async function runProgram(program: PulumiFn): Promise<Record<string, unknown>> {
  const failures = new Set<unknown>();
  let conclude: () => void = () => undefined;
  // Resources that depend on a failed one wait forever. Other failures have this long to arrive.
  const concluded = new Promise<void>((resolve) => (conclude = () => setTimeout(resolve, othersMilliseconds)));
  const collect = (failure: unknown): void => {
    failures.add(failure);
    conclude();
  };
  // Failures inside an apply are only reported here.
  endLast();
  process.on("unhandledRejection", collect);
  endLast = () => process.off("unhandledRejection", collect);
  let outputs: Record<string, unknown> = {};
  const ended = pulumi.runtime.runInPulumiStack(async () => {
    try {
      outputs = { ...(await program()) };
      return outputs;
    } catch (failure) {
      // If it were thrown, each output that depends on the program's would repeat it.
      collect(failure);
      return {};
    }
  });
  await Promise.race([ended.then(() => pulumi.runtime.disconnect()), concluded]);
  // Node reports the last rejections a turn later.
  await new Promise((next) => setImmediate(next));
  // Without a listener, Node would end the process for a late rejection.
  setTimeout(endLast, othersMilliseconds).unref();
  if (failures.size === 0) return resolve(outputs);
  const messages = [...failures].map((each) => (pulumi.RunError.isInstance(each) ? each.message : detailed(each)));
  throw new UserError(messages.join("\n"));
}

/** This is an error in the program, not in its configuration, so the stack trace helps. */
function detailed(failure: unknown): string {
  return failure instanceof Error ? (failure.stack ?? failure.message) : String(failure);
}

/** Mocks don't get a resource's parent, the monitor behind them does. */
function recordRequests(resources: PlannedResource[], check: (request: RegisterResourceRequest) => void): void {
  const monitor = pulumi.runtime.getMonitor() as unknown as {
    registerResource(
      request: RegisterResourceRequest,
      callback: (error: unknown, response?: { getUrn(): string }) => void,
    ): Promise<void>;
  };
  const register = monitor.registerResource.bind(monitor);
  // Parents are registered before their children.
  const identify = identities();
  monitor.registerResource = (request, callback) => {
    check(request);
    return register(request, (error, response) => {
      if (response !== undefined && request.getType() !== stackType) {
        const properties = pulumi.runtime.deserializeProperties(request.getObject());
        const parent = request.getParent();
        resources.push({
          ...identify(request, response.getUrn()),
          type: request.getType(),
          name: request.getName(),
          parent: parent.includes(`::${stackType}::`) ? undefined : parent,
          isProtected: request.getProtect() === true,
          createTimeout: request.getCustomtimeouts()?.getCreate() ?? "",
          secretProperties: Object.keys(properties).filter((name) => pulumi.runtime.isRpcSecret(properties[name])),
          props: plain(properties),
        });
      }
      callback(error, response);
    });
  };
}

type Identified = Pick<PlannedResource, "urn" | "engineUrn" | "formerUrns">;

/** Present and former URNs of each resource. The mocks know only a part of them. */
function identities(): (request: RegisterResourceRequest, urn: string) => Identified {
  const known = new Map<string, Identified>();
  const engineUrnOf = (urn: string) => known.get(urn)?.engineUrn ?? urn;
  return (request, urn) => {
    const [type, name] = [request.getType(), request.getName()];
    const parent = engineUrnOf(request.getParent());
    const engineUrn = urnOf(pulumi.getStack(), pulumi.getProject(), parent, type, name);
    const aliasesOfParent = known.get(request.getParent())?.formerUrns ?? [];
    const former = formerUrns(
      { urn: engineUrn, type, name, parent },
      request.getAliasesList(),
      aliasesOfParent,
      engineUrnOf,
    );
    const identified = { urn, engineUrn, formerUrns: former };
    known.set(urn, identified);
    return identified;
  };
}

/** Without marks for secrets, because policies and reports read the values. Mocks have no real ones. */
function plain(properties: Record<string, unknown>): Record<string, unknown> {
  const bare = (value: unknown): unknown =>
    pulumi.runtime.isRpcSecret(value) ? pulumi.runtime.unwrapRpcSecret(value) : value;
  return Object.fromEntries(Object.entries(properties).map(([name, value]) => [name, bare(value)]));
}

interface RegisterResourceRequest {
  getType(): string;
  getName(): string;
  getParent(): string;
  getCustom(): boolean;
  /** Reference to the provider. Empty if the engine would use the default one. */
  getProvider(): string;
  getProtect(): boolean | undefined;
  getCustomtimeouts(): { getCreate(): string } | undefined;
  getAliasesList(): AliasRequest[];
  getObject(): Parameters<typeof pulumi.runtime.deserializeProperties>[0];
  /** All options. With quick mocks without the properties. */
  toObject(): object;
}

function encode(value: unknown): string {
  return typeof value === "string" ? value : JSON.stringify(value);
}

/** One by one, because an unknown value would make all of them unknown. */
async function resolve(outputs: Record<string, unknown>): Promise<Record<string, unknown>> {
  const known = Object.entries(outputs).map(async ([name, value]) => {
    const output = pulumi.output(value) as unknown as { promise(): Promise<unknown> };
    return [name, await output.promise()] as const;
  });
  return Object.fromEntries((await Promise.all(known)).filter(([, value]) => value !== undefined));
}
