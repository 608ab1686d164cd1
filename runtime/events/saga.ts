import { z } from "zod";
import type { EventHandler } from "./delivery";
import type { EventEnvelope, NewEvent } from "./envelope";
import { metricText } from "./metrics";

const answer = z.object({
  type: z.string(),
  version: z.int().positive(),
  /** Copied properties: the name in its own data, by the name in the event that it answers. */
  fields: z.record(z.string(), z.string()),
  values: z.record(z.string(), z.string()),
});

const saga = z.object({
  name: z.string(),
  /** Property of all its events that keeps them in order. */
  key: z.string(),
  begins: z.array(z.string()).min(1),
  ends: z.array(z.string()).min(1),
  answers: z.record(z.string(), z.array(answer)),
});

/** A saga as its coordinator gets it from the platform: what to publish in answer to which event. */
export type Saga = z.infer<typeof saga>;
type Answer = z.infer<typeof answer>;

/**
 * Reads the sagas that a service coordinates. Empty if there are none.
 *
 * @throws with all errors
 *
 * @example
 * const sagas = sagaSettings(process.env);
 */
export function sagaSettings({ OMEGA_SAGAS }: NodeJS.ProcessEnv): Saga[] {
  if (OMEGA_SAGAS === undefined) return [];
  const parsed = z.array(saga).safeParse(parsedJson(OMEGA_SAGAS));
  if (parsed.success) return parsed.data;
  throw new Error(`OMEGA_SAGAS has no valid sagas:\n${z.prettifyError(parsed.error)}`);
}

function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Which sagas have begun and not ended. Replicas share it, so it belongs into the service's own database. A second call for the
 * same event must change nothing.
 */
export interface OpenSagas {
  begin(saga: string, correlationId: string, at: Date): Promise<void>;
  end(saga: string, correlationId: string): Promise<void>;
  /** Time at which the oldest open saga began. Undefined if none is open. */
  oldest(saga: string): Promise<Date | undefined>;
}

export interface SagaOptions {
  sagas: readonly Saga[];
  /** Of an `EventPublisher`. */
  publish: (event: NewEvent) => Promise<EventEnvelope>;
  open: OpenSagas;
}

/**
 * The handlers of a coordinator, by event type: each publishes what its saga answers, in order, with the event's correlation
 * and the event as the cause. An event that comes twice is answered twice, so services must recognise by the key
 * what is done already.
 *
 * @example
 * const sagas = sagaSettings(process.env);
 * const table = new SagaTable({ pool });
 * const inbox = new EventInbox({ service: "order", database: { pool } });
 * const answer = inbox.once(async (event, connection) => {
 *   const publish = (next: NewEvent) => outbox.add(connection, next);
 *   await sagaHandlers({ sagas, publish, open: table.within(connection, event) })[event.type]?.(event);
 * });
 */
export function sagaHandlers({ sagas, publish, open }: SagaOptions): Record<string, EventHandler> {
  const types = new Set(sagas.flatMap(({ answers }) => Object.keys(answers)));
  const handle = async (event: EventEnvelope) => {
    for (const { name, key, begins, ends, answers } of sagas) {
      const published = answers[event.type];
      if (published === undefined) continue;
      if (begins.includes(event.type)) await open.begin(name, event.correlationId, new Date(event.timestamp));
      for (const next of published) await publish(answerTo(event, next, key));
      if (ends.includes(event.type)) await open.end(name, event.correlationId);
    }
  };
  return Object.fromEntries([...types].map((type) => [type, handle]));
}

function answerTo(cause: EventEnvelope, { type, version, fields, values }: Answer, key: string): NewEvent {
  const given = new Map<string, unknown>(Object.entries(cause.data));
  const taken = Object.entries(fields)
    .filter(([, source]) => given.has(source))
    .map(([name, source]) => [name, given.get(source)] as const);
  const data = { ...Object.fromEntries(taken), ...values };
  const aggregateId = new Map<string, unknown>(Object.entries(data)).get(key);
  if (typeof aggregateId !== "string") {
    throw new Error(`${cause.type} has no "${fields[key]}", without which ${type} can't be kept in order.`);
  }
  return { type, version, aggregateId, data, metadata: cause.metadata, cause };
}

/**
 * Seconds since the oldest open saga of each kind began, in Prometheus' format.
 *
 * @example
 * const text = await sagaMetrics(sagaSettings(process.env), new SagaTable({ pool }), new Date());
 */
export async function sagaMetrics(
  sagas: readonly Pick<Saga, "name">[],
  open: Pick<OpenSagas, "oldest">,
  now: Date,
): Promise<string> {
  const samples = await Promise.all(
    sagas.map(async ({ name }) => {
      const began = await open.oldest(name);
      const seconds = began === undefined ? 0 : Math.max(0, (now.getTime() - began.getTime()) / 1000);
      return [`saga="${name}"`, seconds] as const;
    }),
  );
  return metricText(
    "omega_saga_oldest_open_seconds",
    "Seconds since the oldest saga began that has not ended.",
    samples,
  );
}
