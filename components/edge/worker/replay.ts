import type { EdgeSettings } from "./bindings";
import { Breaker } from "./breaker";
import { askRegions } from "./origin";
import { decodeBase64, isSettled, type QueuedWrite, retryDelaySeconds } from "./retries";

export interface RetryBatch {
  messages: readonly {
    body: QueuedWrite;
    /** Starts at 1. */
    attempts: number;
    ack(): void;
    retry(options: { delaySeconds: number }): void;
  }[];
}

/**
 * Sends queued writes again, in their order. A write that a region refuses is not repeated, because the result would be the same.
 * After too many failures the queue moves a write to the dead letters.
 */
export async function replay({ messages }: RetryBatch, settings: EdgeSettings): Promise<void> {
  const { regions, drained = [], timeouts, breaker } = settings;
  const circuits = new Breaker(breaker);
  for (const message of messages) {
    const { method, target, headers, body, host, regions: names } = message.body;
    const sent = { method, target, circuit: "", headers: new Headers(headers), body: decodeBase64(body) };
    sent.headers.set("x-forwarded-host", host);
    const order = names.flatMap((name) => regions.filter((region) => region.name === name && !drained.includes(name)));
    const { answered } = await askRegions(sent, order, timeouts, circuits, true);
    await answered?.response.body?.cancel();
    const status = answered?.response.status;
    console.log(JSON.stringify({ replayed: true, method, host, attempts: message.attempts, status: status ?? null }));
    if (status !== undefined && isSettled(status)) message.ack();
    else message.retry({ delaySeconds: retryDelaySeconds(message.attempts + 1) });
  }
}
