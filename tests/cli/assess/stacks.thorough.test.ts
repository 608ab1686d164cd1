import { readdirSync, readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { type Assessment, assess } from "../../../cli/assess/assessment";
import { readStatement } from "../../../cli/assess/load";
import { publicPrices } from "../../../cli/assess/prices";
import { designOfPlan } from "../../../cli/assess/stack";
import { projectRoot } from "../../../cli/shared/paths";
import { planned } from "../../stacks/planned";

async function assessStack(stack: string, regions = 1): Promise<Assessment> {
  const design = designOfPlan(stack, await planned(stack));
  return assess({ design, statement: readStatement({}, stack), prices: publicPrices(), regions });
}

test.each(["dev", "saas-dev", "prod-us-east"])(
  "everything that %s bills has a price, and no service is a single point",
  async (stack) => {
    const assessment = await assessStack(stack);
    expect(assessment.unpriced).toEqual([]);
    expect(assessment.losses.filter(({ singlePoint, share }) => singlePoint !== undefined && share > 0)).toEqual([]);
    expect(JSON.stringify(await assessStack(stack))).toBe(JSON.stringify(assessment));
  },
);

test("what dev's services need, what sees their loss and what is tried on them is read from its resources", async () => {
  const { losses, nodes, firstLimits } = await assessStack("dev");
  const loss = (id: string) => losses.find((each) => each.id === id);
  expect(nodes.find(({ id }) => id === "service cart")?.needs).toEqual([
    "service catalog",
    "store cache",
    "store database",
    "store omega",
  ]);
  expect(loss("service catalog")).toMatchObject({ share: 0.75, isExperiment: true, isHeard: false });
  expect(loss("service catalog")?.alerts[0]).toBe("AvailabilityBudgetBurn");
  expect(loss("store payment-database")?.alerts[0]).toBe("DatabasePrimaryMissing");
  expect(loss("service cart")?.isExperiment).toBe(false);
  expect(firstLimits[3]).toBeDefined();
});

test("a region of four gets a quarter of the load", async () => {
  const [one, quarter] = [await assessStack("prod-us-east"), await assessStack("prod-us-east", 4)];
  const answers = ({ lines }: Assessment) =>
    lines.find(({ item }) => item === "answers to the internet")?.quantities[0] ?? 0;
  expect(answers(quarter)).toBeCloseTo(answers(one) / 4);
  expect(quarter.losses.find(({ kind }) => kind === "region")?.isOnlyOne).toBe(false);
  // The account's guards are no cost of the service that is named account too.
  expect(one.byService.map(({ name }) => name)).toEqual(expect.arrayContaining(["account", "account (AccountGuards)"]));
});

/** Paths from the project's root that the files of a folder import from it. */
function importsOf(folder: string): string[] {
  return readdirSync(join(projectRoot, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(".ts") && !entry.parentPath.includes("node_modules"))
    .flatMap(({ parentPath, name }) => {
      const text = readFileSync(join(parentPath, name), "utf8");
      const paths = [...text.matchAll(/(?:from|import|require)[ (]*"(\.[^"]*)"/g)].map(([, path = ""]) => path);
      return paths.map((path) => relative(projectRoot, resolve(parentPath, path)));
    });
}

test("the assessment reads resources as data, and nothing depends on it", () => {
  expect(
    importsOf("cli/assess").filter((path) =>
      /^(components(?!\/kubernetes)|stacks|policies(?!\/resources)|provider|runtime)\b/.test(path),
    ),
  ).toEqual([]);
  const others = ["components", "stacks", "policies", "cli/rehearsal", "runtime", "provider"];
  expect(others.flatMap(importsOf).filter((path) => path.startsWith("cli/assess"))).toEqual([]);
});
