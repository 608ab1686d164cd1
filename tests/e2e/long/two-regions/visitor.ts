import { randomUUID } from "node:crypto";
import type { DataCentre } from "./edge";
import { issuer } from "./gateway";

export interface Answer {
  status: number;
  /** Parsed, if it is JSON. */
  body: unknown;
  /** Only with the status 503. */
  cause?: string;
}

export interface Wanted {
  productId: string;
  quantity: number;
  /** The price that the customer has seen. */
  unitPrice?: object;
}

/** By each order's id, the status of its answer. */
export type Receipts = Map<string, number>;

/** A customer with a token and a browser's cookies. */
export class Visitor {
  private readonly cookies = new Map<string, string>();
  private readonly token: string;
  /** The last one that was stored. */
  cartId = "";

  constructor(
    private readonly centre: DataCentre,
    private readonly receipts: Receipts,
    private readonly user: string = randomUUID(),
  ) {
    this.token = issuer.sign({ aud: "shop", sub: user, jti: randomUUID() });
  }

  /** The same customer, with another token and without the cookies. The edge knows a writer by either. */
  inAnotherBrowser(): Visitor {
    return new Visitor(this.centre, this.receipts, this.user);
  }

  read(path: string): Promise<Answer> {
    return this.send("GET", path);
  }

  async fillCart(items: readonly Wanted[]): Promise<Answer> {
    const cartId = randomUUID();
    const answer = await this.send("PUT", `/carts/${cartId}`, { items });
    if (answer.status === 200) this.cartId = cartId;
    return answer;
  }

  changePrice(productId: string, amountMinor: number): Promise<Answer> {
    return this.send("PATCH", `/products/${productId}`, { amountMinor });
  }

  async order(): Promise<Answer & { id: string }> {
    const id = randomUUID();
    const headers = { "idempotency-key": id, "x-correlation-id": id };
    const answer = await this.send("POST", "/orders", { cartId: this.cartId }, headers);
    this.receipts.set(id, answer.status);
    return { ...answer, id };
  }

  private async send(method: string, path: string, content?: object, further: object = {}): Promise<Answer> {
    const cookie = [...this.cookies].map((pair) => pair.join("=")).join("; ");
    const headers = { authorization: `Bearer ${this.token}`, "content-type": "application/json", cookie, ...further };
    const body = content && JSON.stringify(content);
    // Miniflare would stream the body without it, and the edge queues no stream.
    const length = body && { "content-length": String(Buffer.byteLength(body)) };
    const response = await this.centre.fetch(path, { method, headers: { ...headers, ...length }, body });
    for (const line of response.headers.getSetCookie()) {
      const [, name = "", value = ""] = /^([^=]*)=([^;]*)/.exec(line) ?? [];
      this.cookies.set(name, value);
    }
    const isJson = response.headers.get("content-type")?.includes("json") === true;
    const { status } = response;
    const cause = status === 503 ? this.centre.whyFailed(path) : undefined;
    return { status, body: await (isJson ? response.json() : response.text()), cause };
  }
}

/** @throws unless the cart is stored */
export async function withCart(visitor: Visitor, items: readonly Wanted[]): Promise<Visitor> {
  const answer = await visitor.fillCart(items);
  if (answer.status !== 200) throw new Error(`The cart isn't stored: ${JSON.stringify(answer)}`);
  return visitor;
}
