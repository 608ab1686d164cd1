import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { filesIn, furtherProjects, plansOf, type Project, unpackRelease, writeReleasedPlans } from "./released-plans";
import { releases } from "./releases";

// `npm run released-plans [-- <release>…]` writes tests/upgrades/plans: what each release's own program makes of its stack files.

/** The samples' edge bundles it. */
const edgeModule = "examples/shop/edge/delivery.ts";

/** Samples, examples and templates, and between them the region that the last template joins. */
function projectsIn(tree: string, release: string): Project[] {
  const within = (parent: string): Project[] =>
    (existsSync(join(tree, parent)) ? readdirSync(join(tree, parent), { withFileTypes: true }) : [])
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => {
        const folders = [join(tree, parent, name), join(tree, parent, name, "production")].filter(existsSync);
        return { folder: `${parent}/${name}`, files: filesIn(...folders) };
      })
      .filter(({ files }) => Object.keys(files).some((file) => file.startsWith("Pulumi.")));
  const { "index.ts": _, ...samples } = filesIn(tree);
  if (existsSync(join(tree, edgeModule))) samples[edgeModule] = readFileSync(join(tree, edgeModule), "utf8");
  const all = [{ folder: "samples", files: samples }, ...within("examples"), ...within("templates")];
  const isTeam = ({ folder }: Project) => folder === "templates/team";
  return [...all.filter((each) => !isTeam(each)), ...furtherProjects(release), ...all.filter(isTeam)];
}

const named = process.argv.slice(2);
for (const release of named.length > 0 ? named : releases) {
  const tree = unpackRelease(release);
  const projects = projectsIn(tree, release);
  const plans = plansOf(tree, projects);
  rmSync(tree, { recursive: true });
  const released = projects.map((project, index) => ({ ...project, plans: plans[index] ?? {} }));
  writeReleasedPlans(release, released);
  const stacks = released.flatMap(({ folder, plans: ofProject }) =>
    Object.entries(ofProject).map(([stack, plan]) => ({ name: `${folder}/${stack}`, plan })),
  );
  const refused = stacks.filter(({ plan }) => "refusal" in plan).map(({ name }) => name);
  console.log(`${release}: ${stacks.length - refused.length} plans. It refuses: ${refused.join(", ") || "nothing"}`);
}
