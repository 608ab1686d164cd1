/** Loaded into each measured process. It counts what the clients send, and answers the benchmark's questions. */

import { createRequire } from "node:module";
import { Socket } from "node:net";
import type { Fetched } from "../../../runtime/events/answers";

/** Sums since the process began. `done` counts operations, and `cpu` microseconds. */
export type Counts = Record<string, number>;

type Method = (this: never, ...values: never[]) => unknown;

const counts: Counts = {};
const load = createRequire(__filename);

export const count = (name: string, more = 1): void => void (counts[name] = (counts[name] ?? 0) + more);
export const most = (name: string, value: number): void => void (counts[name] = Math.max(counts[name] ?? 0, value));

export function watch(target: object, name: string, seen: (result: unknown, first: unknown) => void): void {
  const methods = target as Record<string, Method>;
  const original = methods[name];
  methods[name] = function (...values) {
    const result = original?.apply(this, values);
    seen(result, values[0]);
    return result;
  };
}

watch(load("pg").Client.prototype, "query", (_, query) => {
  count("sqlTrips");
  count("sqlStatements", typeof query === "string" ? query.split("; ").length : 1);
});
watch(load("ioredis").Redis.prototype, "sendCommand", () => count("redisTrips"));
watch(load("kafkajs/src/network/connection").prototype, "send", () => count("kafkaTrips"));
watch(load("kafkajs/src/broker").prototype, "fetch", (answer) => {
  (answer as Promise<Partial<Fetched> & { responses?: { partitions: { messages: unknown[] }[] }[] }>)
    .then(({ partitions = [], responses = [] }) => {
      for (const { records } of partitions.flatMap(({ batches }) => batches)) count("unpacked", records.length);
      for (const { messages } of responses.flatMap((topic) => topic.partitions)) count("unpacked", messages.length);
    })
    .catch(() => undefined);
});

const delay = Number(process.env.DELAY_MILLISECONDS ?? 0);
if (delay > 0) {
  // All that a client sends arrives so much later. Like a network, it doesn't make the sender wait.
  const { write } = Socket.prototype;
  const held = new Map<Socket, Parameters<typeof write>[]>();
  Socket.prototype.write = function (this: Socket, ...values: Parameters<typeof write>) {
    if (this.remotePort === undefined) return write.apply(this, values);
    const all = held.get(this) ?? [];
    if (all.push(values) > 1) return true;
    held.set(this, all);
    queueMicrotask(() => held.delete(this));
    setTimeout(() => {
      this.cork();
      for (const each of all) if (this.writable) write.apply(this, each);
      this.uncork();
    }, delay);
    return true;
  } as typeof write;
}

/** @param go starts the work, when the benchmark says so */
export function ready(go: () => unknown = () => undefined): void {
  process.on("message", (message) => {
    if (message === "go") void go();
    const { user, system } = process.cpuUsage();
    process.send?.({ ...counts, cpu: user + system });
  });
  process.on("disconnect", () => process.exit());
  process.send?.({});
}
