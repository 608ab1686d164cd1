import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import * as grpc from "@grpc/grpc-js";
import { ResourceProviderService } from "@pulumi/pulumi/proto/provider_grpc_pb";
import { createStandIn } from "../../cli/rehearsal/providers/kubernetes";
import { releaseType } from "../../cli/rehearsal/providers/kubernetes/helm";
import { kustomizeFunction } from "../../cli/rehearsal/providers/kubernetes/vitess-release";
import { ProviderServer } from "../../cli/rehearsal/providers/server";

/**
 * Runs Pulumi's real Kubernetes provider, and passes it each call of the engine but those about Helm releases: it would download
 * their charts, and the release of Vitess' operator. These go to the stand-in. A test that serves that release itself
 * sets SERVES_VITESS_RELEASE.
 */
async function main(realProvider = "", ...engineArguments: string[]): Promise<void> {
  const env = { ...process.env, KUBECONFIG: process.env.LATE_KUBECONFIG ?? process.env.KUBECONFIG };
  const child = spawn(realProvider, engineArguments, { env, stdio: ["pipe", "pipe", "inherit"] });
  process.on("exit", () => child.kill());
  child.on("exit", () => process.exit(1));
  const [port] = (await once(createInterface({ input: child.stdout }), "line")) as [string];
  const standIn = new ProviderServer(createStandIn(), "0.0.0");
  const [real, releases] = [client(Number(port)), client(await standIn.listen())];

  const server = new grpc.Server(messageSizes);
  const calls = Object.entries(ResourceProviderService as unknown as Record<string, Definition>);
  for (const [name, { path, requestDeserialize }] of calls) {
    const forward: grpc.handleUnaryCall<Buffer, Buffer> = (call, callback) => {
      const request = requestDeserialize(call.request) as { getUrn?(): string; getTok?(): string };
      const isForRelease = request.getUrn?.().includes(`${releaseType}::`) === true;
      if (prepares.includes(name)) releases.makeUnaryRequest(path, same, same, call.request, () => undefined);
      const isDownload = request.getTok?.() === kustomizeFunction;
      const isForVitess = isDownload || request.getUrn?.().endsWith("-vitess-operator") === true;
      const isServed = isForVitess && process.env.SERVES_VITESS_RELEASE === "true";
      const receiver = (isForRelease || isDownload) && !isServed ? releases : real;
      receiver.makeUnaryRequest(path, same, same, call.request, callback);
    };
    server.register(path, forward, same, same, "unary");
  }
  server.bindAsync("127.0.0.1:0", grpc.ServerCredentials.createInsecure(), (error, bound) => {
    if (error) throw error;
    process.stdout.write(`${bound}\n`);
  });
  process.stdin.on("end", () => process.exit(0)).resume();
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => process.exit(0));
}

interface Definition {
  path: string;
  requestDeserialize(message: Buffer): object;
}

/** What each provider has to know before it gets a call about a resource. */
const prepares = ["handshake", "attach", "configure", "cancel"];
const unlimited = 400 * 1024 * 1024;
const messageSizes = { "grpc.max_receive_message_length": unlimited, "grpc.max_send_message_length": unlimited };
const same = (message: Buffer): Buffer => message;
const client = (port: number): grpc.Client =>
  new grpc.Client(`127.0.0.1:${port}`, grpc.credentials.createInsecure(), messageSizes);

main(...process.argv.slice(2)).catch((error: unknown) => {
  console.error(error);
  process.exit(1);
});
