import * as runtime from "@pulumi/pulumi/runtime";

interface StackModule {
  runInPulumiStack?: (...parameters: unknown[]) => Promise<unknown>;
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
 * normal end of an empty program, and the engine then deletes the whole stack.
 */
export function connectBeforePrograms(): void {
  // The SDK never closes a program's clients, and gRPC shares connections by address. An engine that gets the port of an earlier
  // one would inherit its backoff of up to two minutes.
  const { grpcClientOptions = {} } = runtime as { grpcClientOptions?: object };
  Object.assign(grpcClientOptions, { "grpc.use_local_subchannel_pool": 1 });
  if (typeof runInPulumiStack !== "function") return;
  // Unlike an assignment, this doesn't throw for an export that can't be changed.
  Reflect.set(stack, "runInPulumiStack", async (...parameters: unknown[]) => {
    await Promise.all([connected(runtime.getMonitor()), connected(runtime.getEngine())]);
    return runInPulumiStack(...parameters);
  });
}
