import type { RegisterResourceRequest, RegisterResourceResponse } from "@pulumi/pulumi/proto/resource_pb";
import type { Stored } from "../pack/input";
import type { Sdk } from "./sdk";
import { type Declared, TransformResults } from "./transforms";

type Reply = (error: unknown, response?: RegisterResourceResponse) => void;

/** The SDK's connection to the engine. */
interface Monitor {
  registerResource(request: RegisterResourceRequest, reply: Reply): void;
  registerStackTransform(...argv: unknown[]): void;
}

/** What a program has registered so far. */
export interface Registrations {
  /** By URN, as a stack's state has them. */
  resources: Map<string, Stored>;
  /** Names of components whose children a provider registers, by URN. */
  remoteComponents: Map<string, string>;
  /** Whether the program or a resource has failed, so that resources may be missing. */
  hasFailed: boolean;
}

/**
 * Records each resource that the program sends to the engine from now on, with the engine's answer.
 *
 * @param admit gets each resource before it is created or changed, and says whether it may be. If not, it must fail the run
 */
export function recordRegistrations(sdk: Sdk, admit?: (resource: Stored) => boolean): Registrations {
  const recorded: Registrations = { resources: new Map(), remoteComponents: new Map(), hasFailed: false };
  const noteFailure = (): void => void (recorded.hasFailed = true);
  process.on("uncaughtExceptionMonitor", noteFailure).on("unhandledRejection", noteFailure);
  const transforms = new TransformResults(sdk);
  const monitor = sdk.runtime.getMonitor() as unknown as Monitor;

  const registerTransform = monitor.registerStackTransform.bind(monitor);
  monitor.registerStackTransform = (...argv) => {
    transforms.countStackTransform();
    registerTransform(...argv);
  };

  const register = monitor.registerResource.bind(monitor);
  monitor.registerResource = (request, reply) => {
    const sent = declaredIn(request);
    let isRefused = false;
    const recordAndReply: Reply = (error, response) => {
      if (response) record(recorded, request, response, transforms.of(request) ?? sent);
      else noteFailure();
      // The SDK would print a second error, and Node 20.20 never finishes coloring its stack. Without a reply, nothing that depends on it starts.
      if (!isRefused) reply(error, response);
    };
    const assertAdmitted = (declared: Declared): void => {
      isRefused = admit?.(stateOf(recorded, request, urnOf(sdk, request), declared)) === false;
      if (isRefused) throw new Error("the policies refuse it");
    };
    const send = async (): Promise<void> => {
      await transforms.prepareFor(request);
      if (admit) transforms.inspect(request, sent, assertAdmitted);
      register(request, recordAndReply);
    };
    send().catch(recordAndReply);
  };
  return recorded;
}

const declaredIn = (request: RegisterResourceRequest): Declared => ({
  inputs: request.getObject()?.toJavaScript(),
  // An older SDK always sends the option.
  protect: request.hasProtect?.() === false ? undefined : request.getProtect(),
  ignoreChanges: request.getIgnorechangesList(),
});

/** The URN that the engine will give. It has the types of the resource's parents, but not that of the stack. */
function urnOf(sdk: Sdk, request: RegisterResourceRequest): string {
  const [, , ofParent = stackType] = request.getParent().split("::");
  const types = ofParent === stackType ? request.getType() : `${ofParent}$${request.getType()}`;
  return `urn:pulumi:${sdk.getStack()}::${sdk.getProject()}::${types}::${request.getName()}`;
}

const stackType = "pulumi:pulumi:Stack";

function stateOf(
  { resources }: Registrations,
  request: RegisterResourceRequest,
  urn: string,
  declared: Declared,
): Stored {
  const parent = request.getParent();
  const propertyDependencies: Record<string, string[]> = {};
  request.getPropertydependenciesMap().forEach((sources, property) => {
    propertyDependencies[property] = sources.getUrnsList();
  });
  return {
    ...declared,
    urn,
    parent,
    type: request.getType(),
    provider: request.getProvider(),
    providerVersion: request.getVersion() || undefined,
    protect: declared.protect ?? resources.get(parent)?.protect,
    propertyDependencies,
  };
}

function record(
  recorded: Registrations,
  request: RegisterResourceRequest,
  response: RegisterResourceResponse,
  declared: Declared,
): void {
  const urn = response.getUrn();
  const outputs = response.getObject()?.toJavaScript();
  recorded.resources.set(urn, { ...stateOf(recorded, request, urn, declared), outputs });
  if (request.getRemote()) recorded.remoteComponents.set(urn, request.getName());
}
