/** What docs/runtime.md has promised since the second release. */

import { format } from "node:util";
import { trace } from "@opentelemetry/api";
import { node } from "@opentelemetry/sdk-node";
import { createService, type EventEnvelope, ServiceError } from "omega-platform/runtime";
import { failureOf, log, printResults, until } from "./results";

const handled: EventEnvelope[] = [];
const changes: unknown[] = [];

const service = createService({
  schemas: JSON.parse(process.env.SCHEMAS ?? ""),
  log,
  hooks: {
    page: {
      before: (data) => ({ ...data, text: data.text ?? "new" }),
      after: async (record, old) => void changes.push([old?.data, record.data]),
    },
  },
  handlers: { "order.cancelled": async (event) => void handled.push(event) },
});

const routes: Record<string, () => Promise<unknown>> = {
  "/hello": async () => `Hello, ${service.context.tenant ?? "everybody"} of ${service.context.correlationId}`,
  "/missing": () => Promise.reject(new ServiceError(404, "There is no such order.")),
  "/broken": () => Promise.reject(new Error("for the log only")),
  "/pages": () => service.entities.list("page"),
  "/call": async () => (await service.call("cart", "/hello")).json(),
  "/fallback": async () =>
    (await service.call("cart", "/broken", { fallbacks: [async () => new Response("spare")] })).text(),
  "/exhausted": () => service.call("cart", "/broken").catch(failureOf),
  "/logged": async () => format("%o", service.context).includes("made-up"),
  "/trace": async () => trace.getActiveSpan()?.spanContext().traceId ?? "none",
};

async function get(path: string, tenant = "acme"): Promise<unknown> {
  const headers = {
    authorization: "Bearer made-up",
    traceparent: `00-${"a".repeat(32)}-${"b".repeat(16)}-01`,
    "x-omega-tenant": tenant,
    "x-correlation-id": "request-1",
  };
  const answer = await fetch(`http://127.0.0.1:${service.port}${path}`, { headers });
  return [answer.status, await answer.json()];
}

const asTenant = (work: () => Promise<unknown>) => () => service.within({ tenant: "acme" }, work);
const cancel = (reason: string) =>
  service.publish({ type: "order.cancelled", aggregateId: "o-1", data: { orderId: "o-1", reason } });

void printResults({
  async "a service starts"() {
    await service.start(async (request, response) => response.end(JSON.stringify(await routes[request.url ?? ""]?.())));
    return [service.health().status, service.tenants, await get("/hello")];
  },
  "failed requests": async () => [await get("/missing"), await get("/broken"), await get("/pages", "nobody")],
  calls: async () => [await get("/call"), await get("/fallback"), await get("/exhausted")],
  "a logged context has the token": () => get("/logged"),
  "the trace's id without an SDK"() {
    // Only its context manager stays.
    new node.NodeTracerProvider().register();
    trace.disable();
    return get("/trace");
  },
  entities: asTenant(async () => [
    await service.entities.create("page", {}, "p"),
    await service.entities.update("page", "p", () => ({ text: "paid" })),
    await service.entities.get("page", "p"),
    await service.entities.list("page", { where: { text: "paid" }, limit: 20 }),
    await get("/pages", "globex"),
    changes.splice(0),
  ]),
  "refused changes": asTenant(async () => [
    await service.entities.create("page", {}, "p").catch(failureOf),
    await service.entities.create("page", { colour: "red" }).catch(failureOf),
    await service.entities.update("page", "none", (data) => data).catch(failureOf),
  ]),
  "an update within one that changes nothing": asTenant(async () => {
    await service.entities.update(
      "page",
      "p",
      async () => void (await service.entities.update("page", "p", () => ({ text: "inner" }))),
    );
    return service.entities.get("page", "p");
  }),
  transactions: asTenant(async () => {
    const failing = async () => {
      await service.entities.create("page", {}, "gone");
      await cancel("rolled_back");
      throw new RangeError();
    };
    const failure = await service.transaction(failing).catch(failureOf);
    await service.transaction(() => cancel("late"));
    await until(() => handled.length > 0);
    return [failure, await service.entities.get("page", "gone"), handled];
  }),
  "cache and flags": asTenant(async () => {
    let loads = 0;
    const cached = () => service.cached(`products-${process.pid}`, async () => (loads += 1));
    const before = [await cached(), await cached()];
    await service.forget(`products-${process.pid}`);
    return [before, await cached(), await service.flag("one-page-checkout", false)];
  }),
  "a service stops": () => service.stop().then(() => "stopped"),
});
