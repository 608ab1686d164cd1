import { randomUUID } from "node:crypto";
import { createService } from "omega-platform/runtime";

// Each service of the test. For every request it calls the services in CALLS, and publishes the types in PUBLISHES.

const listIn = (variable: string): string[] => process.env[variable]?.match(/[^,]+/g) ?? [];

/** How many events this pod has handled, by type. */
const handled: Record<string, number> = {};

async function count({ type }: { type: string }): Promise<void> {
  handled[type] = (handled[type] ?? 0) + 1;
}

const service = createService({
  schemas: "event-schemas",
  handlers: { "sale.made": count, "refund.made": count },
});

void service.start(async (_request, response) => {
  for (const callee of listIn("CALLS")) {
    const answer = await service.call(callee, "/");
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${callee} answers ${answer.status}: ${text}`);
  }
  const id = randomUUID();
  await Promise.all(listIn("PUBLISHES").map((type) => service.publish({ type, aggregateId: id, data: { id } })));
  response.end(JSON.stringify({ service: process.env.NAME, release: process.env.RELEASE, handled }));
});
