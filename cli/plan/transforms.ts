import { CallbacksClient } from "@pulumi/pulumi/proto/callback_grpc_pb";
import { type Callback, CallbackInvokeRequest } from "@pulumi/pulumi/proto/callback_pb";
import {
  type RegisterResourceRequest,
  type ResourceInvokeRequest,
  TransformInvokeOptions,
  TransformInvokeRequest,
  TransformInvokeResponse,
  TransformRequest,
  TransformResourceOptions,
  TransformResponse,
} from "@pulumi/pulumi/proto/resource_pb";
import { sdkRequire } from "./light-sdk";
import { structOf } from "./quick-mocks";
import { messageOf } from "../shared/errors";
import { isObject, isSecret, mapFields, type Properties, secret, signatureKey, UNKNOWN } from "../shared/properties";

/**
 * Runs a program's transforms as the engine does: through the callback server of its SDK, first a resource's own, then its parents',
 * then the stack's (pulumi, pkg/resource/deploy/source_eval.go).
 */
export class Transforms {
  readonly ofStack: Callback[] = [];
  readonly ofInvokes: Callback[] = [];
  /** With those of their parents, by URN. */
  private readonly ofResources = new Map<string, Callback[]>();
  private client: CallbacksClient | undefined;

  /** Changes the request's properties and options. */
  async applyTo(request: RegisterResourceRequest, urn: string): Promise<void> {
    const own = request.getTransformsList();
    const inherited = [...own, ...(this.ofResources.get(request.getParent()) ?? [])];
    if (inherited.length > 0) this.ofResources.set(urn, inherited);
    const callbacks = [...inherited, ...this.ofStack];
    if (callbacks.length === 0) return;
    // Their tokens are random, and would change the plan's fingerprint.
    request.clearTransformsList();
    // The engine shows dependencies only to the transforms of a resource that has some of its own.
    const dependenciesOf = (name: string): string[] =>
      own.length === 0 ? [] : (request.getPropertydependenciesMap().get(name)?.getUrnsList() ?? []);
    let properties = mapFields(request.getObject()?.toJavaScript() ?? {}, (value, name) =>
      withDependencies(asOutputs(value), dependenciesOf(name)),
    );
    let options = optionsOf(request);
    for (const callback of callbacks) {
      const asked = new TransformRequest()
        .setType(request.getType())
        .setName(request.getName())
        .setCustom(request.getCustom())
        .setParent(request.getParent())
        .setProperties(structOf(properties))
        .setOptions(options);
      const answer = TransformResponse.deserializeBinary(await this.call(callback, asked.serializeBinary()));
      properties = mapFields(answer.getProperties()?.toJavaScript() ?? {}, asOutputs);
      options = answer.getOptions() ?? options;
    }
    request.setObject(structOf(mapFields(properties, withoutOutputs)));
    setOptions(request, options);
  }

  /** The arguments of a provider's function. */
  async argumentsOf(request: ResourceInvokeRequest): Promise<Properties> {
    let given = request.getArgs();
    let options = new TransformInvokeOptions().setProvider(request.getProvider()).setVersion(request.getVersion());
    for (const callback of this.ofInvokes) {
      const asked = new TransformInvokeRequest().setToken(request.getTok()).setArgs(given).setOptions(options);
      const answer = TransformInvokeResponse.deserializeBinary(await this.call(callback, asked.serializeBinary()));
      [given, options] = [answer.getArgs(), answer.getOptions() ?? options];
    }
    return given?.toJavaScript() ?? {};
  }

  close(): void {
    this.client?.close();
  }

  private call(callback: Callback, request: Uint8Array): Promise<Uint8Array> {
    this.client ??= clientOf(callback.getTarget());
    const { client } = this;
    return new Promise((resolve, reject) => {
      client.invoke(new CallbackInvokeRequest().setToken(callback.getToken()).setRequest(request), (error, answer) =>
        error ? reject(new Error(error.details || messageOf(error))) : resolve(answer.getResponse_asU8()),
      );
    });
  }
}

function clientOf(target: string): CallbacksClient {
  // A client takes only the credentials of its own copy of gRPC.
  const { credentials } = sdkRequire()("@grpc/grpc-js") as typeof import("@grpc/grpc-js");
  return new CallbacksClient(target, credentials.createInsecure(), { "grpc.max_receive_message_length": -1 });
}

const outputSignature = "d0e6a833031e9bbcd3f4e8bde6ca49a4";

const isOutput = (value: unknown): value is Properties => isObject(value) && value[signatureKey] === outputSignature;

const output = (fields: Properties): Properties => ({ [signatureKey]: outputSignature, ...fields });

/** A transform gets each secret and each unknown value as an Output. */
function asOutputs(value: unknown): unknown {
  if (value === UNKNOWN) return output({});
  if (isSecret(value))
    return output({ secret: true, ...(value.value !== UNKNOWN && { value: asOutputs(value.value) }) });
  if (Array.isArray(value)) return value.map(asOutputs);
  return isObject(value) ? mapFields(value, asOutputs) : value;
}

function withDependencies(value: unknown, dependencies: string[]): unknown {
  return dependencies.length === 0 ? value : output({ ...(isOutput(value) ? value : { value }), dependencies });
}

function withoutOutputs(value: unknown): unknown {
  if (isOutput(value)) {
    const bare = "value" in value ? withoutOutputs(value.value) : UNKNOWN;
    return value.secret === true ? secret(bare) : bare;
  }
  if (Array.isArray(value)) return value.map(withoutOutputs);
  return isObject(value) ? mapFields(value, withoutOutputs) : value;
}

function optionsOf(request: RegisterResourceRequest): TransformResourceOptions {
  const options = new TransformResourceOptions()
    .setAdditionalSecretOutputsList(request.getAdditionalsecretoutputsList())
    .setAliasesList(request.getAliasesList())
    .setCustomTimeouts(request.getCustomtimeouts())
    .setDeleteBeforeReplace(request.getDeletebeforereplace())
    .setDeletedWith(request.getDeletedwith())
    .setDependsOnList(request.getDependenciesList())
    .setIgnoreChangesList(request.getIgnorechangesList())
    .setImport(request.getImportid())
    .setProtect(request.getProtect() === true)
    .setProvider(request.getProvider())
    .setReplaceOnChangesList(request.getReplaceonchangesList())
    .setRetainOnDelete(request.getRetainondelete() === true)
    .setVersion(request.getVersion());
  request.getProvidersMap().forEach((reference, name) => void options.getProvidersMap().set(name, reference));
  return options;
}

function setOptions(request: RegisterResourceRequest, options: TransformResourceOptions): void {
  request
    .setAdditionalsecretoutputsList(options.getAdditionalSecretOutputsList())
    .setAliasesList(options.getAliasesList())
    .setCustomtimeouts(options.getCustomTimeouts())
    .setDeletebeforereplace(options.getDeleteBeforeReplace() === true)
    .setDeletedwith(options.getDeletedWith())
    .setDependenciesList(options.getDependsOnList())
    .setIgnorechangesList(options.getIgnoreChangesList())
    .setImportid(options.getImport())
    .setProtect(options.getProtect() === true)
    .setProvider(options.getProvider())
    .setReplaceonchangesList(options.getReplaceOnChangesList())
    .setRetainondelete(options.getRetainOnDelete() === true)
    .setVersion(options.getVersion());
}
