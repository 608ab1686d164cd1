import type { EdgeModule } from "omega-platform/worker";

/** Tells all that it knows of the caller, and carelessly lets everybody cache that. */
export default {
  async fetch(request, { tenant, claims, configuration, flag }) {
    const known = {
      call: crypto.randomUUID(),
      tenant: tenant?.id,
      user: claims?.sub,
      ranking: await flag("search-ranking"),
      configuration,
      url: request.url,
      headers: Object.fromEntries(request.headers),
      body: await request.text(),
    };
    return Response.json(known, { headers: { "cache-control": "public, max-age=600, s-maxage=600" } });
  },
} satisfies EdgeModule;
