import { projectRoot } from "../../../cli/shared/paths";
import { readStackFile, type StackFile } from "../../../cli/plan/stack-file";
import { platformSchema } from "../../../stacks/schema";
import { formatPath, validate } from "../../../stacks/validation";
import { registryOnMsk, sampleSections } from "../sample";
import { fullStack } from "../full-stack";

type Sections = Record<string, unknown>;
type Path = (string | number)[];

function sectionsOf({ config }: StackFile): Sections {
  const entries = Object.entries(config);
  return Object.fromEntries(
    entries.flatMap(([key, value]) => (key.startsWith("omega:") ? [[key.slice(6), value]] : [])),
  );
}

const external = {
  ...{ product: "other", dialect: "postgresql", writerHost: "db.example.com", connectionBudget: 100 },
  ...{ username: "app", password: { name: "database", key: "password" } },
};
const samples: Sections[] = [
  sectionsOf(fullStack()),
  sectionsOf(readStackFile(projectRoot, "saas-dev")),
  { ...sampleSections("prod-us-east"), schemaRegistry: registryOnMsk },
  {
    scope: "services",
    services: [{ name: "app", image: "registry.example.com/app:1", database: { keyspace: "app" } }],
    database: { engine: "external", external, keyspaces: [{ name: "app" }] },
  },
];

function mapped(value: unknown, change: (leaf: unknown, path: string) => unknown, path: Path = []): unknown {
  if (Array.isArray(value)) return value.map((each, index) => mapped(each, change, [...path, index]));
  if (typeof value !== "object" || value === null) return change(value, formatPath(path));
  const entries = Object.entries(value).map(([key, each]) => [key, mapped(each, change, [...path, key])]);
  return Object.fromEntries(entries.filter(([, each]) => each !== undefined));
}

/** Keys that take one of some words, each once. */
function keysOfWords(sections: Sections): string[] {
  const spoilt = mapped(sections, (leaf) => (typeof leaf === "string" ? "wrong" : leaf));
  const issues = platformSchema.safeParse(spoilt).error?.issues ?? [];
  const paths = issues.filter(({ code }) => code === "invalid_value").map(({ path }) => formatPath(path));
  return [...new Map(paths.map((path) => [path.replace(/\d+/g, ""), path])).values()];
}

const errorsWith = (sections: Sections, key: string, word: string | undefined) =>
  validate(mapped(sections, (leaf, path) => (path === key ? word : leaf)) as Sections, []).errors;

test("a wrong word anywhere gets the list of right ones, and a missing one crashes no rule", () => {
  const cases = samples.flatMap((sections) => keysOfWords(sections).map((key) => ({ sections, key })));
  for (const { sections, key } of cases) {
    expect(errorsWith(sections, key, "wrong").filter(({ path }) => path === key)).toEqual([
      { path: key, reason: expect.stringMatching(/^must be one of /) },
    ]);
    expect(() => errorsWith(sections, key, undefined)).not.toThrow();
  }
  expect(cases.map(({ key }) => key)).toEqual(expect.arrayContaining(["database.engine", "database.external.product"]));
});

test("an unknown engine is the only error of its section", () => {
  expect(errorsWith(sectionsOf(fullStack()), "database.engine", "postgress").map(({ path }) => path)).toEqual([
    "database.engine",
  ]);
});
