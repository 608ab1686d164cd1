/** Ends early, and without an error, when the signal aborts. */
export const pause = (milliseconds: number, signal?: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    if (signal?.aborted === true) return resolve();
    const end = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, milliseconds);
    signal?.addEventListener("abort", end);
  });

/** Milliseconds after so many failures in a row: from about 100 to about 1,000, with jitter. */
export const backoff = (failures: number): number => Math.min(1_000, 50 * 2 ** failures) * (0.75 + Math.random() / 2);

/** The work's result, or undefined if it takes longer. The work goes on. */
export async function orTimeout<Result>(milliseconds: number, work: Promise<Result>): Promise<Result | undefined> {
  const ended = new AbortController();
  try {
    return await Promise.race([work, pause(milliseconds, ended.signal).then(() => undefined)]);
  } finally {
    ended.abort();
  }
}
