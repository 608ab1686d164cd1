import { getEngine, getMonitor } from "@pulumi/pulumi/runtime";
import type * as Stack from "@pulumi/pulumi/runtime/stack";

// eslint-disable-next-line @typescript-eslint/no-require-imports -- nothing can be set in what is imported
const stack = require("@pulumi/pulumi/runtime/stack") as { runInPulumiStack: typeof Stack.runInPulumiStack };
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
      cause === undefined ? resolve() : reject(new Error("the program can't connect to the engine", { cause })),
    );
  });
}

/**
 * Lets programs in this process begin only when they are connected to the engine. Pulumi's SDK takes a failed connection for the
 * normal end of an empty program, and the engine then deletes the whole stack.
 */
export function connectBeforePrograms(): void {
  stack.runInPulumiStack = async (program) => {
    await Promise.all([connected(getMonitor()), connected(getEngine())]);
    return runInPulumiStack(program);
  };
}
