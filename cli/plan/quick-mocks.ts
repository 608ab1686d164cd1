import { Resource } from "@pulumi/pulumi";
import type * as structs from "google-protobuf/google/protobuf/struct_pb";
import { sdkRequire } from "./light-sdk";
import type { Properties } from "../shared/properties";

const sdk = sdkRequire();

// Messages take only those of their own copy of the library.
const { Struct } = sdk("google-protobuf/google/protobuf/struct_pb") as typeof structs;
const { fromJavaScript } = Struct;

type Plain = Parameters<typeof fromJavaScript>[0];

/** With sorted keys and without undefined values, like a Struct. */
function ordered(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(ordered);
  if (typeof value !== "object" || value === null) return value;
  const copy: Properties = {};
  for (const key of Object.keys(value).sort()) {
    const item = (value as Properties)[key];
    if (item !== undefined) copy[key] = ordered(item);
  }
  return copy;
}

/** A protocol message that keeps the plain object. It gets its fields only if something reads or sends them. */
export function structOf(value: Properties): structs.Struct {
  const struct = new Struct();
  let plain: Plain | undefined;
  let filled: structs.Struct | undefined;
  struct.toJavaScript = () => (plain ??= ordered(value) as Plain);
  struct.getFieldsMap = () => (filled ??= fromJavaScript(struct.toJavaScript())).getFieldsMap();
  return struct;
}

/** Replaces a function, if this version of the SDK has it. Returns how to undo that. */
function replace(owner: object | undefined, name: string, replacement: unknown): () => void {
  const former: unknown = owner && Reflect.get(owner, name);
  if (owner === undefined || typeof former !== "function") return () => undefined;
  Reflect.set(owner, name, replacement);
  return () => void Reflect.set(owner, name, former);
}

function internalModule(path: string): object | undefined {
  try {
    return sdk(path) as object;
  } catch {
    return undefined;
  }
}

/**
 * Runs a program against mocks in this process. Pulumi's SDK then passes properties as plain objects instead of protocol messages, and
 * takes no stack traces. This saves a third of a plan's time. Its warnings lose the prefix that they have only without an engine.
 */
export async function withQuickMocks<Result>(run: () => Promise<Result>): Promise<Result> {
  const { warn } = console;
  const undos = [
    replace(Struct, "fromJavaScript", structOf),
    // These two record where each promise and each resource was made.
    replace(internalModule("./runtime/debuggable"), "debuggablePromise", (promise: unknown) => promise),
    replace(Resource, "callsites", () => []),
    replace(console, "warn", (text: unknown, ...rest: unknown[]) =>
      warn(typeof text === "string" ? text.replace("[runtime] ", "") : text, ...rest),
    ),
  ];
  try {
    return await run();
  } finally {
    for (const undo of undos) undo();
  }
}
