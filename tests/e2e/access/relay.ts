import { createServer, type IncomingMessage, type Server } from "node:http";
import type { RequestOptions } from "node:https";
import type { Answer, Client, Listener } from "./client";

/**
 * Stands for the network behind the Worker: it gets all that the Worker fetches, and passes it on over TLS.
 *
 * @param listenerOf a host. Undefined: it is down
 */
export function relayServer(client: Client, listenerOf: (host: string) => Listener | undefined): Server {
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    const listener = listenerOf(request.headers.host ?? "");
    if (listener === undefined) return void response.destroy();
    const onward = client.open(listener, optionsOf(request));
    onward.on("error", () => response.destroy());
    onward.on("response", (answer) => {
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.pipe(response);
    });
    request.pipe(onward);
  });
  server.on("upgrade", (request, socket) => {
    socket.on("error", () => undefined);
    const listener = listenerOf(request.headers.host ?? "");
    if (listener === undefined) return void socket.destroy();
    client.send(listener, optionsOf(request)).then(
      (answer) => socket.end(handshakeOf(answer)),
      () => socket.destroy(),
    );
  });
  return server;
}

const optionsOf = ({ method, url: path, headers }: IncomingMessage): RequestOptions => ({ method, path, headers });

function handshakeOf({ status, headers, text }: Answer): string {
  const connection = status === 101 ? "upgrade" : "close";
  const lines = Object.entries({ ...headers, connection }).map(([name, value]) => `${name}: ${value}`);
  return [`HTTP/1.1 ${status} Relayed`, ...lines, "", text].join("\r\n");
}
