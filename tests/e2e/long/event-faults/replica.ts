/** A replica of a service that counts, or of one that copies the counters. The test tells it when to fail. */

import { setTimeout as sleep } from "node:timers/promises";
import { createService, type EntityRecord, ServiceError } from "omega-platform/runtime";
import { EventPublisher } from "omega-platform/runtime/events";

export interface Copy {
  /** Version of the last event. */
  last: number;
  effects: number;
  /** Events that didn't follow the one before. */
  disorders: number;
}

export type Command =
  | { writes: boolean }
  /** It sends itself the signal in the middle of its work. */
  | { signal: "SIGKILL" | "SIGSTOP"; at: "before-send" | "after-send" | "handler" };

export type Report = "ready" | "failing" | { waited: number };

const { ROLE, COUNTER = "", COPY = "", SCHEMAS = "", KEYS = "[]", SEED = "1" } = process.env;
const report = (message: Report): Promise<unknown> => new Promise((resolve) => process.send?.(message, resolve));
let fault: Extract<Command, { signal: string }> | undefined;
let writes = false;
process.on("message", (command: Command) => ("writes" in command ? (writes = command.writes) : (fault = command)));
process.channel?.unref();

async function failAt(place: string): Promise<void> {
  if (fault?.at !== place) return;
  const { signal } = fault;
  fault = undefined;
  await report("failing");
  process.kill(process.pid, signal);
}

const { send } = EventPublisher.prototype;
EventPublisher.prototype.send = async function (...values) {
  const sent = failAt("before-send").then(() => send.apply(this, values));
  await sent.then(() => failAt("after-send"));
};

let seed = Number(SEED);
const random = (count: number): number => (seed = (seed * 48_271) % 2_147_483_647) % count;

async function copy({ data, timestamp }: { data: object; timestamp: string }): Promise<void> {
  const { id, version } = data as EntityRecord;
  const next = ({ last, effects, disorders }: Copy): Copy => ({
    last: version,
    effects: effects + 1,
    disorders: disorders + Number(version !== last + 1),
  });
  if ((await service.entities.get(COPY, id)) !== undefined) await service.entities.update(COPY, id, next);
  else await service.entities.create(COPY, next({ last: 0, effects: 0, disorders: 0 }), id);
  await failAt("handler");
  void report({ waited: Date.now() - Date.parse(timestamp) });
}

const service = createService({ schemas: SCHEMAS, handlers: { [`${COUNTER}.*`]: copy } });

async function count(): Promise<void> {
  const keys = JSON.parse(KEYS) as [tenant: string, id: string][];
  // With the other replicas, as much as 0.2.0 can take on two cores.
  for (; ; await sleep(random(1_000), undefined, { ref: false })) {
    const [tenant, id = ""] = keys[random(keys.length)] ?? [];
    const change = () => service.entities.update(COUNTER, id, (data) => data);
    const write = () =>
      change().catch((error: unknown) => {
        if (error instanceof ServiceError && error.status === 404) return service.entities.create(COUNTER, {}, id);
        throw error;
      });
    // Sometimes several events of one key in one transaction. A write that fails has no event.
    const burst = async () => {
      for (let times = random(5) === 0 ? 3 : 1; times > 0; times -= 1) await write();
    };
    if (writes) await service.within({ tenant }, () => service.transaction(burst)).catch(() => undefined);
  }
}

process.on("SIGTERM", () => (writes = false));
void service.start().then(() => {
  if (ROLE === "writer") void count();
  return report("ready");
});
