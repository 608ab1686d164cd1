/** Most bytes by which one reader may be ahead of the other. Smaller answers are cached however slow their visitor is. */
const mostBytesAhead = 2 ** 20;

type Bytes = ReadableStream<Uint8Array>;

/**
 * Like `tee`, but the slower reader sets the pace. `tee` follows the faster one, so a cache that reads at once would pile up the
 * whole answer in memory for a slow visitor.
 *
 * @param firstLeaves ends the first stream. The runtime doesn't cancel the body of a visitor who has left
 * @returns both streams, and a function that ends the second one, for a reader that has stopped without cancelling
 */
export function teeInStep(source: Bytes, firstLeaves: AbortSignal): [Bytes, Bytes, dropSecond: () => void] {
  const reader = source.getReader();
  const open = new Map<string, ReadableStreamDefaultController<Uint8Array>>();
  let isFeeding = false;

  const end = (how: (controller: ReadableStreamDefaultController<Uint8Array>) => void): void => {
    open.forEach(how);
    open.clear();
  };
  const feed = async (): Promise<void> => {
    if (isFeeding) return;
    isFeeding = true;
    try {
      while (open.size > 0 && [...open.values()].every(({ desiredSize }) => (desiredSize ?? 0) > 0)) {
        const { done, value } = await reader.read();
        if (done) end((controller) => controller.close());
        else if (ArrayBuffer.isView(value)) open.forEach((controller) => controller.enqueue(value));
        else throw new TypeError("A body's stream must have bytes: encode texts with TextEncoder.");
      }
    } catch (error) {
      end((controller) => controller.error(error));
      reader.cancel(error).catch(() => undefined);
    } finally {
      isFeeding = false;
    }
  };
  const leave = (name: string): void => {
    if (!open.delete(name)) return;
    if (open.size > 0) void feed();
    else reader.cancel().catch(() => undefined);
  };
  const branch = (name: string): Bytes =>
    new ReadableStream<Uint8Array>(
      {
        start: (controller) => void open.set(name, controller),
        pull: () => void feed(),
        cancel: () => leave(name),
      },
      { highWaterMark: mostBytesAhead, size: ({ byteLength }) => byteLength },
    );
  const drop = (name: string): void => {
    open.get(name)?.error(new Error("Nobody reads it any more."));
    leave(name);
  };
  const [first, second] = [branch("first"), branch("second")];
  if (firstLeaves.aborted) drop("first");
  else firstLeaves.addEventListener("abort", () => drop("first"));
  return [first, second, () => drop("second")];
}
