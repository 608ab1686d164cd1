import { Memory } from "./memory";

/** How a fetch for the cache has ended. */
export enum Landing {
  /** The answer is in the cache, or the next one may be. */
  Answered = "answered",
  /** The service lets nobody else have this answer. */
  Uncacheable = "uncacheable",
  /** No region answered. */
  Failed = "failed",
}

interface Flight {
  landing: Promise<Landing>;
  /** Milliseconds since 1970. */
  until: number;
}

/** For so long nobody waits for an address whose last answer couldn't be cached. */
const uncacheableMilliseconds = 3_600_000;
const uncacheableKeyBytes = 2 ** 20;

/** An isolate's running fetches by cache key, for other readers to wait for. */
export class Flights {
  private readonly running = new Map<string, Flight>();
  private readonly uncacheable = new Memory<true>(uncacheableKeyBytes);

  has(key: string): boolean {
    return Date.now() < (this.running.get(key)?.until ?? 0);
  }

  /** @returns undefined if no fetch is worth waiting for. Its promise gives undefined if the fetch doesn't end in time */
  join(key: string): Promise<Landing | undefined> | undefined {
    const now = Date.now();
    const flight = this.running.get(key);
    if (flight === undefined || flight.until <= now || this.uncacheable.get(key, now) === true) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const late = new Promise<undefined>(
      (resolve) => (timer = setTimeout(() => resolve(undefined), flight.until - now)),
    );
    return Promise.race([flight.landing, late]).finally(() => clearTimeout(timer));
  }

  /**
   * Starts a fetch. Others wait until the returned function is called.
   *
   * @param milliseconds their longest wait, because the runtime may end a request silently
   */
  begin(key: string, milliseconds: number): (landing: Landing) => void {
    let end: (landing: Landing) => void;
    const flight = { landing: new Promise<Landing>((resolve) => (end = resolve)), until: Date.now() + milliseconds };
    this.running.set(key, flight);
    return (landing) => {
      if (this.running.get(key) === flight) this.running.delete(key);
      if (landing === Landing.Answered) this.uncacheable.delete(key);
      if (landing === Landing.Uncacheable) {
        this.uncacheable.set(key, true, Date.now() + uncacheableMilliseconds, key.length);
      }
      end(landing);
    };
  }
}
