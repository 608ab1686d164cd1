import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../cli/shared/paths";
import { dataTypesIn, differencesOf } from "../../scripts/upgrades/plan-differences";
import { type Found, unexplained } from "../../scripts/upgrades/reasons";
import {
  furtherProjects,
  type Plans,
  plansOf,
  readReleasedPlans,
  storedOf,
} from "../../scripts/upgrades/released-plans";
import { releases } from "../../scripts/upgrades/releases";
import { isBefore020 } from "../../stacks/configuration/last-release";

jest.setTimeout(1_200_000);

const released = releases.flatMap((release) => readReleasedPlans(release).map((project) => ({ release, ...project })));

/** Today's plans of the same projects, in the same order. */
let today: Plans[] = [];

beforeAll(() => {
  today = plansOf(
    packageRoot,
    released.map(({ folder, files }) => ({ folder, files })),
  );
});

const stacks = () =>
  released.flatMap(({ release, folder, plans }, index) =>
    Object.entries(plans).map(([name, before]) => {
      const now = today[index]?.[name] ?? { refusal: "It wasn't planned." };
      return { release, stack: `${folder}/${name}`, before, now };
    }),
  );

test.each(releases)("%s has planned the present projects of tests/upgrades, by `npm run released-plans`", (release) => {
  expect(released.filter((each) => each.release === release)).toEqual(
    expect.arrayContaining(furtherProjects(release).map((project) => expect.objectContaining(project))),
  );
});

test("each difference from a release's plan has its reason in tests/upgrades/differences.txt, and none loses data", () => {
  const dataTypes = dataTypesIn(stacks().flatMap(({ before, now }) => [before, now]));
  expect([...dataTypes]).toEqual(expect.arrayContaining(["aws:rds/cluster:Cluster", "kubernetes:core/v1:Namespace"]));
  const differences = stacks().flatMap(({ release, stack, before, now }): Found[] =>
    differencesOf(before, now, dataTypes).map((difference) => ({ release, stack, ...difference })),
  );
  expect(unexplained(differences, readFileSync(join(packageRoot, "tests/upgrades/differences.txt"), "utf8"))).toEqual(
    [],
  );
});

test("the resources of each platform's stack tell whether a release before 0.2.0 made them", () => {
  const ofPlatform = stacks().filter(
    ({ before }) => "outputs" in before && ["outputsVersion", "edgeVersion"].some((key) => key in before.outputs),
  );
  expect(ofPlatform.map(({ stack }) => stack)).toEqual(
    expect.arrayContaining([
      "samples/prod",
      "samples/prod-us-east",
      "samples/dev",
      "samples/hello",
      "templates/team/dev",
    ]),
  );
  const wrong = ofPlatform.filter(({ release, before, now }) => {
    const isOld = releases.indexOf(release) < releases.indexOf("d5e7cdf");
    return isBefore020(storedOf(before), true) !== isOld || isBefore020(storedOf(now), true);
  });
  expect(wrong.map(({ release, stack }) => `${release} ${stack}`)).toEqual([]);
});
