import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import * as grpc from "@grpc/grpc-js";
import { AnalyzerService } from "@pulumi/pulumi/proto/analyzer_grpc_pb";
import { AnalyzerStackConfigureRequest } from "@pulumi/pulumi/proto/analyzer_pb";
import { type RunPluginRequest, RunPluginResponse } from "@pulumi/pulumi/proto/language_pb";
import { listen, messageSizes } from "../listen";

type PluginCall = grpc.ServerWritableStream<RunPluginRequest, RunPluginResponse>;

const unchanged = (message: Buffer): Buffer => message;
const emptyMessage = Buffer.alloc(0);

/**
 * A pack reads its stack's name from variables, but the engine sends it only in a call to the running pack. So, as in Pulumi's own
 * host, a proxy takes the first calls, and then starts the pack.
 */
export function runPolicyPack(call: PluginCall): void {
  if (call.request.getKind() !== "analyzer") {
    call.emit("error", new Error("a rehearsal starts only policy packs from their source, and no other plug-ins"));
    return;
  }
  let stack = new AnalyzerStackConfigureRequest();
  let pack: Promise<grpc.Client> | undefined;
  const proxy = new grpc.Server(messageSizes);
  for (const [name, { path }] of Object.entries(AnalyzerService as unknown as grpc.ServiceDefinition)) {
    const handle: grpc.handleUnaryCall<Buffer, Buffer> = ({ request }, reply) => {
      if (name === "configureStack") stack = AnalyzerStackConfigureRequest.deserializeBinary(request);
      if (name === "configureStack" || name === "handshake") return reply(null, emptyMessage);
      pack ??= startPack(call, stack);
      pack.then((client) => client.makeUnaryRequest(path, unchanged, unchanged, request, reply), reply);
    };
    proxy.register(path, handle, unchanged, unchanged, "unary");
  }
  call.on("cancelled", () => proxy.forceShutdown());
  void listen(proxy).then((port) => call.write(new RunPluginResponse().setStdout(Buffer.from(`${port}\n`))));
}

function startPack(call: PluginCall, stack: AnalyzerStackConfigureRequest): Promise<grpc.Client> {
  const env = {
    ...process.env,
    PULUMI_NODEJS_ORGANIZATION: stack.getOrganization(),
    PULUMI_NODEJS_PROJECT: stack.getProject(),
    PULUMI_NODEJS_STACK: stack.getStack(),
    PULUMI_NODEJS_DRY_RUN: String(stack.getDryRun()),
  };
  const cwd = call.request.getInfo()?.getProgramDirectory();
  const engineAddress = call.request.getArgsList().at(-1) ?? "";
  // The command with which the engine starts a pack when it has no language host.
  const pack = spawn("pulumi-analyzer-policy-nodejs", [engineAddress, "."], { cwd, env });
  pack.stderr.on("data", (text: Buffer) => call.write(new RunPluginResponse().setStderr(text)));
  call.on("cancelled", () => pack.kill());
  return new Promise((resolve, reject) => {
    pack.on("error", reject);
    pack.on("close", (code) => reject(new Error(`the policy pack ended with exit code ${code}`)));
    const lines = createInterface(pack.stdout);
    lines.once("line", (port) => {
      lines.on("line", (line) => call.write(new RunPluginResponse().setStdout(Buffer.from(`${line}\n`))));
      resolve(new grpc.Client(`127.0.0.1:${port}`, grpc.credentials.createInsecure(), messageSizes));
    });
  });
}
