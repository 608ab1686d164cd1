/** The builder's rules between a region and its teams, and those about keys that only a stack file has. */

import { teamProblems, withdrawalProblems } from "../../components/builder/teams/boundaries";
import { callProblems } from "../../components/builder/teams/calls";
import { membershipProblems } from "../../components/builder/teams/membership";
import { type Party, teamNamespace } from "../../components/builder/teams/parties";
import { grantTitle, type JoinedRegion } from "../../components/builder/teams/related-stacks";
import type { ConfigurationError } from "../configuration/configuration-error";
import { dedicatedServices, isDedicated, placementErrors } from "../configuration/isolation";
import type { RelatedStacks } from "../configuration/platform-config";
import { type PlatformSections, Scope } from "../schema";
import { partyOf } from "./party";

export function teamErrors(sections: PlatformSections, related: RelatedStacks): ConfigurationError[] {
  const party = partyOf(sections);
  return [
    ...grantErrors(sections, party),
    ...withdrawalProblems(party, related),
    ...membershipProblems(party, related),
    ...(related.joined === undefined ? [] : joinedErrors(sections, related.joined)),
    ...callProblems(party, related),
  ];
}

function grantErrors(sections: PlatformSections, party: Party): ConfigurationError[] {
  const { teams, services, namespace, scope, platform } = sections;
  if (teams.length === 0) return [];
  if (platform !== undefined || scope === Scope.Global) {
    const reason = `are for the stack of a region${platform === undefined ? "" : `, which is "${platform}"`}`;
    return [{ path: "teams", reason }];
  }
  const owners = new Map<string, string>([
    ...dedicatedServices(services).map(({ name }) => [teamNamespace(namespace, name), `service ${name}`] as const),
    ...(["gateway", "cache", "database", "events"] as const).flatMap((section) => {
      const own = sections[section]?.namespace;
      return own === undefined ? [] : [[own, `omega:${section}`] as const];
    }),
  ]);
  return teamProblems(party, owners);
}

/** What a service uses of the region's stores is said there, once. */
const ofStores = ["publishes", "consumes", "consumer", "database", "cache", "consumerLag"] as const;

function joinedErrors({ services }: PlatformSections, joined: JoinedRegion): ConfigurationError[] {
  const { hasDedicatedNodes = false } = joined.platform;
  const ofServices = services.flatMap((service, index) => {
    const said = ofStores.filter((key) => [service[key] ?? []].flat().length > 0);
    const errors = said.map((key) => ({
      path: `services[${index}].${key}`,
      reason: `belongs in ${grantTitle(joined)}, which gives services their stores: see its clients`,
    }));
    if (isDedicated(service)) {
      const reason = "is dedicated, which only services of the region's own stack are";
      errors.push({ path: `services[${index}].isolation`, reason });
    }
    return errors;
  });
  return [...ofServices, ...(hasDedicatedNodes ? placementErrors(services) : [])];
}
