/** Of the Workers runtime. A pipe through these runs no JavaScript for each chunk, which would use up the request's CPU time. */
declare const IdentityTransformStream: new () => TransformStream<Uint8Array, Uint8Array>;
declare const FixedLengthStream: new (bytes: number) => TransformStream<Uint8Array, Uint8Array>;

/** A pipe doesn't say which end has broken it. If that was the region, its answer or error comes within this time. */
const regionErrorMilliseconds = 250;

/** A visitor's body on its way to a region. */
export interface Upload {
  body: ReadableStream<Uint8Array>;
  /** True once all of it has passed, false if it broke off. */
  isComplete: Promise<boolean>;
}

export function watchUpload(source: ReadableStream<Uint8Array>, headers: Headers): Upload {
  const length = headers.get("content-length");
  const { readable, writable } =
    length === null ? new IdentityTransformStream() : new FixedLengthStream(Number(length));
  return { body: readable, isComplete: pipe(source, writable) };
}

async function pipe(source: ReadableStream<Uint8Array>, target: WritableStream<Uint8Array>): Promise<boolean> {
  try {
    await source.pipeTo(target, { preventAbort: true });
    return true;
  } catch (error) {
    await new Promise((resolve) => setTimeout(resolve, regionErrorMilliseconds));
    target.abort(error).catch(() => undefined);
    return false;
  }
}
