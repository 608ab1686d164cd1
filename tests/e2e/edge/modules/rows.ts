import type { EdgeModule } from "omega-platform/worker";
import { Client } from "pg";

/** Streams a table by a cursor. The sequence `fetched` counts the rows that the database has handed out. */
export default {
  async fetch(request, context) {
    const client = new Client(context.database.connectionString);
    await client.connect();
    const rows = Number(new URL(request.url).searchParams.get("rows"));
    await client.query("BEGIN READ WRITE");
    const query = "SELECT id, name, nextval('fetched') AS position FROM products WHERE id <= $1";
    await client.query(`DECLARE found CURSOR FOR ${query}`, [rows]);
    const encoder = new TextEncoder();
    const body = new ReadableStream<Uint8Array>({
      async pull(controller) {
        const { rows: some } = await client.query("FETCH 500 FROM found");
        if (some.length > 0) return controller.enqueue(encoder.encode(some.map(lineOf).join("")));
        await client.end();
        controller.close();
      },
      cancel: () => client.end(),
    });
    const headers = { "content-type": "application/x-ndjson", "cache-control": "public, max-age=600" };
    return new Response(body, { headers });
  },
} satisfies EdgeModule;

const lineOf = (row: unknown): string => `${JSON.stringify(row)}\n`;
