import type { Readable } from "node:stream";
import { type Miniflare, type Request, Response } from "miniflare";
import { fillStores } from "./stores";
import { startWorker } from "./worker";
import type { Gateway } from "./gateway";
import type { DeclaredStack } from "./stack";

interface EdgeSettings {
  hosts: string[];
}

interface AnsweredByEdge {
  status: number;
  headers: Record<string, string>;
  body: ArrayBuffer;
}

/** The stack's Worker in workerd. What it fetches goes to the stack's gateway. */
export class Edge {
  private runtime: Miniflare | undefined;
  private host = "";

  constructor(
    private readonly stack: Pick<DeclaredStack, "resources">,
    private readonly gateway: Gateway,
  ) {}

  async start(): Promise<void> {
    const known = async (settings: object) => {
      this.host = (settings as EdgeSettings).hosts[0] ?? "";
      return {};
    };
    this.runtime = await startWorker(this.stack.resources, known, (request) => this.fetch(request));
  }

  async stop(): Promise<void> {
    await this.runtime?.dispose();
  }

  /** Takes the entries and files of a later update. */
  async follow({ resources }: DeclaredStack): Promise<void> {
    if (this.runtime !== undefined) await fillStores(this.runtime, resources);
  }

  /** As a visitor asks it, for the platform's own host. */
  async answer(
    method: string,
    target: string,
    headers: Record<string, string>,
    body?: Buffer,
  ): Promise<AnsweredByEdge> {
    if (this.runtime === undefined) throw new Error("The edge isn't started.");
    const init = { method, headers, ...(body === undefined ? {} : { body }), redirect: "manual" as const };
    const response = await this.runtime.dispatchFetch(`https://${this.host}${target}`, init);
    const answered = {
      status: response.status,
      headers: Object.fromEntries(response.headers) as Record<string, string>,
    };
    return { ...answered, body: await response.arrayBuffer() };
  }

  private async fetch(request: Request): Promise<Response> {
    const { host, pathname, search } = new URL(request.url);
    const body = request.body === null ? undefined : Buffer.from(await request.arrayBuffer());
    const answer = await this.gateway.send({
      ...{ host, path: pathname + search, method: request.method, body },
      headers: Object.fromEntries(request.headers) as Record<string, string>,
    });
    const headers = Object.entries(answer.headers).flatMap(([name, value]) =>
      typeof value === "string" ? [[name, value]] : [],
    );
    const content = await contentOf(answer);
    return new Response(content.length === 0 ? null : content, {
      status: answer.statusCode ?? 502,
      headers: Object.fromEntries(headers) as Record<string, string>,
    });
  }
}

async function contentOf(readable: Readable): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of readable) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}
