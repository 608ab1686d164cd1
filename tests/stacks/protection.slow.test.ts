import { plannedFile } from "./planned";

const config = {
  "omega:scope": "single",
  "omega:environment": "staging",
  "omega:cluster": { source: "eks" },
  "omega:regions": [{ name: "eu", aws: "eu-west-1", cidrBlock: "10.0.0.0/16" }],
  "omega:foundation": { backups: {}, trail: { region: "eu" } },
  "omega:events": { engine: "msk", topics: [{ name: "orders", events: ["order.*"], kind: "event-store" }] },
  "omega:eventArchive": {},
  "omega:ecr": {},
  "omega:services": [{ name: "web", build: "./web", publishes: ["order.*"] }],
};

/** Resources whose deletion would take their content with it. */
async function emptied(change: object): Promise<string[]> {
  const { resources } = await plannedFile("staging", { config: { ...config, ...change }, secrets: [] });
  return resources
    .filter(({ props }) => [props.forceDestroy, props.forceDelete, props.deleteAutomatedBackups].includes(true))
    .map(({ type }) => type.replace(/.*:/, ""))
    .sort();
}

test.each([
  [{ engine: "postgres" }, "Instance"],
  [{ engine: "aurora", keyspaces: [{ name: "app" }], aurora: { primaryRegion: "eu" } }, "Cluster"],
])("with %j, only an explicit allowDataDeletion empties what is kept", async (database, type) => {
  expect(await emptied({ "omega:database": database })).toEqual([]);
  expect(await emptied({ "omega:database": database, "omega:allowDataDeletion": true })).toEqual([
    ...["Bucket", "Bucket", type, "Repository", "Vault"],
  ]);
});
