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
  /** Names of components whose children a provider registers. */
  remoteComponents: string[];
  /** Whether the program or a resource has failed, so that resources may be missing. */
  hasFailed: boolean;
}

/** Records each resource that the program sends to the engine from now on, with the engine's answer. */
export function recordRegistrations(sdk: Sdk): Registrations {
  const recorded: Registrations = { resources: new Map(), remoteComponents: [], hasFailed: false };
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
    const recordAndReply: Reply = (error, response) => {
      if (response) record(recorded, request, response, transforms.of(request) ?? declaredIn(request));
      else noteFailure();
      reply(error, response);
    };
    transforms.prepareFor(request).then(() => register(request, recordAndReply), reply);
  };
  return recorded;
}

const declaredIn = (request: RegisterResourceRequest): Declared => ({
  inputs: request.getObject()?.toJavaScript(),
  // An older SDK always sends the option.
  protect: request.hasProtect?.() === false ? undefined : request.getProtect(),
  ignoreChanges: request.getIgnorechangesList(),
});

function record(
  { resources, remoteComponents }: Registrations,
  request: RegisterResourceRequest,
  response: RegisterResourceResponse,
  declared: Declared,
): void {
  const urn = response.getUrn();
  const parent = request.getParent();
  const propertyDependencies: Record<string, string[]> = {};
  request.getPropertydependenciesMap().forEach((sources, property) => {
    propertyDependencies[property] = sources.getUrnsList();
  });
  resources.set(urn, {
    ...declared,
    urn,
    parent,
    type: request.getType(),
    provider: request.getProvider(),
    outputs: response.getObject()?.toJavaScript(),
    protect: declared.protect ?? resources.get(parent)?.protect,
    propertyDependencies,
  });
  if (request.getRemote()) remoteComponents.push(request.getName());
}
