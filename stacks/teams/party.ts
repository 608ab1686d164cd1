/** Translates a stack file for the rules between a region and its teams. */

import type { Party, TeamModel } from "../../components/builder/teams/parties";
import { namespaceOf } from "../configuration/isolation";
import { isJob } from "../configuration/job-sections";
import { hasReadOnlyDatabase } from "../database/aurora";
import type { StackSettings } from "../configuration/platform-config";
import type { PlatformSections } from "../schema";

export function partyOf(sections: Omit<PlatformSections, "imageRegistry">): Party {
  const { namespace, platform, services, teams, gateway } = sections;
  return {
    namespace,
    joins: platform !== undefined,
    services: services.map((service) => ({
      ...service,
      namespace: namespaceOf(service.name, sections),
      priorityClassName: service.pod?.spec?.priorityClassName,
      isJob: isJob(service),
      isPool: service.pool !== undefined,
    })),
    teams,
    gateway: gateway && { hosts: gateway.hosts, checksTokens: gateway.authentication !== undefined },
    callsKey: "dependencies",
  };
}

/** Of their clients, only what a team's stack may know. */
export const teamModels = (config: StackSettings): TeamModel[] =>
  config.teams.map((team) => ({
    ...team,
    clients: team.clients.map(({ service, replicas, publishes, consumes, database }) => ({
      service,
      replicas,
      publishes,
      consumes,
      ...(hasReadOnlyDatabase({ name: service, database }, config) ? { hasReadOnlyDatabase: true } : {}),
    })),
  }));
