import * as pulumi from "@pulumi/pulumi";
import { z } from "zod";
import type { JoinedRegion, RelatedStacks } from "../configuration/platform-config";
import { contractsSchema, platformSchema, releaseStoreSchema } from "../configuration/stack-outputs";
import { stackOfTeam } from "./contracts";
import { fullName, ownName, readOutputs } from "../references";
import { Scope } from "../schema";
import { plainOutputs } from "./plain-outputs";

/** Of outputs, as this release reads them. */
const knownVersion = 1;

/** Where there would be a team's name, which has no brackets. */
export const ofRegion = "(region)";

export const ownerTitle = (team: string | undefined): string =>
  team === undefined || team === ofRegion ? "the region's own stack" : `the team ${team}`;

export const noRelatedStacks: RelatedStacks = { contracts: {}, formerTeams: {}, formerDefinitions: {}, errors: [] };

type Outputs = Record<string, unknown>;

const isNewer = ({ outputsVersion }: Outputs): boolean =>
  typeof outputsVersion === "number" && outputsVersion > knownVersion;
const updatedByNewer = (stack: string): string =>
  `"${stack}" was updated by a newer release of the platform: take that release here too`;

/**
 * Outputs of a stack; undefined where there is no such stack. A `StackReference` would end the program there, and a region is
 * updated before its teams have stacks.
 *
 * @param name with organization and project
 */
export async function outputsOf(name: string): Promise<Outputs | undefined> {
  try {
    return await readOutputs(name);
  } catch (error) {
    // A team's role may not use the keys of others.
    if (String(error).includes("constructing secrets manager")) return plainOutputs(name);
    throw error;
  }
}

const team = z.object({ team: z.string() });
const teamsIn = (value: unknown): string[] =>
  (Array.isArray(value) ? value : []).flatMap((each) => team.safeParse(each).data?.team ?? []);

/** Of services as they stand in the file: the teams that they call and are called by. */
const relatedTeams = (services: unknown): string[] =>
  (Array.isArray(services) ? services : []).flatMap((service: unknown) => {
    const { dependencies, callers } = z.looseObject({}).safeParse(service).data ?? {};
    return [...teamsIn(dependencies), ...teamsIn(callers)];
  });

/**
 * Reads the outputs of the stacks that this one has to do with, all at once: of a region, those of all its teams; of a team, the
 * region's and those of the teams that it calls or is called by, so that others don't make its plan slower.
 *
 * @param given the sections as they stand in the files
 */
export async function findRelatedStacks({
  platform,
  teams,
  services,
  ...sections
}: Record<string, unknown>): Promise<RelatedStacks> {
  // Also where neither is in the file any more: teams may still be there.
  const own = await outputsOf(ownName());
  const formerTeams = platformSchema.safeParse(own?.platform).data?.teams ?? {};
  const { services: formerServices = {}, definitions: formerDefinitions = {} } =
    contractsSchema.safeParse(own?.contracts).data ?? {};
  if (typeof platform === "string") {
    const { joined, errors, ofRegionItself, releaseStore } = await joinedRegion(platform);
    if (joined === undefined) return { ...noRelatedStacks, errors };
    const related = [
      ...relatedTeams(services),
      ...Object.values(formerServices).flatMap(({ callers }) => teamsIn(callers)),
    ];
    const stacks = [...new Set(related)].flatMap((name) => {
      const known = joined.platform.teams[name];
      return known === undefined || name === joined.team ? [] : [[name, known.stack] as const];
    });
    const others = await contractsIn(stacks, "platform", fullName(platform));
    if (others.errors.length > 0) return { ...noRelatedStacks, errors: others.errors };
    const contracts = { ...others.contracts, ...ofRegionItself };
    return { joined, releaseStore, errors, contracts, formerTeams: {}, formerDefinitions };
  }
  const named = z.array(z.looseObject({ name: z.string(), stack: z.string().exactOptional() })).safeParse(teams).data;
  const now = (named ?? []).map((each) => [each.name, stackOfTeam(each, pulumi.getStack())] as const);
  const before = Object.entries(formerTeams).map(([name, { stack }]) => [name, stack] as const);
  const ofTeams = await contractsIn([...new Map([...before, ...now])], "teams");
  return { ...ofTeams, formerTeams, formerDefinitions, releaseStore: await sharedReleaseStore(sections) };
}

const purgingRegion = z.object({
  scope: z.literal(Scope.Region),
  region: z.string(),
  edge: z.object({ purgeOnDeploy: z.literal(true) }),
});

/** The shared stack has the edge. Its regions are the stacks `<shared stack>-<region>`. */
async function sharedReleaseStore(sections: Record<string, unknown>): Promise<RelatedStacks["releaseStore"]> {
  const { region } = purgingRegion.safeParse(sections).data ?? {};
  if (region === undefined) return undefined;
  const shared = pulumi.getStack().slice(0, -`-${region}`.length);
  const outputs = pulumi.getStack() === `${shared}-${region}` ? await outputsOf(fullName(shared)) : undefined;
  const { data } = releaseStoreSchema.safeParse(outputs?.releaseStore);
  if (data === undefined) {
    void pulumi.log.warn(
      "edge.purgeOnDeploy: this update purges nothing. Update the shared stack, then this one again",
    );
  }
  return data;
}

/**
 * @param path of the section that names these stacks
 * @param from whole name of the stack that has the section
 */
async function contractsIn(
  stacks: readonly (readonly [team: string, stack: string])[],
  path: string,
  from = ownName(),
): Promise<Pick<RelatedStacks, "contracts" | "errors">> {
  const updated = await Promise.all(
    stacks.map(async ([name, stack]) => {
      const outputs = await outputsOf(fullName(stack, from));
      if (outputs?.contracts === undefined) return [];
      const { data } = contractsSchema.safeParse(outputs.contracts);
      return [{ name, stack, contracts: isNewer(outputs) ? undefined : data }];
    }),
  );
  const found = updated.flat();
  return {
    contracts: Object.fromEntries(
      found.flatMap(({ name, contracts }) => (contracts === undefined ? [] : [[name, contracts]])),
    ),
    errors: found.flatMap(({ stack, contracts }) =>
      contracts === undefined ? [{ path, reason: updatedByNewer(stack) }] : [],
    ),
  };
}

interface FoundRegion extends Pick<RelatedStacks, "errors" | "releaseStore"> {
  joined: JoinedRegion | undefined;
  ofRegionItself: RelatedStacks["contracts"];
}

async function joinedRegion(stack: string): Promise<FoundRegion> {
  const refused = (reason: string) => ({
    joined: undefined,
    errors: [{ path: "platform", reason }],
    ofRegionItself: {},
  });
  const region = fullName(stack);
  const outputs = await outputsOf(region);
  if (outputs === undefined) {
    const fix =
      "For a plan or a rehearsal, run `omega-platform rehearse up` for it on this machine (docs/guides/teams.md)";
    return refused(`"${stack}" has not been updated yet: do that first. ${fix}`);
  }
  const { platform, contracts, kubeconfig } = outputs;
  if (outputs.outputsVersion === undefined) return refused(`"${stack}" runs nothing now: update it first`);
  if (isNewer(outputs)) return refused(updatedByNewer(stack));
  const parsed = platformSchema.safeParse(platform);
  if (!parsed.success) {
    const reason = "names no teams, or was updated by an older release: set omega:teams there, and update it";
    return refused(`"${stack}" ${reason}`);
  }
  const own = Object.entries(parsed.data.teams).find(([, each]) => fullName(each.stack, region) === ownName());
  if (own === undefined) {
    const name = stack.includes("/") ? `${pulumi.getProject()}/${pulumi.getStack()}` : pulumi.getStack();
    return refused(`omega:teams of "${stack}" has no team whose stack is "${name}"`);
  }
  const ofServices = contractsSchema.safeParse(contracts).data;
  return {
    joined: {
      stack,
      team: own[0],
      platform: parsed.data,
      ...(typeof kubeconfig === "string" ? { kubeconfig } : {}),
    },
    errors: [],
    releaseStore: releaseStoreSchema.safeParse(outputs.releaseStore).data,
    ofRegionItself: ofServices === undefined ? {} : { [ofRegion]: ofServices },
  };
}
