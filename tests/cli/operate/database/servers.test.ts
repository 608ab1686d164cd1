import { databaseNamed, serversIn } from "../../../../cli/operate/database/servers";
import { DatabaseEngine, KeyspaceIsolation, RdsPostgres, ShardedDatabase } from "../../../../components";
import { planProgram } from "../../../../cli/plan/plan";
import type { StoredResource } from "../../../../cli/plan/stored-state";

async function stateOf(further: () => object): Promise<StoredResource[]> {
  const program = async () => {
    new ShardedDatabase("database", {
      ...{ engine: DatabaseEngine.Postgres, namespace: "data", clientsNamespace: "shop", region: "a", regions: ["a"] },
      keyspaces: [
        { name: "app", tables: [] },
        { name: "saas", tables: [], tenantIsolation: KeyspaceIsolation.SharedDatabase },
      ],
      clients: [],
      ...further(),
    });
  };
  const { resources } = await planProgram(program, "dev", { config: {}, secrets: [] }, false);
  // The engine would record the instance's host in both.
  const host = { address: "rds.example.com", writerHost: "rds.example.com" };
  return resources.map(({ urn, type, parent = "", props }) => {
    return { urn, type, parent, custom: true, inputs: props, outputs: { ...props, ...host } };
  });
}

const placement = {
  region: "us-east-1",
  cidrBlock: "10.0.0.0/16",
  vpcId: "vpc-1",
  subnetIds: ["subnet-1", "subnet-2"],
};

test.each([
  ["PostgreSQL", () => ({ issuer: { name: "internal", kind: "ClusterIssuer" } })],
  ["RDS", () => ({ rds: new RdsPostgres("rds", { identifier: "database", placement }).connection })],
])("the state of %s has the keyspaces and their owners, also without any service", async (engine, further) => {
  const servers = serversIn(await stateOf(further));
  expect(servers).toMatchObject([
    {
      store: { engine, name: "database" },
      job: { name: expect.stringMatching(/^database-setup-/), namespace: "data" },
      databases: [
        { name: "app", owner: "owner_app" },
        { name: "saas", owner: undefined },
      ],
    },
  ]);
  expect(() => databaseNamed(undefined, servers)).toThrow("which keyspace? app, saas");
  expect(() => databaseNamed("sass", servers)).toThrow("did you mean saas?");
});

test("another engine is refused, and so is a stack without a database", () => {
  const database = { urn: "database", type: "omega:index:ShardedDatabase", custom: false };
  const vitess = {
    urn: "vitess",
    parent: "database",
    type: "kubernetes:planetscale.com/v2:VitessCluster",
    custom: true,
  };
  expect(() => serversIn([database, vitess])).toThrow("are for engine: postgres");
  expect(() => serversIn([])).toThrow("has no database");
});
