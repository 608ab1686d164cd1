import { type DatabaseKeyspace, TenantIsolation } from "../../../components";
import { frontEnds, sketchVerdict } from "./next-update";

const app = { name: "app" };
const orders = { name: "orders" };
const shared = { ...app, tenantIsolation: TenantIsolation.SharedDatabase };

describe.each(frontEnds)("the warning about VSTREAM in a %s", (frontEnd) => {
  async function planWarnings(
    keyspaces: DatabaseKeyspace[],
    engine: "vitess" | "postgres" = "vitess",
  ): Promise<string> {
    const services = [{ name: "web", keyspace: "app" }];
    const { refusal, warnings } = await sketchVerdict(frontEnd, {
      namespace: "shop",
      database: { engine, keyspaces, tenants: ["acme", "globex"] },
      services,
    });
    expect(refusal).toBe("");
    return warnings;
  }

  test.each<[string, DatabaseKeyspace[], RegExp]>([
    ["two keyspaces", [app, orders], /keyspaces: .* all its keyspaces \(app, orders\), because/],
    ["an application with a neighbour", [{ ...app, ownMigrations: true }, orders], /all its keyspaces \(app, orders\)/],
    ["shared tables", [shared], /keyspaces\[0\]\.tenantIsolation: .* rows of all tenants, because/],
    [
      "a database for each tenant",
      [{ ...app, tenantIsolation: TenantIsolation.DatabasePerTenant }],
      /rows of all tenants/,
    ],
    ["tenants and a neighbour", [shared, orders], /\(app, orders\) and of all tenants/],
  ])("names what is exposed with %s", async (_, keyspaces, warning) => {
    expect(await planWarnings(keyspaces)).toMatch(warning);
  });

  test("is absent for one keyspace without tenants, also if it has shards", async () => {
    expect(await planWarnings([{ ...app, ownMigrations: true, shards: 2 }])).not.toContain("VSTREAM");
  });

  test("is absent on PostgreSQL", async () => {
    expect(await planWarnings([shared, orders], "postgres")).not.toContain("VSTREAM");
  });
});
