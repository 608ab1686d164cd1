import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { extname, join } from "node:path";
import type { Edge } from "./edge";
import type { EventLog } from "./event-log";
import type { ServicePods } from "./pods";
import { shopFolder } from "./project";
import type { SignIn } from "./sign-in";
import type { DeclaredStack } from "./stack";
import type { TraceCollector } from "./traces";

const contentTypes: Record<string, string> = {
  ".html": "text/html; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
};

/** The page that shows the platform. The shop's own page comes from the edge. */
const pageFolder = join(__dirname, "page");

/** Headers of one connection, which mean nothing on the next. */
const ofConnection = ["connection", "host", "keep-alive", "transfer-encoding", "content-encoding", "content-length"];

const sampledTrace = () => `00-${randomBytes(16).toString("hex")}-${randomBytes(8).toString("hex")}-01`;

const mostBodyBytes = 2 ** 21;
const shownEvents = 80;

/** What the pages show. */
interface Shown {
  stack: DeclaredStack;
  pods: ServicePods;
  events: EventLog;
  traces: TraceCollector;
}

/** The one address of the shop: the platform's page, and the way to the edge for all other requests. */
export class Front {
  private readonly server: Server;
  private port = 0;

  constructor(
    private readonly shop: Shown,
    private readonly edge: Edge,
    private readonly signIn: SignIn,
  ) {
    this.server = createServer((request, response) => {
      this.answer(request, response).catch((error: unknown) => {
        if (!response.headersSent) response.writeHead(502, { "content-type": "text/plain" });
        response.end(String(error));
      });
    });
  }

  /** @param port of loopback; the browser's too */
  async start(port: number): Promise<void> {
    this.port = port;
    await new Promise<void>((resolve) => this.server.listen(port, "127.0.0.1", resolve));
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = "GET", url = "/", headers } = request;
    // A page of another site must neither read the customer's token nor kill a pod.
    const isOwnHost = [`127.0.0.1:${this.port}`, `localhost:${this.port}`].includes(headers.host ?? "");
    const isOwnPage = ["same-origin", "none", undefined].includes(headers["sec-fetch-site"] as string | undefined);
    if (!isOwnHost || !isOwnPage) return void response.writeHead(403).end("This shop answers its own pages only.");
    const [path = "/", query] = url.split("?");
    const page = method === "GET" ? pageAt(path) : undefined;
    if (page !== undefined) {
      response.writeHead(200, { "content-type": contentTypes[extname(page)] ?? "", "cache-control": "no-cache" });
      return void response.end(readFileSync(page));
    }
    if (path === "/platform/session") {
      const { tenant, customer } = Object.fromEntries(new URLSearchParams(query));
      return json(response, 200, this.session(tenant, customer));
    }
    if (path === "/platform/state") return json(response, 200, await this.state());
    const [, killed] = /^\/platform\/services\/([a-z0-9-]+)\/kill$/.exec(path) ?? [];
    if (killed !== undefined && method === "POST") {
      return json(response, (await this.shop.pods.kill(killed)) ? 202 : 404, {});
    }
    await this.pass(request, response, method, url);
  }

  /** Into the edge, as a visitor's request comes to it. */
  private async pass(request: IncomingMessage, response: ServerResponse, method: string, url: string): Promise<void> {
    const chunks: Buffer[] = [];
    let length = 0;
    for await (const chunk of request) {
      length += (chunk as Buffer).length;
      if (length > mostBodyBytes) return void response.writeHead(413).end("The body is too large.");
      chunks.push(chunk as Buffer);
    }
    // The page shows the trace of each order, of which the edge would record one in a hundred.
    const headers = { traceparent: sampledTrace(), ...plain(request.headers) };
    const answered = await this.edge.answer(method, url, headers, length === 0 ? undefined : Buffer.concat(chunks));
    response.writeHead(answered.status, plain(answered.headers));
    response.end(Buffer.from(answered.body));
  }

  /** @param tenant by default the stack's first one */
  private session(tenant = this.shop.stack.tenants[0]?.id, customer = "customer-1") {
    if (tenant === undefined) throw new Error("The stack has no tenant: the shop needs omega:tenants.");
    const tier = this.shop.stack.tenants.find(({ id }) => id === tenant)?.tier ?? "free";
    return { customer, tenant, token: this.signIn.token(customer, tenant, tier) };
  }

  private async state() {
    // Those of different topics can come out of their order.
    const events = [...this.shop.events.events].sort((one, other) => one.at - other.at);
    const last = events.filter(({ type, topic }) => type === "order.created" && !topic.includes(".")).at(-1);
    const traceId = last?.traceparent?.split("-")[1] ?? "";
    return {
      services: await this.shop.pods.list(),
      events: events.slice(-shownEvents),
      order: last && {
        id: last.key,
        correlationId: last.correlationId,
        events: events.filter(({ correlationId }) => correlationId === last.correlationId),
        spans: this.shop.traces.spansOf(traceId),
      },
    };
  }
}

function pageAt(path: string): string | undefined {
  if (!path.startsWith("/platform")) return undefined;
  const name = path.slice("/platform/".length) || "index.html";
  if (name === "base.css") return join(shopFolder, "page", name);
  return readdirSync(pageFolder).includes(name) ? join(pageFolder, name) : undefined;
}

function json(response: ServerResponse, status: number, value: unknown): void {
  response.writeHead(status, { "content-type": "application/json", "cache-control": "no-store" });
  response.end(JSON.stringify(value));
}

function plain(headers: IncomingMessage["headers"]): Record<string, string> {
  const kept = Object.entries(headers).filter(([name]) => !ofConnection.includes(name) && !name.startsWith("sec-"));
  return Object.fromEntries(kept.map(([name, value]) => [name, String(value)]));
}
