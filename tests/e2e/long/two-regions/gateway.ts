import { createPublicKey, type JsonWebKey, verify } from "node:crypto";
import { once } from "node:events";
import { Agent, type IncomingMessage, request as send } from "node:http";
import { buffer } from "node:stream/consumers";
import { type Request, Response } from "miniflare";
import { tenantHeader, tierHeader, userHeader } from "../../../../components/gateway/headers";
import { TokenIssuer } from "../../../../examples/shop/run/tokens";
import type { Planned } from "./planned";

interface Rule {
  name?: string;
  matches?: { path: { value: string } }[];
  backendRefs?: { name: string }[];
  timeouts?: { request: string };
}

/** In place of the sample's identity provider. */
export const issuer = new TokenIssuer("https://id.shop.example");

const [jwk] = (JSON.parse(issuer.jwks) as { keys: [JsonWebKey] }).keys;
const publicKey = createPublicKey({ key: jwk, format: "jwk" });
const notPassed = ["authorization", "connection", "transfer-encoding", tenantHeader, tierHeader, userHeader];

/** Stands in for a region's gateway and mesh: the planned routes, their timeouts, and the check of tokens. It repeats no request. */
export class Gateway {
  private readonly rules: (Rule & { isPublic: boolean })[];
  /** Gives up a connection before Node's server does, after five seconds. */
  private readonly agent = new Agent({ keepAlive: true, timeout: 2_000 });

  /** @param ports of the services */
  constructor(
    planned: Planned,
    private readonly ports: ReadonlyMap<string, number>,
  ) {
    this.rules = planned.all<{ spec: { rules: Rule[] } }>("HTTPRoute").flatMap(({ spec: { rules } }) => {
      // A route's last rule says its access.
      const isPublic = rules.at(-1)?.name?.endsWith(".access.public") === true;
      const serving = rules.filter(({ backendRefs = [] }) => backendRefs.length > 0);
      return serving.map((rule) => ({ ...rule, isPublic }));
    });
  }

  async answer(request: Request, body: Buffer): Promise<Response> {
    const { pathname, search } = new URL(request.url);
    const covers = (path: string) => `${pathname}/`.startsWith(`${path}/`);
    const rule = this.rules.find(({ matches = [] }) => matches.some(({ path }) => covers(path.value)));
    const port = this.ports.get(rule?.backendRefs?.[0]?.name ?? "");
    if (rule === undefined || port === undefined) return new Response(null, { status: 404 });
    const user = verifiedUser(request.headers.get("authorization") ?? "");
    if (!rule.isPublic && user === undefined) return new Response("RBAC: access denied", { status: 403 });
    const headers = Object.fromEntries([...request.headers].filter(([name]) => !notPassed.includes(name)));
    if (user !== undefined) headers[userHeader] = user;
    const signal = AbortSignal.timeout(1_000 * Number.parseFloat(rule.timeouts?.request ?? ""));
    const { method } = request;
    const sent = send({ host: "127.0.0.1", port, path: pathname + search, method, headers, signal, agent: this.agent });
    try {
      const [answer] = (await once(sent.end(body), "response")) as [IncomingMessage];
      const own = Object.entries(answer.headers).filter(([name]) => !notPassed.includes(name));
      return new Response(await buffer(answer), { status: answer.statusCode, headers: own as [string, string][] });
    } catch (error) {
      return new Response(`The gateway's request failed: ${String(error)}`, { status: signal.aborted ? 504 : 503 });
    }
  }
}

function verifiedUser(authorization: string): string | undefined {
  const [header, claims = "", signature = ""] = authorization.replace("Bearer ", "").split(".");
  const key = { key: publicKey, dsaEncoding: "ieee-p1363" as const };
  const isSigned =
    signature !== "" && verify("sha256", Buffer.from(`${header}.${claims}`), key, Buffer.from(signature, "base64url"));
  if (!isSigned) return undefined;
  const { sub } = JSON.parse(Buffer.from(claims, "base64url").toString()) as { sub?: string };
  return sub;
}
