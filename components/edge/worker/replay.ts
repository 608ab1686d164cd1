import { consistencyHeader } from "../../gateway/headers";
import type { Bindings, EdgeSettings, Invocation, LiveSettings } from "./bindings";
import { Breaker } from "./breaker";
import { LiveSettingsReader } from "./live-settings";
import { askRegions, timeoutsOf } from "./origin";
import { Purges } from "./purges";
import { writeTargets } from "./regions";
import { routeFor, routeKey } from "./requests";
import { type DeadLetter, decodeBase64, Outcome, outcomeOf, type QueuedWrite, retryDelaySeconds } from "./retries";
import { Tenants } from "./tenants";
import { Tokens } from "./tokens";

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
 * Sends queued writes again. The queue keeps no order. A write that a region refuses becomes a dead letter at once: an hour later
 * it might succeed with data that its sender never saw. After too many failures the queue itself moves a write there.
 */
export async function replay(
  { messages }: RetryBatch,
  settings: EdgeSettings,
  { TENANTS, DEAD_LETTERS }: Bindings,
  invocation: Invocation,
): Promise<void> {
  const { hosts, authentication } = settings;
  const live = await new LiveSettingsReader(settings, TENANTS).read(invocation);
  const tenants = new Tenants(hosts, authentication && new Tokens(authentication, settings.readsTenantLists));
  const breaker = new Breaker(settings.breaker);
  for (const message of messages) {
    const { body: write, attempts } = message;
    // A suspension may end and the store may recover, so such a write is tried again too.
    const isAdmitted = await tenants.stillAdmits(write, TENANTS, invocation).catch(() => false);
    const status = isAdmitted ? await sendAgain(write, settings, live, breaker, invocation) : undefined;
    const outcome = outcomeOf(status);
    const { method, host } = write;
    console.log(
      JSON.stringify({ replayed: true, method, host, attempts, isAdmitted, status: status ?? null, outcome }),
    );
    if (outcome === Outcome.Refused) await DEAD_LETTERS.send({ ...write, refusedWith: status } satisfies DeadLetter);
    if (outcome === Outcome.Failed) message.retry({ delaySeconds: retryDelaySeconds(attempts + 1) });
    else message.ack();
  }
}

/** @returns the status, or undefined if no region answered */
async function sendAgain(
  write: QueuedWrite,
  settings: EdgeSettings,
  live: LiveSettings,
  breaker: Breaker,
  invocation: Invocation,
): Promise<number | undefined> {
  const { method, target, host } = write;
  const [path = ""] = target.split("?", 1);
  const route = routeFor(settings.routes, path, host);
  const headers = new Headers(write.headers);
  headers.set("x-forwarded-host", host);
  // Release 0.4 also queued one that the visitor had set.
  headers.delete(consistencyHeader);
  const body = decodeBase64(write.body);
  const sent = { method, target, headers, body, circuit: routeKey(route), isWrite: true, writer: live.writerRegion };
  const names = writeTargets(write.regions, route, live);
  const regions = names.flatMap((name) => settings.regions.filter((region) => region.name === name));
  const { answered } = await askRegions(sent, regions, timeoutsOf(settings, route), breaker, true);
  if (answered === undefined) return undefined;
  new Purges(settings.owners ?? []).afterWrite(answered.response, { host, path }, invocation);
  await answered.response.body?.cancel();
  return answered.response.status;
}
