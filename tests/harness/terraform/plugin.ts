import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import * as grpc from "@grpc/grpc-js";
import { decode, encode, ExtData } from "@msgpack/msgpack";
import { parse } from "protobufjs";
import { isObject, UNKNOWN } from "../../../cli/shared/properties";

/** The part of version 5 of Terraform's plug-in protocol that validates and plans. Only the numbers of fields count. */
const { root } = parse(`syntax = "proto3";
  message Value { bytes msgpack = 1; }
  message Step { string name = 1; string key = 2; int64 index = 3; }
  message Path { repeated Step steps = 1; }
  message Diagnostic { int32 severity = 1; string summary = 2; string detail = 3; }
  message Attribute { string name = 1; string type = 2; bool required = 4; bool computed = 6; }
  message NestedBlock { string name = 1; Block block = 2; int32 nesting = 3; }
  message Block { repeated Attribute attributes = 2; repeated NestedBlock blocks = 3; }
  message Schema { Block block = 2; }
  message GetSchemaRequest {}
  message GetSchemaResponse { Schema provider = 1; map<string, Schema> resources = 2; repeated Diagnostic diagnostics = 4; }
  message ConfigureRequest { string version = 1; Value config = 2; }
  message ConfigureResponse { repeated Diagnostic diagnostics = 1; }
  message ValidateResourceTypeConfigRequest { string type = 1; Value config = 2; }
  message ValidateResourceTypeConfigResponse { repeated Diagnostic diagnostics = 1; }
  message PlanResourceChangeRequest { string type = 1; Value prior = 2; Value proposed = 3; Value config = 4; }
  message PlanResourceChangeResponse { Value state = 1; repeated Path replaces = 2; repeated Diagnostic diagnostics = 4; }`);

export interface Block {
  attributes: { name: string; type: string; required?: boolean; computed?: boolean }[];
  blocks: { name: string; block: Block; nesting: number }[];
}

interface Responses {
  GetSchema: { provider: { block: Block }; resources: Record<string, { block: Block }> };
  Configure: object;
  ValidateResourceTypeConfig: object;
  PlanResourceChange: {
    state?: { msgpack: Uint8Array };
    replaces: { steps: { name?: string; key?: string; index?: number }[] }[];
  };
}

/** Severity 1 is an error, 2 a warning. */
export interface Diagnostic {
  severity: number;
  summary: string;
  detail?: string;
}

export interface Plugin {
  call<Method extends keyof Responses>(
    method: Method,
    request: object,
  ): Promise<Responses[Method] & { diagnostics: Diagnostic[] }>;
  stop(): Promise<void>;
}

function mapLeaves(value: unknown, change: (leaf: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map((each) => mapLeaves(each, change));
  if (!isObject(value) || value instanceof ExtData) return change(value);
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, mapLeaves(each, change)]));
}

export const pack = (value: unknown): { msgpack: Uint8Array } => ({ msgpack: encode(value) });

/** An unknown value is an extension of MessagePack. */
export const unpack = ({ msgpack }: { msgpack: Uint8Array }): unknown =>
  mapLeaves(decode(msgpack), (leaf) => (leaf instanceof ExtData ? UNKNOWN : leaf));

/** Starts a Terraform provider, which gets only the given variables. */
export async function startPlugin(program: string, variables: Record<string, string>): Promise<Plugin> {
  const env = {
    ...variables,
    // A constant of the protocol.
    TF_PLUGIN_MAGIC_COOKIE: "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2",
    PLUGIN_PROTOCOL_VERSIONS: "5",
    TF_LOG_SDK: "off",
    TF_LOG_PROVIDER: "off",
  };
  const child = spawn(program, { env, stdio: ["ignore", "pipe", "ignore"] });
  const ended = once(child, "exit");
  const handshake = await Promise.race([
    once(createInterface(child.stdout), "line"),
    ended.then(([code]) => Promise.reject(new Error(`${program} ended with ${code}`))),
  ]);
  const socket = String(handshake[0]).split("|")[3];
  const options = { "grpc.max_receive_message_length": -1 };
  const client = new grpc.Client(`unix:${socket}`, grpc.credentials.createInsecure(), options);
  return {
    call(method, request) {
      const [input, output] = [root.lookupType(`${method}Request`), root.lookupType(`${method}Response`)];
      return new Promise((resolve, reject) =>
        client.makeUnaryRequest(
          `/tfplugin5.Provider/${method}`,
          (value: object) => Buffer.from(input.encode(input.fromObject(value)).finish()),
          (bytes) => output.toObject(output.decode(bytes), { arrays: true, longs: Number }),
          request,
          (error, response) => (error ? reject(error) : resolve(response as never)),
        ),
      );
    },
    async stop() {
      client.close();
      child.kill("SIGKILL");
      await ended;
    },
  };
}
