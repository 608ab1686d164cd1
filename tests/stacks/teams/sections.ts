import { join } from "node:path";
import { readStackFile } from "../../../cli/plan/stack-file";
import { projectRoot } from "../../../cli/shared/paths";

/** The example of docs/guides/teams.md: a region with a service of its own, and two teams. */
const folder = join(projectRoot, "examples/teams");

function sectionsOf(stack: string): unknown {
  const { config } = readStackFile(folder, stack);
  return Object.fromEntries(Object.entries(config).map(([key, value]) => [key.replace("omega:", ""), value]));
}

type Named = { name: string };
type Team = { platform: string; services: [Named] };

export const region = sectionsOf("town") as {
  gateway: object;
  services: [Named];
  teams: [assortment: Named & { routes: object[] }, ordering: Named & { routes: object[] }];
};
export const assortment = sectionsOf("town-assortment") as Team;
export const ordering = sectionsOf("town-ordering") as Team;
