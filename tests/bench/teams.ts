import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { storedResources } from "../../cli/plan/stored-state";
import { rehearsalPlaces } from "../../cli/rehearsal/shared/paths";
import { formatStacksWithMessages } from "../../cli/plan/stack-traces";
import { ProjectCopy, run, succeeded } from "../e2e/support";
import { region } from "../stacks/teams/sections";

/** `make bench-teams`: what updating one team's stack costs with no other team in its region, and with 39 others. */

const sizes = [1, 40];
const rounds = 4;
const measured = "town-team-0";

const numbers = (count: number): number[] => [...Array(count).keys()];

/** A region with so many teams, each with a service and a route of its own, on a control plane of its own. */
class Town {
  readonly project = new ProjectCopy();
  private readonly paths = rehearsalPlaces(this.project.rehearsal);

  constructor(readonly teams: number) {}

  write(stack: string, sections: object): void {
    const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
    writeFileSync(join(this.project.root, `Pulumi.${stack}.yaml`), stringify({ config }));
  }

  writeTeam(team: number, version: number): void {
    const image = `registry.example.com/service-${team}:1.0.${version}`;
    const services = [{ name: `service-${team}`, image, routes: [{ path: `/${team}` }] }];
    this.write(`town-team-${team}`, { platform: "town", services });
  }

  async start(): Promise<void> {
    const teams = numbers(this.teams).map((team) => ({ name: `team-${team}`, routes: [{ path: `/${team}` }] }));
    this.write("town", { ...region, services: [], teams });
    await succeeded(this.project.update({ stack: "town" }));
    for (const team of numbers(this.teams)) this.writeTeam(team, 0);
    const joinFrom = async (first: number): Promise<void> => {
      for (let team = first; team < this.teams; team += 2) {
        await succeeded(this.project.update({ stack: `town-team-${team}` }));
      }
    };
    await Promise.all([joinFrom(0), joinFrom(1)]);
  }

  /** Seconds of CPU that `make up` takes for a new version of the first team's service, the engine and its plug-ins included. */
  async measure(version: number): Promise<number> {
    this.writeTeam(0, version);
    const command = [process.execPath, "bin/omega-platform.js", "rehearse", "up", "--stack", measured];
    const timed = ["-c", 'TIMEFORMAT="CPU %U %S"; time "$@"', "bash", ...command];
    const output = await succeeded(run("bash", timed, { cwd: this.project.root, env: this.project.environment() }));
    const [, user = NaN, system = NaN] = /CPU ([\d.]+) ([\d.]+)/.exec(output) ?? [];
    return Number(user) + Number(system);
  }

  /** Of the region's state, which Pulumi reads for each team's plan. */
  kilobytes(): number {
    return Math.round(JSON.stringify(storedResources(this.paths, "town")).length / 1000);
  }

  resources(): number {
    return storedResources(this.paths, measured).length;
  }
}

async function compare(): Promise<void> {
  const towns = sizes.map((teams) => new Town(teams));
  try {
    for (const town of towns) await town.start();
    const seconds = new Map(towns.map((town) => [town, [] as number[]]));
    for (const round of numbers(rounds)) {
      // Each comes first as often as the other.
      for (const town of round % 2 === 0 ? towns : [...towns].reverse()) {
        seconds.get(town)?.push(await town.measure(round + 1));
      }
    }
    console.table(
      towns.map((town) => ({
        teams: town.teams,
        "resources of one": town.resources(),
        "KB of the region's state": town.kilobytes(),
        "CPU seconds of its update": seconds
          .get(town)
          ?.map((each) => each.toFixed(1))
          .join(" "),
      })),
    );
  } finally {
    for (const { project } of towns) await project.remove();
  }
}

formatStacksWithMessages();
compare().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
