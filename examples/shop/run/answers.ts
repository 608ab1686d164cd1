import { randomUUID } from "node:crypto";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { type Call, send } from "./http";
import { messageOf } from "../../../cli/shared/errors";

/** Of one request. */
const timeoutMilliseconds = 20_000;

/**
 * The first requests take seconds in every process on their way: a customer would see them fail.
 *
 * @param port the page's
 * @param assertRunning throws if the page has ended
 */
export async function untilItAnswers(port: number, assertRunning: () => void): Promise<void> {
  let last = "";
  let token = "";
  const answers = async (call: Call): Promise<boolean> => {
    assertRunning();
    try {
      const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
      const signal = AbortSignal.timeout(timeoutMilliseconds);
      const { status, body } = await send(port, { ...call, headers, signal });
      last = body;
      return status < 500;
    } catch (error) {
      // The page isn't there yet.
      last = messageOf(error);
      return false;
    }
  };
  // Cart asks catalog for the product, and stores nothing, since it doesn't exist.
  const body = JSON.stringify({ items: [{ productId: "none", quantity: 1 }] });
  try {
    await waitFor("the page", () => answers({ path: "/platform/session" }), 120);
    ({ token } = JSON.parse(last) as { token: string });
    // Alone first: five slow answers to cart would open its breaker for half a minute.
    await waitFor("an answer of catalog", () => answers({ path: "/products" }), 180);
    await waitFor("an answer of cart", () => answers({ path: `/carts/${randomUUID()}`, method: "PUT", body }), 180);
  } catch (error) {
    throw new Error(`${messageOf(error)} The last answer: ${last}`, { cause: error });
  }
}
