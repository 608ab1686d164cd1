import fc from "fast-check";
import { configurationLines, stackIn } from "../../../cli/plan/stack-file";
import { mergePatch, resolveChain } from "../../../stack-file/overrides";
import { project } from "../project";

const web = { name: "web", image: "web:1.0.0", configuration: { A: "1", B: "2", C: "3" } };
const patch = (configuration: object) => ({ servicePatches: { web: { configuration } } });
const layers = (...all: Record<string, unknown>[]) => all.map((sections, index) => ({ stack: `s${index}`, sections }));

test("a chain gives each section from the nearest file, and the patches of all", async () => {
  const { folder, plan } = project({
    base: { namespace: "notes", services: [web] },
    staging: { inherits: "base", ...patch({ A: "staging", B: "staging" }) },
    demo: { inherits: "staging", ...patch({ B: "demo", C: null }) },
  });
  const { objects, outputs, warnings } = await plan("demo");
  expect(objects("ConfigMap")).toEqual([expect.objectContaining({ data: { A: "staging", B: "demo" } })]);
  // As in releases that followed one step only.
  expect(outputs.namespace).toBe("demo");
  expect(warnings).not.toContain("namespace");
  expect(stackIn(folder, "demo").sections).toEqual({
    inherits: "staging",
    services: [{ ...web, configuration: { A: "staging", B: "demo" } }],
  });
  const { own, inherited } = configurationLines(stackIn(folder, "staging"));
  expect(configurationLines(stackIn(folder, "demo")).inherited).toBe(own + inherited);
  expect((await plan("staging")).warnings).toContain("namespace: notes is also that of the stack base");
});

test.each([
  [{ a: { inherits: "a" } }, "is a cycle, a → a:"],
  [{ a: { inherits: "b" }, b: { inherits: "a" } }, "is a cycle, a → b → a:"],
  [{ a: { inherits: "b" }, b: { inherits: "c" }, c: { inherits: "b" } }, "is a cycle, a → b → c → b:"],
  [{ a: { inherits: "b" }, b: { inherits: "c" } }, "Pulumi.c.yaml does not exist (Pulumi.b.yaml:2)"],
])("%j is refused", async (stacks, reason) => {
  await expect(project(stacks).plan("a")).rejects.toThrow(`inherits: ${reason}`);
});

test("an error names the file and the path that have the value", async () => {
  const { plan } = project({
    base: { services: [{ ...web, size: "huge" }] },
    staging: { inherits: "base", ...patch({ D: [] }) },
    demo: { inherits: "staging", ...patch({ E: [] }) },
  });
  const message = String(await plan("demo").catch(String));
  expect(message).toMatch(/services\[0\]\.size: .* \(Pulumi\.base\.yaml:9\)/);
  expect(message).toMatch(/servicePatches\.web\.configuration\.D: .* \(Pulumi\.staging\.yaml:6\)/);
  expect(message).toMatch(/servicePatches\.web\.configuration\.E: .* \(Pulumi\.demo\.yaml:6\)/);
});

test("images merge by name, and those of replaced services are no error", async () => {
  const [api, db] = [
    { name: "api", image: "example.com/api" },
    { name: "db", image: "example.com/db" },
  ];
  const { plan } = project({
    base: { services: [api, db], images: { [api.image]: "1", [db.image]: "2" } },
    next: { inherits: "base", images: { [api.image]: "3" } },
    alone: { inherits: "next", services: [db] },
  });
  const imagesOf = async (stack: string) =>
    JSON.stringify((await plan(stack)).objects("Deployment")).match(/example\.com[^"]*/g);
  expect(new Set(await imagesOf("next"))).toEqual(new Set(["example.com/api:3", "example.com/db:2"]));
  expect(await imagesOf("alone")).toEqual(["example.com/db:2"]);
});

test("an inherited file means what it means to Pulumi", () => {
  const text = "\uFEFFconfig:\r\n  omega:environment: 12\r\n  omega:a: { mode: 0027, n: 1_000, day: 2024-01-15 }\r\n";
  const { folder } = project({ base: `${text}  omega:b: '[1]'\r\n`, heir: { inherits: "base" } });
  const a = { mode: 23, n: 1000, day: "2024-01-15 00:00:00 +0000 UTC" };
  expect(stackIn(folder, "heir").sections).toEqual({ inherits: "base", environment: "12", a, b: [1] });
});

test("an override replaces a whole setting, and those of the parent", () => {
  const { sections } = resolveChain(
    layers(
      { serviceOverrides: { web: { configuration: { D: "4" } } } },
      { serviceOverrides: { web: { size: "large" } }, services: [web] },
    ),
  );
  expect(sections.services).toEqual([{ ...web, configuration: { D: "4" } }]);
});

test("patches reach jobs, and no list of a nearer file", () => {
  const jobs = [{ name: "migrate", like: "web" }];
  const parent = { services: [web], jobs, servicePatches: { web: { size: "large" }, migrate: { retries: 1 } } };
  const { sections, errors } = resolveChain(layers({ services: [web] }, parent));
  expect(errors).toEqual([]);
  expect(sections).toEqual({ services: [web], jobs: [{ ...jobs[0], retries: 1 }] });
  const removal = { servicePatches: { migrate: { configuration: { A: null } } } };
  expect(resolveChain(layers(removal, parent)).errors).toEqual([
    {
      path: "servicePatches.migrate.configuration.A",
      reason: expect.stringContaining("which is like web"),
      distance: 0,
    },
  ]);
});

test("a patch changes only what it names, and nothing the second time", () => {
  const map = fc.dictionary(fc.constantFrom("a", "b", "c"), fc.jsonValue({ maxDepth: 2 }), { noNullPrototype: true });
  fc.assert(
    fc.property(map, map, (target, change) => {
      const once = mergePatch(target, change) as Record<string, unknown>;
      for (const key of Object.keys(target)) if (!(key in change)) expect(once[key]).toBe(target[key]);
      expect(mergePatch(once, change)).toEqual(once);
    }),
    { seed: 39 },
  );
});
