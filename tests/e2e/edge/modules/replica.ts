import type { EdgeModule } from "omega-platform/worker";
import { Client } from "pg";

export default {
  async fetch(_, context) {
    const client = new Client(context.database.connectionString);
    await client.connect();
    const { rows } = await client.query<{ name: string }>("SELECT current_database() AS name");
    context.waitUntil(client.end());
    return new Response(rows[0]?.name);
  },
} satisfies EdgeModule;
