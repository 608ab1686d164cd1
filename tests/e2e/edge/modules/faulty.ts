import type { EdgeModule } from "omega-platform/worker";

const headers = { "cache-control": "public, max-age=600" };
let calls = 0;

/** Fails in the way that the path's last segment names. */
export default {
  async fetch(request, context) {
    const fault = new URL(request.url).pathname.split("/").at(-1);
    if (fault === "hangs") await new Promise(() => undefined);
    if (fault === "forgets") return undefined as unknown as Response;
    if (fault === "afterwards") {
      context.waitUntil(Promise.reject(new Error("too late")));
      return new Response("fine");
    }
    if (fault === "halfway") return new Response(breakingBody(), { headers });
    if (fault === "second-time" && calls++ === 0) {
      return new Response("first", { headers: { "cache-control": "public, max-age=1, stale-while-revalidate=0" } });
    }
    throw new Error("the password is hunter2");
  },
} satisfies EdgeModule;

function breakingBody(): ReadableStream<Uint8Array> {
  let chunks = 0;
  return new ReadableStream({
    async pull(controller) {
      await new Promise((resolve) => setTimeout(resolve, 5));
      if (chunks++ === 10) throw new Error("the database went away");
      controller.enqueue(new Uint8Array(50_000));
    },
  });
}
