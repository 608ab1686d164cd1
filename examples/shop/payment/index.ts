import { createHash } from "node:crypto";
import { createService } from "omega-platform/runtime";
import { type Item, type Money, schemas, totalOf } from "../items";

interface Payment {
  amount: Money;
  status: string;
}

/** Stands for a payment provider: cards pay no more than this. */
const cardLimitMinor = 100_000;

/** Customers choose their orders' ids, so two tenants can have the same one. A keyspace without `tenantIsolation` doesn't tell them apart. */
function paymentIdOf(orderId: string): string {
  const { tenant } = service.context;
  if (tenant === undefined || process.env.DATABASE_TENANT_ISOLATION !== undefined) return orderId;
  return createHash("sha256").update(`${tenant}/${orderId}`).digest("hex");
}

/**
 * An order has one payment. After a failover it may be asked for again, by another event. Give your provider the payment's id as its
 * idempotency key too, because a failover can lose this row.
 */
async function paymentFor(id: string, items: Item[]): Promise<Payment> {
  const before = await service.entities.get<Payment>("payment", id);
  if (before !== undefined) return before.data;
  const amount = totalOf(items);
  const status = amount.amountMinor > cardLimitMinor ? "declined" : "taken";
  const created = await service.entities.create<Payment>("payment", { amount, status }, id);
  return created.data;
}

const service = createService({
  schemas,
  handlers: {
    "inventory.reserved": async ({ data }) => {
      const { orderId, items } = data as { orderId: string; items: Item[] };
      const paymentId = paymentIdOf(orderId);
      const { amount, status } = await paymentFor(paymentId, items);
      await (status === "declined"
        ? service.publish({ type: "payment.failed", aggregateId: orderId, data: { orderId, reason: "card_declined" } })
        : service.publish({
            type: "payment.completed",
            aggregateId: orderId,
            data: { paymentId, orderId, amount },
          }));
    },
  },
});

void service.start();
