import * as pulumi from "@pulumi/pulumi";
import type { Callback } from "@pulumi/pulumi/proto/callback_pb";
import { CallResponse, InvokeResponse } from "@pulumi/pulumi/proto/provider_pb";
import {
  type ReadResourceRequest,
  ReadResourceResponse,
  type RegisterResourceOutputsRequest,
  type RegisterResourceRequest,
  RegisterResourceResponse,
  type ResourceCallRequest,
  type ResourceInvokeRequest,
} from "@pulumi/pulumi/proto/resource_pb";
import { formerUrns, stackType, urnOf } from "./aliases";
import type { Answers } from "./answers";
import { structOf } from "./quick-mocks";
import { messageOf } from "../shared/errors";
import type { Properties } from "../shared/properties";
import { kindOf, providerUrn } from "../shared/urn";
import { Transforms } from "./transforms";

export interface PlannedResource {
  urn: string;
  /** The same. Plans of all releases have it under this name. */
  engineUrn: string;
  type: string;
  name: string;
  /** URN of the resource that it belongs to; undefined for the stack itself. */
  parent: string | undefined;
  /** A component only groups other resources. */
  isComponent: boolean;
  /** URNs that it may have in an older state, by its own aliases and its parents'. */
  formerUrns: string[];
  /** Whether an update that would delete or replace it is refused. */
  isProtected: boolean;
  /** Its options of these names. */
  retainOnDelete?: boolean;
  deleteBeforeReplace?: boolean;
  replaceOnChanges?: string[];
  ignoreChanges?: string[];
  /** For each property the URNs of the resources that its value comes from. */
  propertyDependencies?: Record<string, string[]>;
  /** URN of its provider. Empty: the default one. */
  provider: string;
  /** How long the provider waits for its creation, e.g. `90m`. Empty: the default. */
  createTimeout: string;
  /** Names of properties that the engine encrypts in the state. */
  secretProperties: string[];
  props: Record<string, unknown>;
}

/** What the engine keeps of a resource, for references to it and for its children. */
interface Registered {
  id: string;
  state: Properties;
  formerUrns: string[];
}

/** Takes the engine's place for a program: it records what the program registers, and answers for the providers. */
export class Monitor {
  readonly resources: PlannedResource[] = [];
  readonly requests: RegisterResourceRequest[] = [];
  /** Why the engine would refuse the program. */
  readonly problems: string[] = [];
  private readonly registered = new Map<string, Registered>();
  private readonly transforms = new Transforms();

  /** @param disabledDefaults packages whose resources all need an explicit provider */
  constructor(
    private readonly answers: Answers,
    private readonly disabledDefaults: readonly string[],
  ) {}

  /** The methods of Pulumi's resource monitor that its mocks lack, or have otherwise than the engine. */
  methods(): object {
    const served =
      <Request>(serve: (request: Request) => unknown) =>
      (request: Request, callback: (error: unknown, response?: unknown) => void): void =>
        void Promise.resolve(request)
          .then(serve)
          .then((response) => callback(null, response), callback);
    return {
      registerResource: served((request: RegisterResourceRequest) => this.register(request)),
      registerResourceOutputs: served((request: RegisterResourceOutputsRequest) => this.setOutputs(request)),
      readResource: served((request: ReadResourceRequest) => this.read(request)),
      invoke: served((request: ResourceInvokeRequest) => this.invoke(request)),
      call: served((request: ResourceCallRequest) =>
        new CallResponse().setReturn(structOf(this.answers.ofFunction(request.getTok(), {}))),
      ),
      registerStackTransform: served((callback: Callback) => this.transforms.ofStack.push(callback)),
      registerStackInvokeTransform: served((callback: Callback) => this.transforms.ofInvokes.push(callback)),
      // Hooks run in updates.
      registerResourceHook: served(() => ({})),
      registerErrorHook: served(() => ({})),
    };
  }

  close(): void {
    this.transforms.close();
  }

  private async register(request: RegisterResourceRequest): Promise<RegisterResourceResponse> {
    const [type, name, parent] = [request.getType(), request.getName(), request.getParent()];
    const urn = urnOf(pulumi.getStack(), pulumi.getProject(), parent, type, name);
    const refuse = (reason: string): void => void this.problems.push(`${kindOf(type)} ${name}: ${reason}`);
    await this.transforms.applyTo(request, urn).catch((error: unknown) => refuse(messageOf(error)));
    const [owner = ""] = type.split(":");
    // Providers and stack references belong to the engine itself.
    const isDisabled = owner !== "pulumi" && this.disabledDefaults.some((name) => name === owner || name === "*");
    if (request.getCustom() && request.getProvider() === "" && isDisabled) {
      refuse(`has no ${owner} provider, and the default one is disabled`);
    }
    if (this.registered.has(urn)) refuse(`two resources have the URN ${urn}. Give one of them another name`);

    const inputs = request.getObject()?.toJavaScript() ?? {};
    if (request.getRemote()) this.answers.skipChildren(type, name);
    const { id, outputs } = request.getCustom()
      ? this.answers.ofResource({ urn, type, name, inputs, importId: request.getImportid() }, refuse)
      : { id: "", outputs: {} };
    const ofParent = this.registered.get(parent)?.formerUrns ?? [];
    const former = formerUrns({ urn, type, name, parent }, request.getAliasesList(), ofParent);
    this.registered.set(urn, { id, state: outputs, formerUrns: former });
    this.requests.push(request);
    if (type !== stackType) this.resources.push(plannedOf(request, urn, former));
    return new RegisterResourceResponse().setUrn(urn).setId(id).setObject(structOf(outputs));
  }

  private setOutputs(request: RegisterResourceOutputsRequest): object {
    const resource = this.registered.get(request.getUrn());
    if (resource !== undefined) resource.state = request.getOutputs()?.toJavaScript() ?? {};
    return {};
  }

  /** A resource that exists, and that the stack doesn't manage. */
  private read(request: ReadResourceRequest): ReadResourceResponse {
    const [type, name] = [request.getType(), request.getName()];
    const urn = urnOf(pulumi.getStack(), pulumi.getProject(), request.getParent(), type, name);
    const state = this.answers.ofExisting(type, name, request.getProperties()?.toJavaScript() ?? {});
    this.registered.set(urn, { id: request.getId(), state, formerUrns: [] });
    return new ReadResourceResponse().setUrn(urn).setProperties(structOf(state));
  }

  private async invoke(request: ResourceInvokeRequest): Promise<InvokeResponse> {
    const token = request.getTok();
    const given = await this.transforms.argumentsOf(request);
    if (token !== "pulumi:pulumi:getResource") {
      return new InvokeResponse().setReturn(structOf(this.answers.ofFunction(token, given)));
    }
    const { id = "", state = {} } = this.registered.get(String(given.urn)) ?? {};
    return new InvokeResponse().setReturn(structOf({ urn: given.urn, id, state }));
  }
}

function plannedOf(request: RegisterResourceRequest, urn: string, formerUrns: string[]): PlannedResource {
  const { deserializeProperties, isRpcSecret, unwrapRpcSecret } = pulumi.runtime;
  const properties = Object.entries(deserializeProperties(request.getObject() ?? structOf({})));
  const parent = request.getParent();
  return {
    urn,
    engineUrn: urn,
    type: request.getType(),
    name: request.getName(),
    parent: parent === "" || parent.includes(`::${stackType}::`) ? undefined : parent,
    isComponent: !request.getCustom(),
    formerUrns,
    isProtected: request.getProtect() === true,
    retainOnDelete: request.getRetainondelete() === true,
    deleteBeforeReplace: request.getDeletebeforereplace(),
    ignoreChanges: request.getIgnorechangesList(),
    replaceOnChanges: request.getReplaceonchangesList(),
    propertyDependencies: sourcesOf(request),
    provider: providerUrn(request.getProvider()),
    createTimeout: request.getCustomtimeouts()?.getCreate() ?? "",
    secretProperties: properties.filter(([, value]) => isRpcSecret(value)).map(([name]) => name),
    // Without marks for secrets, because policies and reports read the values. A plan has no real ones.
    props: Object.fromEntries(properties.map(([name, value]) => [name, unwrapRpcSecret(value)])),
  };
}

function sourcesOf(request: RegisterResourceRequest): Record<string, string[]> {
  const sources: Record<string, string[]> = {};
  request.getPropertydependenciesMap().forEach((dependencies, property) => {
    const urns = dependencies.getUrnsList();
    if (urns.length > 0) sources[property] = [...urns].sort();
  });
  return sources;
}
