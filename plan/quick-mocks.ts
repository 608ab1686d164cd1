import { Resource } from "@pulumi/pulumi";
import { Struct } from "google-protobuf/google/protobuf/struct_pb";

type Plain = Parameters<typeof Struct.fromJavaScript>[0];

/** With sorted keys, like a Struct. */
function ordered(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(ordered);
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(entries.map(([key, item]) => [key, ordered(item)]));
}

/** An empty message that returns its original object. */
function plainStruct(value: Plain): Struct {
  const struct = new Struct();
  struct.toJavaScript = () => ordered(value) as Plain;
  return struct;
}

type OnPromise = <Value>(promise: Promise<Value>) => Promise<Value>;

/** Internal functions of the SDK, which its types lack: they record where each promise and each resource was made. */
// eslint-disable-next-line @typescript-eslint/no-require-imports -- nothing can be set in what is imported
const promises = require("@pulumi/pulumi/runtime/debuggable") as { debuggablePromise: OnPromise };
const places = Resource as unknown as { callsites: () => object[] };

/**
 * Runs a program against mocks in this process. Pulumi's SDK then passes properties as plain objects instead of protocol messages, and
 * takes no stack traces. This saves a third of a plan's time. Its warnings lose the prefix that they have only without an engine.
 */
export async function withQuickMocks<Result>(run: () => Promise<Result>): Promise<Result> {
  const { fromJavaScript } = Struct;
  const { debuggablePromise } = promises;
  const { callsites } = places;
  const { warn } = console;
  Struct.fromJavaScript = plainStruct;
  promises.debuggablePromise = (promise) => promise;
  places.callsites = () => [];
  console.warn = (text: unknown) => warn(String(text).replace("[runtime] ", ""));
  try {
    return await run();
  } finally {
    Struct.fromJavaScript = fromJavaScript;
    promises.debuggablePromise = debuggablePromise;
    places.callsites = callsites;
    console.warn = warn;
  }
}
