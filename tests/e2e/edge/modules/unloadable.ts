import type { EdgeModule } from "omega-platform/worker";

const settings: unknown = JSON.parse("no JSON");

export default { fetch: () => Response.json(settings) } satisfies EdgeModule;
