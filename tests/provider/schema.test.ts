import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";

interface Schema {
  version: string;
  resources: Record<string, { isComponent: boolean; inputProperties: Record<string, object> }>;
  types: Record<string, { properties?: Record<string, { $ref?: string }> }>;
}
const committed = () => readFileSync(join(projectRoot, "provider/schema.json"), "utf8");

test("types are those of the components' own tokens, so that remote ones get the same URNs", () => {
  const { resources } = JSON.parse(committed()) as Schema;
  expect(Object.keys(resources)).toContain("omega:index:AgenticService");
  expect(Object.values(resources).every(({ isComponent }) => isComponent)).toBe(true);
});

test("the schema has each released component and type, because other languages' programs name them", () => {
  const { resources, types } = JSON.parse(committed()) as Schema;
  const released = readFileSync(join(__dirname, "released-types.txt"), "utf8").trim().split("\n");
  expect(released.filter((token) => !(token in resources || token in types))).toEqual([]);
});

test("the fields of a RegisteredService have their own types, and not Any", () => {
  const { types } = JSON.parse(committed()) as Schema;
  const fields = Object.entries(types["omega:index:RegisteredService"]?.properties ?? {});
  expect(fields.map(([name]) => name).sort()).toEqual([
    "bulkhead",
    "containerConcurrency",
    "contract",
    "dependencies",
    "name",
    "replicas",
  ]);
  expect(fields.filter(([, { $ref }]) => $ref === "pulumi.json#/Any")).toEqual([]);
});

test("package, library, policies and provider have one version", () => {
  const versionOf = (folder: string) =>
    (JSON.parse(readFileSync(join(projectRoot, folder, "package.json"), "utf8")) as Schema).version;
  const version = versionOf(".");
  const others = [...["policies", "provider", "runtime"].map(versionOf), (JSON.parse(committed()) as Schema).version];
  expect(others).toEqual(others.map(() => version));
  expect(readFileSync(join(projectRoot, "CHANGELOG.md"), "utf8")).toContain(`## [${version}]`);
});
