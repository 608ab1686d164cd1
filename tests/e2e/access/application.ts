/** The services behind the gateway: Express with its default settings. */

import { createHash } from "node:crypto";
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type RequestListener,
  type Server,
} from "node:http";
import express from "express";

/** A request as a service got it. */
export interface Seen {
  service: string;
  namespace: string;
  /** Path of the handler that Express chose, if the service has one for the request. */
  handler?: string;
  method: string;
  url: string;
  headers: IncomingHttpHeaders;
  /** With those that came twice. */
  rawHeaders: string[];
}

/** Each answer has a `Seen` in it, as JSON in base64. */
export const seenHeader = "x-seen";

/** The paths that a service has handlers for, or a listener of the test's own. */
export type Application = string[] | RequestListener;

const webSocketSuffix = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

/** @param log gets each request */
export function applicationServer(service: string, namespace: string, application: Application, log: Seen[]): Server {
  function record(request: IncomingMessage, url = "", handler?: string): string {
    const { method = "", headers, rawHeaders } = request;
    const seen = { service, namespace, handler, method, url, headers, rawHeaders };
    log.push(seen);
    return Buffer.from(JSON.stringify(seen)).toString("base64");
  }

  function handlerFor(path?: string): express.RequestHandler {
    return (request, response) => {
      response.setHeader(seenHeader, record(request, request.originalUrl, path));
      if (typeof application === "function") return application(request, response);
      response.setHeader("cache-control", "public, max-age=600");
      response.end(service);
    };
  }

  const router = express();
  const paths = Array.isArray(application) ? [...application] : [];
  paths.sort((one, other) => other.length - one.length);
  for (const path of paths) router.use(path, handlerFor(path));
  router.use(handlerFor());

  const server = createServer({ keepAliveTimeout: 0 }, router);
  server.on("upgrade", (request, socket) => {
    const key = `${request.headers["sec-websocket-key"]}${webSocketSuffix}`;
    const lines = [
      "HTTP/1.1 101 Switching Protocols",
      "upgrade: websocket",
      "connection: upgrade",
      `sec-websocket-accept: ${createHash("sha1").update(key).digest("base64")}`,
      `${seenHeader}: ${record(request, request.url)}`,
    ];
    socket.on("error", () => undefined);
    socket.on("end", () => socket.destroy());
    socket.resume();
    socket.write(`${lines.join("\r\n")}\r\n\r\n`);
  });
  return server;
}
