import type { PulumiFn } from "@pulumi/pulumi/automation";
import * as runtime from "@pulumi/pulumi/runtime";
import { isLoaded, registered } from "../../plan/program";
import { runToEnd } from "../../plan/program-end";
import { messageOf } from "../../shared/errors";

interface StackModule {
  runInPulumiStack?: (program: PulumiFn) => Promise<unknown>;
}

/** An internal module of the SDK. Empty if this version doesn't have it. */
function stackModule(): StackModule {
  try {
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- nothing can be set in what is imported
    return require("@pulumi/pulumi/runtime/stack") as StackModule;
  } catch {
    return {};
  }
}

const stack = stackModule();
const { runInPulumiStack } = stack;

const connectMilliseconds = 60_000;

interface Client {
  waitForReady(deadline: number, callback: (error?: Error) => void): void;
}

/** Mocks have no connection. */
const isClient = (client: object | undefined): client is Client => client !== undefined && "waitForReady" in client;

function connected(client: object | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    if (!isClient(client)) return resolve();
    client.waitForReady(Date.now() + connectMilliseconds, (cause) =>
      cause === undefined ? resolve() : reject(new Error("the program can't connect to Pulumi's engine", { cause })),
    );
  });
}

/**
 * Lets programs in this process begin only when they are connected to the engine. Pulumi's SDK takes a failed connection for the
 * normal end of an empty program, and the engine then deletes the whole stack. A folder's program also runs to its end, because
 * the engine deletes what isn't registered by then.
 */
export function connectBeforePrograms(): void {
  // The SDK never closes a program's clients, and gRPC shares connections by address. An engine that gets the port of an earlier
  // one would inherit its backoff of up to two minutes.
  const { grpcClientOptions = {} } = runtime as { grpcClientOptions?: object };
  Object.assign(grpcClientOptions, { "grpc.use_local_subchannel_pool": 1 });
  if (typeof runInPulumiStack !== "function") return;
  // Unlike an assignment, this doesn't throw for an export that can't be changed.
  Reflect.set(stack, "runInPulumiStack", (program: PulumiFn) => {
    const start = async () => {
      await Promise.all([connected(runtime.getMonitor()), connected(runtime.getEngine())]);
      return runInPulumiStack(program);
    };
    return isLoaded(program) ? runWithEngine(start) : start();
  });
}

/** Fails with the program's first failure. The SDK alone would report a late one only after it has let the engine delete. */
async function runWithEngine(start: () => Promise<unknown>): Promise<void> {
  const failed = new AbortController();
  // A new error, because the SDK takes one of gRPC for a normal end.
  const fail = (cause: unknown): void => failed.abort(new Error(messageOf(cause), { cause }));
  process.on("unhandledRejection", fail).on("uncaughtException", fail);
  try {
    await runToEnd({ start, registered, signal: failed.signal, hasEngine: true });
  } finally {
    process.off("unhandledRejection", fail).off("uncaughtException", fail);
  }
}
