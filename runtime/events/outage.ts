/**
 * Says that a handler has failed because something that it needs is down. The event's partition then waits, in order, and the event
 * is tried again without counting an attempt. The inbox throws it for its database.
 *
 * @example
 * const charge = async (event: { data: object }) => {
 *   const answer = await fetch("https://bank.example/charges", { method: "POST", body: JSON.stringify(event.data) });
 *   if (answer.status === 503) throw new OutageError("The bank is down.");
 * };
 */
export class OutageError extends Error {
  override readonly name: string = "OutageError";
}

/** The connection was lost or stalled while a handler used it. That is an outage, unless it happens to one event each time. */
export class InterruptionError extends OutageError {
  override readonly name = "InterruptionError";
}

/** The database didn't answer in time. After a COMMIT it isn't known whether that took effect. */
export class SilenceError extends OutageError {}
