import { promisify } from "node:util";
import { Client, credentials, Server, ServerCredentials, status } from "@grpc/grpc-js";
import * as runtime from "@pulumi/pulumi/runtime";
import { connectBeforePrograms } from "../../../../cli/rehearsal/pulumi/connection";

async function engineAt(port: number) {
  const server = new Server();
  const bind = promisify(server.bindAsync.bind(server));
  return { server, port: await bind(`127.0.0.1:${port}`, ServerCredentials.createInsecure()) };
}

const same = (message: Buffer) => message;
const statusOf = (client: Client) =>
  new Promise((resolve) => client.makeUnaryRequest("/a/b", same, same, Buffer.of(), (error) => resolve(error?.code)));

test("a program reaches an engine on the port of one that has ended", async () => {
  connectBeforePrograms();
  const { server: ended, port } = await engineAt(0);
  await promisify(ended.tryShutdown.bind(ended))();
  const { grpcClientOptions } = runtime as { grpcClientOptions?: object };
  const newClient = () => new Client(`127.0.0.1:${port}`, credentials.createInsecure(), grpcClientOptions);
  const earlier = newClient();
  expect(await statusOf(earlier)).toBe(status.UNAVAILABLE);

  const { server } = await engineAt(port);
  const later = newClient();
  const answer = await statusOf(later);
  for (const client of [earlier, later]) client.close();
  server.forceShutdown();
  expect(answer).toBe(status.UNIMPLEMENTED);
});
