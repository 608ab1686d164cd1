import type { IncomingMessage, ServerResponse } from "node:http";
import { ServiceError } from "omega-platform/runtime";
import { z } from "zod";

export interface Call {
  /** The part of the path at `:id`. */
  id: string;
  /** Parsed from JSON. Undefined if there is none. */
  body: unknown;
  headers: IncomingMessage["headers"];
}

export interface Reply {
  /** Default 200. */
  status?: number;
  headers?: Record<string, string>;
  body: unknown;
}

type Routes = Record<string, (call: Call) => Promise<Reply>>;

/** Answers requests by routes such as `GET /orders/:id`. */
export function answerBy(routes: Routes) {
  return async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { pathname } = new URL(request.url ?? "/", "http://service");
    const [, collection = "", id = "", ...more] = pathname.split("/");
    const route = routes[`${request.method} /${collection}${id === "" ? "" : "/:id"}`];
    if (route === undefined || more.length > 0)
      throw new ServiceError(404, `${request.method} ${pathname} is no route.`);
    const {
      status = 200,
      headers = {},
      body,
    } = await route({ id: decoded(id), body: await bodyOf(request), headers: request.headers });
    response.writeHead(status, { "content-type": "application/json", ...headers }).end(JSON.stringify(body));
  };
}

/** @throws ServiceError with everything that is wrong with the value. */
export function parsed<Schema extends z.ZodType>(schema: Schema, value: unknown): z.output<Schema> {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  throw new ServiceError(400, z.prettifyError(result.error));
}

function decoded(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    throw new ServiceError(400, "The path has a wrong escape.");
  }
}

async function bodyOf(request: IncomingMessage): Promise<unknown> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  if (chunks.length === 0) return undefined;
  try {
    return JSON.parse(Buffer.concat(chunks).toString());
  } catch {
    throw new ServiceError(400, "The body isn't JSON.");
  }
}
