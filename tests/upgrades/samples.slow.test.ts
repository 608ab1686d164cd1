import { readStackFile } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { dataTypesIn, differencesOf } from "../../scripts/upgrades/plan-differences";
import { readReleasedPlans } from "../../scripts/upgrades/released-plans";
import { parseStackFile, sectionsIn } from "../../stack-file/project";
import { type Update, updateOf } from "../components/builder/next-update";

const released = readReleasedPlans("98244575").find(({ folder }) => folder === "samples")!;

/** The statements that create the tables, each after the name of its database. */
const tablesOf = ({ resources }: Update): string[] =>
  resources
    .filter(({ name }) => name.endsWith("migration-content"))
    .flatMap(({ name, props }) => {
      const statements = JSON.stringify(props.data).match(/CREATE TABLE [^";]+/g) ?? [];
      return statements.map((statement) => `${name}: ${statement}`);
    });

test("dev, deployed with the file of 0.5.0, keeps its stores and tables with today's", async () => {
  const former = parseStackFile("dev", released.files["Pulumi.dev.yaml"]!, projectRoot);
  const present = readStackFile(projectRoot, "dev");
  // Protection marks all that holds data.
  const before = await updateOf({ ...sectionsIn(former.config), allowDataDeletion: false });
  const after = await updateOf({ ...sectionsIn(present.config), allowDataDeletion: false }, before);

  const differences = differencesOf(before, after, dataTypesIn([before]));
  expect(differences.filter(({ losesData }) => losesData)).toEqual([]);
  expect(tablesOf(before)).not.toEqual([]);
  expect(tablesOf(after)).toEqual(expect.arrayContaining(tablesOf(before)));
});
