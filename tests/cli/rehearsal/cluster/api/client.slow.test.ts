import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { KubernetesApi } from "../../../../../cli/rehearsal/cluster/api/client";
import { selfSigned } from "../../../../self-signed";

const { key, cert } = selfSigned();

test("the client closes an idle connection before the server does, and keeps one that waits for an answer", async () => {
  let answerLate = () => {};
  let idleIsClosed;
  const server = createServer({ key, cert }, (request, response) => {
    if (request.url === "/late") {
      answerLate = () => void response.end('{"late":true}');
      return;
    }
    idleIsClosed = once(request.socket, "close");
    response.end("{}");
  });
  // This server never closes a connection itself.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const api = new KubernetesApi(`https://127.0.0.1:${port}`, { ca: cert });

  try {
    const late = api.request("/late", { method: "POST" });
    await once(server, "request");
    await api.request("/at-once");
    await expect(idleIsClosed).resolves.toEqual([false]);
    answerLate();
    expect(await late).toEqual({ late: true });
  } finally {
    server.closeAllConnections();
    server.close();
  }
}, 60_000);
