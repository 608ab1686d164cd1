import { rmSync } from "node:fs";
import { packageRoot } from "../../../cli/shared/paths";
import { evaluate } from "../../../policies/rules";
import { ReleasedPack } from "../../../scripts/upgrades/released-pack";
import { plansOf, readReleasedPlans, unpackRelease } from "../../../scripts/upgrades/released-plans";
import { releases } from "../../../scripts/upgrades/releases";

jest.setTimeout(1_200_000);

/** The first release couldn't write a baseline. */
const chosen = process.env.RELEASE ? [process.env.RELEASE] : releases.slice(1);

/** Since 0.2.0 it inherits a job that older baselines lack. tests/upgrades/changed-values.slow.test.ts shows that its upgrade is refused. */
const withNewJob = "awkward/chain";

test.each(chosen)(
  "each stack of %s passes with the baseline that it got then under the strictest settings",
  (release) => {
    const projects = readReleasedPlans(release).map(({ folder, files }) => ({ folder, files }));
    const tree = unpackRelease(release);
    const pack = new ReleasedPack(tree);
    const released = plansOf(tree, projects, "whole");
    rmSync(tree, { recursive: true });
    const today = plansOf(packageRoot, projects, "whole");

    // tests/e2e/released-plans.test.ts has the stacks that are refused.
    const stacks = projects.flatMap(({ folder }, index) =>
      Object.entries(released[index] ?? {}).flatMap(([name, before]) => {
        const now = today[index]?.[name];
        if ("refusal" in before || now === undefined || "refusal" in now) return [];
        return { name: `${folder}/${name}`, baseline: pack.strictBaseline(before.resources), resources: now.resources };
      }),
    );
    const dev = stacks.find(({ name }) => name === "samples/dev");
    expect(dev?.baseline["pinned-images"]).toMatchObject({ requireDigest: true, exemptions: expect.any(Array) });

    const compared = stacks.filter(({ name }) => name !== withNewJob);
    const stopping = compared.flatMap(({ name, baseline, resources }) =>
      evaluate(resources, baseline).flatMap(({ level, message }) =>
        level === "mandatory" ? `${name}: ${message}` : [],
      ),
    );
    expect(stopping).toEqual([]);
  },
);
