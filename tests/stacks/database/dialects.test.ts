import { stackIn } from "../../../cli/plan/stack-file";
import { projectRoot } from "../../../cli/shared/paths";
import { layerOf } from "../../../stack-file/inheritance";
import { dialectWarnings } from "../../../stacks/database/dialects";
import { validate } from "../../../stacks/validation";

const sectionsOf = (stack: string): Record<string, unknown> => stackIn(projectRoot, stack).sections;
const others = { dev: sectionsOf("dev"), "saas-dev": sectionsOf("saas-dev"), prod: sectionsOf("prod") };

function warningsOf(stack: keyof typeof others, files: Record<string, Record<string, unknown>> = others): string[] {
  const { sections, errors } = validate(others[stack], []);
  if (sections === undefined) throw new Error(JSON.stringify(errors));
  return dialectWarnings(sections, () =>
    Object.entries(files).map(([name, each]) => ({
      layers: [layerOf(name, `Pulumi.${name}.yaml`, each)],
      sections: each,
    })),
  );
}

test("images that run on MySQL here and on PostgreSQL in production are named", () => {
  const [warning, ...more] = warningsOf("dev");
  expect(more).toEqual([]);
  expect(warning).toBe(
    "database.engine: speaks mysql here and postgresql in Pulumi.prod.yaml, so shop/catalog and 6 more " +
      "images must support both (docs/components/databases.md, One dialect everywhere)",
  );
});

test("nothing is said of other images, of one dialect, and of files that can't be understood", () => {
  expect(warningsOf("saas-dev")).toEqual([]);
  const prod = { ...others.prod, database: { engine: "vitess" } };
  expect(warningsOf("dev", { prod })).toEqual([]);
  expect(warningsOf("dev", { prod: { ...others.prod, services: "none" }, empty: {} })).toEqual([]);
});
