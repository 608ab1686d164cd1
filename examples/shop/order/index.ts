import { randomUUID } from "node:crypto";
import { createService, ServiceError } from "omega-platform/runtime";
import { z } from "zod";
import { forCustomer } from "../customers";
import { type Item, type Money, schemas } from "../items";
import { answerBy, parsed, type Reply } from "../routes";

interface Order {
  customerId: string;
  items: Item[];
  total: Money;
  status: string;
}

const id = z.string().regex(/^[\w-]{1,64}$/, "must be 1 to 64 letters, digits, dashes and underscores");
const submitted = z.object({ cartId: id, customerId: z.string().optional() });

/** From first to last. Events of different topics can overtake each other, but an order never goes back. */
const progress = ["placed", "reserved", "paid", "dispatched", "cancelled"];

const becomes = (status: string) => async (event: { data: object }) => {
  const { orderId } = event.data as { orderId: string };
  await service.entities.update<Order>("order", orderId, (order) =>
    progress.indexOf(status) > progress.indexOf(order.status) ? { ...order, status } : undefined,
  );
};

// The library publishes what the stack's saga answers: `inventory.reserve`, `inventory.release` and `order.cancelled`.
const service = createService({
  schemas,
  handlers: {
    "inventory.reserved": becomes("reserved"),
    "payment.completed": becomes("paid"),
    "payment.failed": becomes("cancelled"),
    "shipment.dispatched": becomes("dispatched"),
  },
});

/** The call passes the user on, so this is the customer's own cart. */
async function cartOf(cartId: string): Promise<Pick<Order, "items" | "total">> {
  const response = await service.call("cart", `/carts/${cartId}`);
  if (!response.ok) throw new ServiceError(502, `The cart ${cartId} can't be read.`);
  const { items, total } = (await response.json()) as Order;
  if (items.length === 0) throw new ServiceError(400, `The cart ${cartId} is empty.`);
  return { items, total };
}

/** If the answer was lost, the customer sends the order again, and gets the one that is stored. Nobody else does. */
function repeated(customer: string, orderId: string, stored: Order | undefined): Reply {
  if (stored?.customerId !== customer)
    throw new ServiceError(409, "This idempotency key is taken: choose another one.");
  return { body: { id: orderId, ...stored } };
}

void service.start(
  answerBy({
    "POST /orders": forCustomer(service, async (customer, { body, headers }) => {
      const { cartId, customerId = customer } = parsed(submitted, body);
      if (customerId !== customer) throw new ServiceError(403, "customerId must be your own: leave it out.");
      const orderId = parsed(id, headers["idempotency-key"] ?? randomUUID());
      const before = await service.entities.get<Order>("order", orderId);
      if (before !== undefined) return repeated(customer, orderId, before.data);
      const order = { ...(await cartOf(cartId)), customerId, status: "placed" };
      try {
        const { data } = await service.entities.create<Order>("order", order, orderId);
        return { status: 201, body: { id: orderId, ...data } };
      } catch (error) {
        if (!(error instanceof ServiceError && error.status === 409)) throw error;
        // The same key came twice at the same time. A transaction reads from the writer, which has the first order.
        const first = await service.transaction(() => service.entities.get<Order>("order", orderId));
        return repeated(customer, orderId, first?.data);
      }
    }),
    "GET /orders/:id": forCustomer(service, async (customer, { id: orderId }) => {
      const order = await service.entities.get<Order>("order", orderId);
      if (order?.data.customerId !== customer) throw new ServiceError(404, `There is no order ${orderId}.`);
      return { body: { id: orderId, ...order.data } };
    }),
  }),
);
