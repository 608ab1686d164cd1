import fc from "fast-check";
import { projectFrom } from "../../cli/init/template";
import { stackIn } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { lineOf } from "../../stack-file/errors";
import { mergeChain } from "../../stack-file/inheritance";
import { permissions, withOwnPermissions } from "../../stack-file/permissions";
import { stackNames } from "../../stack-file/project";
import type { Settings } from "../../stack-file/values";
import { protectsData } from "../../stacks/protection";
import { project } from "../stacks/project";

const strict = "name: shop\nconfig:\n  omega:strictInheritance: { value: true }\n";
const prodOf = (stacks: Parameters<typeof project>[0]) => stackIn(project(stacks).folder, "prod");
const prod = { inherits: "dev" };

/** A parent's sections, the path that is reported, and what a strict heir has instead. */
const replaced: [Settings, string, Settings][] = [
  [{ allowDataDeletion: true }, "allowDataDeletion", { allowDataDeletion: false }],
  [{ scope: "single" }, "scope", { scope: "single", allowDataDeletion: false }],
  [{ allowDataRenames: true }, "allowDataRenames", { allowDataRenames: false }],
  [{ allowClusterChange: true }, "allowClusterChange", { allowClusterChange: false }],
  [{ revokeAfterRollout: false }, "revokeAfterRollout", { revokeAfterRollout: true }],
  [{ chaos: { targets: [] } }, "chaos", {}],
];
const refused: [Settings, string][] = [
  [{ tenants: [{ id: "a" }, { id: "b", offboarding: { deleteData: true } }] }, "tenants[1].offboarding"],
  [{ database: { external: { writerHost: "db.example.com" } } }, "database.external"],
  [{ schemaRegistry: { database: { host: "db.example.com" } } }, "schemaRegistry.database"],
  [{ eventArchive: { bucket: { name: "events" } } }, "eventArchive.bucket"],
  [{ edge: { database: { host: "db.example.com" } } }, "edge.database"],
  [{ edge: { isBypassed: true } }, "edge.isBypassed"],
  [{ edge: { drained: ["eu"] } }, "edge.drained"],
  [{ edge: { shedPercent: { free: 50 } } }, "edge.shedPercent"],
  [{ edge: { canary: { percent: 5 } } }, "edge.canary"],
];

test("each key of the list has a case here", () => {
  const paths = [...replaced, ...refused].map(([, path]) => path.replace(/\d/, ""));
  expect(paths).toEqual(permissions.map(({ key }) => key));
});

test.each([...replaced, ...refused].map(([dev, path]) => [dev, path] as const))(
  "a released project inherits %j, with a warning that has the parent's file and line",
  (dev, path) => {
    const { sections, warnings, errors } = prodOf({ dev, prod });
    expect([sections, errors]).toEqual([{ ...dev, ...prod }, []]);
    expect(warnings).toEqual([{ path, reason: expect.stringMatching(/stack dev, .* \(Pulumi.dev.yaml:\d\)$/) }]);
    expect(prodOf({ dev, prod: { ...prod, ...dev } }).warnings).toEqual([]);
  },
);

test.each(replaced)("a strict heir of %j doesn't get %s, but %j", (dev, _, instead) => {
  const { sections, warnings, errors } = prodOf({ "": strict, dev, prod });
  expect(sections).toStrictEqual({ ...instead, ...prod, strictInheritance: true });
  expect([...warnings, ...errors]).toEqual([]);
  expect(prodOf({ "": strict, dev, prod: { ...prod, ...dev } }).sections).toMatchObject(dev);
});

test.each(refused)("a strict heir of %j is refused at %s, until it has the section itself", (dev, path) => {
  const reason = expect.stringContaining(`Give this stack its own omega:${Object.keys(dev).join()} (Pulumi.dev.yaml:`);
  expect(prodOf({ "": strict, dev, prod }).errors).toEqual([{ path, reason }]);
  expect(prodOf({ "": strict, dev, prod: { ...prod, ...dev } }).errors).toEqual([]);
});

test.each([
  { allowDataDeletion: false, allowDataRenames: false, allowClusterChange: false, revokeAfterRollout: true },
  { scope: "single", allowDataDeletion: false },
  { chaos: { enabled: false }, edge: { isBypassed: false, drained: [], shedPercent: {} } },
])("the harmless values %j are inherited without a word", (dev) => {
  const { sections, warnings } = prodOf({ dev, prod });
  expect([sections, warnings]).toEqual([{ ...dev, ...prod }, []]);
});

test("a region gets the permissions of its shared stack, but none of another environment above that", () => {
  const stacks = {
    "": strict,
    shop: { scope: "single", environment: "shop", allowDataDeletion: true },
    prod: { inherits: "shop", scope: "global", environment: "prod", allowDataRenames: true, edge: { drained: ["eu"] } },
    eu: { inherits: "prod", scope: "region" },
  };
  const { sections, errors } = stackIn(project(stacks).folder, "eu");
  expect(sections).toMatchObject({ allowDataDeletion: false, allowDataRenames: true, edge: { drained: ["eu"] } });
  expect(errors).toEqual([]);
});

test("a preview may delete its own data, and is warned only of what reaches it", () => {
  const dev = { allowDataDeletion: true, allowClusterChange: true, chaos: {}, networkPolicy: { enabled: true } };
  const stacks = { dev, prod: { ...prod, preview: true } };
  expect(prodOf(stacks).warnings.map(({ path }) => path)).toEqual(["allowClusterChange"]);
  const { sections, errors } = prodOf({ "": strict, ...stacks });
  expect([sections, errors]).toMatchObject([{ allowDataDeletion: true, allowClusterChange: false }, []]);
});

test("in any chain, a strict stack's data is protected unless its own file lowers that", () => {
  const file = fc.record(
    { scope: fc.constantFrom("services", "single"), allowDataDeletion: fc.boolean() },
    { requiredKeys: [] },
  );
  fc.assert(
    fc.property(fc.array(file, { minLength: 1, maxLength: 4 }), (files) => {
      const layers = files.map((sections, index) => ({ stack: `stack-${index}`, sections }));
      const { sections } = withOwnPermissions({ ...mergeChain(files), strictInheritance: true }, layers);
      const isLowered = files[0]?.allowDataDeletion ?? files[0]?.scope === "single";
      return isLowered || protectsData(sections as Parameters<typeof protectsData>[0]);
    }),
  );
});

test.each(stackNames(projectRoot))("the sample %s inherits no permission", (name) => {
  expect(stackIn(projectRoot, name).warnings.map(lineOf)).toEqual([]);
});

test.each(["service", "region", "team"])("the template %s is strict", (template) => {
  const { files } = projectFrom(template, { name: "notes", platform: "file:platform.tgz", node: 24 });
  const stacks = { "": String(files.get("Pulumi.yaml")), dev: { allowDataDeletion: true }, prod };
  expect(prodOf(stacks).sections.allowDataDeletion).toBe(false);
});

test.each([
  ["prod", {}, "dev", ["environment"]],
  ["prod-eu", { strictInheritance: true }, "dev", ["environment"]],
  ["prod", { environment: "dev" }, "dev", []],
  ["prod-eu", {}, "production", []],
  ["staging", {}, "dev", []],
])("the stack %s with %j, whose parent's environment is %s, is warned of %j", (stack, own, environment, paths) => {
  const layers = [
    { stack, sections: own },
    { stack: "parent", sections: { environment } },
  ];
  const { sections, warnings } = withOwnPermissions(mergeChain([own, { environment }]), layers);
  expect(warnings.map(({ path }) => path)).toEqual(paths);
  expect(sections.environment).toBe(environment);
});
