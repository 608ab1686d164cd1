import { randomUUID } from "node:crypto";
import type { Kafka } from "kafkajs";

/** An event as it passes. */
export interface PassingEvent {
  topic: string;
  /** Epoch milliseconds. */
  at: number;
  type: string;
  source: string;
  correlationId: string;
  /** Id of what it is about. */
  key: string;
  traceparent: string | undefined;
  /** Why it failed; of those in retry and dead-letter topics. */
  error: string | undefined;
}

const mostKept = 500;

/** Each fetch names all partitions, which is costly for client and broker. So a broker answers twice a second, not after each event. */
const batching = { minBytes: 1024 * 1024, maxWaitTimeInMs: 500 };

/** Reads all of the stack's topics, as an administrator: no service's group is touched. */
export class EventLog {
  readonly events: PassingEvent[] = [];

  async start(administrator: Kafka, topics: string[]): Promise<void> {
    const consumer = administrator.consumer({ groupId: `event-log-${randomUUID()}`, ...batching });
    await consumer.connect();
    await consumer.subscribe({ topics, fromBeginning: true });
    await consumer.run({
      eachMessage: async ({ topic, message: { key, value, timestamp, headers = {} } }) => {
        const error = headers["omega-error"]?.toString();
        const event = { topic, at: Number(timestamp), key: String(key), error, ...envelope(value) };
        this.events.push(event);
        if (this.events.length > mostKept) this.events.shift();
      },
    });
  }
}

/** What isn't an event is shown too: it is on its way to a dead-letter topic. */
function envelope(value: Buffer | null): Pick<PassingEvent, "type" | "source" | "correlationId" | "traceparent"> {
  try {
    const { type, source, correlationId, metadata } = JSON.parse(String(value)) as Record<string, unknown>;
    const { traceparent } = (metadata ?? {}) as Record<string, string>;
    return { type: String(type), source: String(source), correlationId: String(correlationId), traceparent };
  } catch {
    return { type: "not an event", source: "", correlationId: "", traceparent: undefined };
  }
}
