import { transformSync } from "esbuild";
import * as omega from "../../../components";
import { manualSections } from "../../docs/component-examples";
import { findingsOf, resourcesOf } from "./planned";

const sections = manualSections();
const config = { dnsToken: "made-up", backupKeyId: "id", backupKey: "made-up" };

function run(titles: string[]): void {
  const source = ["Mesh and services", ...titles].map((title) => sections.get(title)).join("\n");
  const { code } = transformSync(source, { loader: "ts", format: "cjs" });
  const load = (module: string): unknown => (module === "omega-platform" ? omega : jest.requireActual(module));
  // oxlint-disable-next-line typescript/no-implied-eval
  new Function("require", "module", code)(load, {});
}

test.each([
  [[], "AuthorizationPolicy"],
  [["Sharded database"], "VitessCluster"],
  [["Kafka"], "KafkaUser"],
  [["Four-tier cache"], "Dragonfly"],
  [["Gateway"], "HTTPRoute"],
  [["Gateway", "Edge"], "WorkerVersion"],
])("the manual's mesh with %j has a %s, and no finding in production", async (titles, kind) => {
  const resources = await resourcesOf(() => run(titles), config);
  expect(resources.map(({ type }) => type.split(":").at(-1))).toContain(kind);
  expect(findingsOf(resources)).toEqual([]);
});
