import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";

export interface OrderAnswer {
  id: string;
  status: string;
  total: { amountMinor: number; currency: string };
}

interface Sent {
  method?: string;
  headers?: Record<string, string>;
  body?: unknown;
}

/** Orders as the shop's page does: by HTTP, at the shop's one address. */
export class Customer {
  private token = "";

  constructor(private readonly address: string) {}

  /** @param tenant by default the stack's first one */
  async signIn(tenant?: string, customer = "customer-1"): Promise<this> {
    const query = new URLSearchParams({ customer, ...(tenant === undefined ? {} : { tenant }) });
    const session = await fetch(`${this.address}/platform/session?${query.toString()}`);
    ({ token: this.token } = (await session.json()) as { token: string });
    return this;
  }

  async ask<Answer>(path: string, { method = "GET", headers = {}, body }: Sent = {}) {
    const response = await fetch(this.address + path, {
      method,
      headers: { authorization: `Bearer ${this.token}`, "content-type": "application/json", ...headers },
      ...(body === undefined ? {} : { body: typeof body === "string" ? body : JSON.stringify(body) }),
    });
    const text = await response.text();
    let answer: unknown = text;
    try {
      answer = JSON.parse(text);
    } catch {
      // The text itself says more.
    }
    return { status: response.status, answer: answer as Answer };
  }

  /**
   * Sends it until the shop answers.
   *
   * @returns the id of a new cart with these products
   */
  async fill(quantities: Record<string, number>): Promise<string> {
    const cart = randomUUID();
    const items = Object.entries(quantities).map(([productId, quantity]) => ({ productId, quantity }));
    for (;;) {
      const { status, answer } = await this.ask(`/carts/${cart}`, { method: "PUT", body: { items } });
      if (status === 200) return cart;
      if (status !== 503) throw new Error(`cart: ${status} ${JSON.stringify(answer)}`);
      await sleep(100);
    }
  }

  submit(cartId: string, id: string = randomUUID()) {
    const body = { cartId };
    return this.ask<OrderAnswer>("/orders", { method: "POST", headers: { "idempotency-key": id }, body });
  }

  /** Sends it until the shop answers, as the shop's page does: always with one id, so that it is one order. */
  async order(quantities: Record<string, number>): Promise<OrderAnswer> {
    const [cart, id] = [await this.fill(quantities), randomUUID()];
    for (;;) {
      const { status, answer } = await this.submit(cart, id);
      if (status === 200 || status === 201) return answer;
      if (status !== 202 && status !== 503) throw new Error(`order: ${status} ${JSON.stringify(answer)}`);
      await sleep(100);
    }
  }

  /** Waits until the order has this status; the test's own time is the limit. */
  async until(id: string, status: string): Promise<OrderAnswer> {
    for (;;) {
      const { answer } = await this.ask<OrderAnswer>(`/orders/${id}`);
      if (answer.status === status) return answer;
      await sleep(100);
    }
  }
}
