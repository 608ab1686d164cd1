// Stands in for `pulumi-language-nodejs`, of which package registries have no version that knows hooks or starts a policy pack.

import * as grpc from "@grpc/grpc-js";
import { LanguageRuntimeService } from "@pulumi/pulumi/proto/language_grpc_pb";
import { GetRequiredPluginsResponse, type RunRequest, type RunResponse } from "@pulumi/pulumi/proto/language_pb";
import { PluginInfo } from "@pulumi/pulumi/proto/plugin_pb";
import { listen, messageSizes } from "../listen";
import { runPolicyPack } from "./policy-pack";
import { runProgram } from "./program";

// Flags may come before it.
const engineAddress = process.argv.at(-1) ?? "";

const run: grpc.handleUnaryCall<RunRequest, RunResponse> = ({ request }, reply) => {
  runProgram(request, engineAddress).then((response) => reply(null, response), reply);
};

const always =
  (answer: object): grpc.handleUnaryCall<unknown, object> =>
  (_, reply) =>
    reply(null, answer);

const server = new grpc.Server(messageSizes);
server.addService(LanguageRuntimeService as unknown as grpc.ServiceDefinition, {
  getPluginInfo: always(new PluginInfo()),
  // The stand-ins are installed already.
  getRequiredPlugins: always(new GetRequiredPluginsResponse()),
  run,
  runPlugin: runPolicyPack,
});
void listen(server).then((port) => process.stdout.write(`${port}\n`));
// The engine holds the standard input, so this also ends after a killed engine.
process.stdin.on("end", () => process.exit(0)).resume();
for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => process.exit(0));
