import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { echo } from "../websocket";
import { freePort } from "../../../cli/rehearsal/shared/ports";

const home = `<!doctype html><title>loading</title>
  <link rel="stylesheet" href="/style.css;jsessionid=1A2B.node1?v=1">
  <h1>Shop</h1><img src="/logo.svg"><iframe src="/frame"></iframe>
  <form method="post" action="/sign-in"><button id="plain">Sign in</button></form>
  <form method="post" action="/accounts%2Fsign-in"><button id="escaped">Sign in</button></form>
  <script src="/script.js"></script>`;
const files: Record<string, [type: string, content: string]> = {
  "/": ["text/html", home],
  "/frame": ["text/html", "<!doctype html><p>framed</p>"],
  "/style.css?v=1": ["text/css", "h1 { color: rgb(1, 2, 3) }"],
  "/script.js": ["text/javascript", `document.title = "ready";`],
  "/logo.svg": ["image/svg+xml", `<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>`],
};

/** An application for browsers that knows nothing of what is before it: pages, forms, streams, uploads and WebSockets. */
export class Application {
  port = 0;
  /** Streams that are open. */
  streams = 0;
  private readonly server: Server = createServer({ requestTimeout: 0, keepAliveTimeout: 0 }, (request, response) =>
    this.answer(request, response),
  );

  async start(): Promise<this> {
    this.server.on("upgrade", echo);
    this.port = await freePort();
    await new Promise<void>((resolve) => this.server.listen(this.port, "127.0.0.1", resolve));
    return this;
  }

  stop(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  private answer(request: IncomingMessage, response: ServerResponse): void {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://application");
    if (pathname.endsWith("/events")) return this.stream(response, Number(searchParams.get("count") ?? Infinity));
    if (pathname.endsWith("/silence")) return void response.writeHead(200).flushHeaders();
    if (pathname.endsWith("/never")) return;
    if (pathname.endsWith("/upload")) return count(request, response);
    if (pathname === "/account")
      return void response.writeHead(302, { location: `${originOf(request)}/sign-in` }).end();
    if (request.method === "POST") {
      const refusal = refusalOf(request);
      response.writeHead(refusal === undefined ? 200 : 403).end(refusal ?? `signed in at ${request.url}`);
      return;
    }
    const [type, content] = files[request.url ?? ""] ?? ["text/plain", ""];
    response.writeHead(content === "" ? 404 : 200, { "content-type": type }).end(content);
  }

  /** Server-sent events, one in a quarter of a second. */
  private stream(response: ServerResponse, most: number): void {
    let sent = 0;
    this.streams++;
    response.writeHead(200, { "content-type": "text/event-stream" });
    const send = () => {
      response.write(`data: ${++sent}\n\n`);
      if (sent >= most) response.end();
    };
    send();
    const timer = setInterval(send, 250);
    response.on("close", () => {
      clearInterval(timer);
      this.streams--;
    });
  }
}

/** What frameworks take for their own address. */
const originOf = ({ headers }: IncomingMessage): string => `https://${headers.host}`;

/** As Django checks a form that comes by HTTPS: first its origin, then the page that it was on. */
function refusalOf(request: IncomingMessage): string | undefined {
  const { origin, referer = "" } = request.headers;
  const own = originOf(request);
  if (origin !== own) return `Origin checking failed - ${origin} does not match any trusted origins.`;
  return referer.startsWith(`${own}/`) ? undefined : "Referer checking failed - no Referer.";
}

function count(request: IncomingMessage, response: ServerResponse): void {
  let bytes = 0;
  request.on("data", (chunk: Buffer) => (bytes += chunk.length));
  request.on("error", () => undefined);
  request.on("end", () => response.end(String(bytes)));
}
