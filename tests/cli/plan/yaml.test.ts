import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { projectRoot } from "../../../cli/shared/paths";
import { checkStackFiles, mostWorkloads } from "../../../cli/plan/stack-checks";
import { stackIn, stackNames } from "../../../cli/plan/stack-file";
import { mostYamlBytes, parseYaml } from "../../../stack-file/yaml";
import { yamlText } from "../../../stack-file/yaml-text";
import { changed, unchanged } from "./scalars";

function read(text: string) {
  const { value, warnings } = parseYaml("Pulumi.dev.yaml", text);
  return { value, warnings };
}

const folder = mkdtempSync(join(tmpdir(), "omega-yaml-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function checked(text: string | Buffer) {
  writeFileSync(join(folder, "Pulumi.dev.yaml"), text);
  return checkStackFiles(folder, "dev");
}

test.each(changed)("%s arrives as %s, with a warning that shows the quoted form", (typed, arrives) => {
  expect(read(`a:\n  - b: ${typed}`)).toEqual({
    value: { a: [{ b: arrives }] },
    warnings: [
      expect.stringContaining(`a[0].b: ${typed} arrives as ${String(arrives)}: write "${typed}" for the text`),
    ],
  });
  expect(read(`["${typed}", !!str "${typed}"]`)).toEqual({ value: [typed, typed], warnings: [] });
});

test.each(unchanged)("%s arrives as typed", (typed) => {
  const { value, warnings } = read(`a: ${typed}`);
  expect([String((value as { a: unknown }).a), warnings]).toEqual([typed, []]);
});

test("a written text is read as the same text", () => {
  const numeric = fc.string({ unit: fc.constantFrom(..."0179_.-+:eExob T") });
  const samples = fc.constantFrom(...unchanged, ...changed.map(([typed]) => typed));
  fc.assert(
    fc.property(fc.array(fc.oneof(numeric, samples, fc.string()), { maxLength: 20 }), (texts) => {
      expect(read(yamlText({ texts }))).toEqual({ value: { texts }, warnings: [] });
    }),
  );
  expect(yamlText(["on", "No", "y"])).toBe('- "on"\n- "No"\n- "y"\n');
});

test("a key of a map wins over merged ones, and the first merged map over later ones", () => {
  const { value } = read("[&a {x: 1, y: 1}, &b {x: 2, y: 2, z: 2}, {y: 3, <<: [*a, *b]}]");
  expect((value as unknown[])[2]).toEqual({ x: 1, y: 3, z: 2 });
});

test("an anchor may be used a thousand times, also in an inherited file", () => {
  const uses = Array.from({ length: 1000 }, (_, index) => `    - { <<: *base, name: s${index} }\n`).join("");
  const text = `config:\n  omega:services:\n    - { configuration: &env { A: b } }\n    - &base { configuration: *env }\n${uses}`;
  expect(checked(text).stack.workloads.at(-1)?.settings).toEqual({ name: "s999", configuration: { A: "b" } });
  expect(stackIn(folder, "dev").sections.services).toHaveLength(1002);
});

const multiplying = [
  "a0: &a0 [x]",
  ...[1, 2, 3, 4, 5, 6, 7, 8, 9].map((n) => `a${n}: &a${n} [${`*a${n - 1},`.repeat(9)}]`),
];

test.each([
  ["pod: &p { spec: { x: *p } }", "pod.spec.x: the alias *p stands inside its own anchor"],
  ["a: *b", "a: the alias *b has no anchor before it"],
  [
    "a: { <<: 1 }\nb: .inf",
    'a: << must merge a map, or a list of maps\n  b: .inf is a number that JSON doesn\'t have: write ".inf"',
  ],
  ["a: 1\na: 2", "is no valid YAML: Map keys must be unique at line 2"],
  [multiplying.join("\n"), "aliases multiply too often"],
])("%j is refused", (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test("pulumi up names an inherited file with an alias inside its anchor", () => {
  writeFileSync(join(folder, "Pulumi.cycle.yaml"), "config: &c { omega:a: *c }");
  expect(() => stackIn(folder, "cycle")).toThrow("stands inside its own anchor");
});

test("past a limit the refusal states it", () => {
  expect(() => checked("#".repeat(mostYamlBytes + 1))).toThrow("Pulumi.dev.yaml has 4.0 MiB, and the limit is 4 MiB");
  expect(() => read(`- &a ${"x".repeat(100_000)}\n${"- *a\n".repeat(50)}`)).toThrow("too large with its aliases");
  const services = (count: number) => `config:\n  omega:services: [${"{},".repeat(count)}]`;
  expect(checked(services(mostWorkloads)).stack.workloads).toHaveLength(mostWorkloads);
  expect(() => checked(services(mostWorkloads + 1))).toThrow("has 2001 services and jobs, and the limit is 2000");
});

test("warnings name the file, also the inherited one and one in UTF-16", () => {
  writeFileSync(join(folder, "Pulumi.base.yaml"), "config:\n  omega:services: [{ args: [0644] }]");
  const text = "\uFEFFconfig:\r\n  omega:inherits: base\r\n  omega:cluster: { kubernetesVersion: 1.30 }";
  const { warnings, stack } = checked(Buffer.from(text, "utf16le"));
  expect(warnings).toEqual([
    'Pulumi.dev.yaml has values that YAML changes:\n  cluster.kubernetesVersion: 1.30 arrives as 1.3: write "1.30" for the text, or 1.3 for the number',
    'Pulumi.base.yaml has values that YAML changes:\n  services[0].args[0]: 0644 arrives as 420: write "0644" for the text, or 420 for the number',
  ]);
  expect(stack.originOf("services[0]").file).toMatch(/Pulumi\.base\.yaml$/);
});

test.each([".", "examples/applications", "examples/teams", "templates/region", "templates/service", "templates/team"])(
  "the stack files in %s get no warning",
  (name) => {
    const directory = join(projectRoot, name);
    expect(stackNames(directory).flatMap((stack) => checkStackFiles(directory, stack).warnings)).toEqual([]);
  },
);

test.each([
  "config:\n\u00A0\u00A0omega:namespace: a\n",
  "config:\n  omega:namespace:\u00A0a\n  omega:scope: services\n",
])("a no-break space is named: %j", (text) =>
  expect(() => checked(text)).toThrow("Pulumi.dev.yaml:2 has a no-break space"),
);
