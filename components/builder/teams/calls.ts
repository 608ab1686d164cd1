/** Calls between the stacks of a region. Both ends declare them. */

import { Bulkhead, callLimits, Protocol } from "../../mesh/bulkheads";
import { callPolicy } from "../../mesh/call-policy";
import type { Caller } from "../../mesh/routing";
import type { ServiceNode } from "../../service/contract-graph";
import type { ArgumentProblem } from "../../shared/arguments";
import { contractsOf } from "./contracts";
import type { PublishedService } from "./outputs";
import { ofRegion, ownerTitle, type Party, type PartyService, teamNamespace } from "./parties";
import type { RelatedTeams } from "./related-stacks";

type Dependency = PartyService["dependencies"][number];
type Calling = Pick<PartyService, "name" | "dependencies">;

/** A service of another stack that one of this stack calls. */
export interface ForeignService extends PublishedService {
  name: string;
  team: string;
}

/** Of which stack a dependency is; undefined where it is this one's. */
function teamOf({ service, team }: Dependency, services: readonly Calling[]): string | undefined {
  return team ?? (services.some(({ name }) => name === service) ? undefined : ofRegion);
}

/** Those that are known, each once. */
export function foreignServices(
  services: readonly Calling[],
  { contracts }: Pick<RelatedTeams, "contracts">,
): ForeignService[] {
  const found = services.flatMap(({ dependencies }) =>
    dependencies.flatMap((dependency) => {
      const team = teamOf(dependency, services);
      const service = team === undefined ? undefined : contracts[team]?.services[dependency.service];
      return team === undefined || service === undefined ? [] : [{ ...service, name: dependency.service, team }];
    }),
  );
  return [...new Map(found.map((service) => [service.name, service])).values()];
}

/**
 * Nodes of other stacks for the graph of who waits for whom. Of what they call, only the services here are known; one that isn't
 * there has an error of its own.
 */
export function foreignNodes(
  { services, joins }: { services: readonly Calling[]; joins: boolean },
  relatedStacks: RelatedTeams,
): ServiceNode[] {
  const found = foreignServices(services, relatedStacks);
  const missing = services.flatMap(({ dependencies }) =>
    dependencies.filter(
      (each) =>
        (each.team !== undefined || (joins && teamOf(each, services) !== undefined)) &&
        !found.some(({ name }) => name === each.service),
    ),
  );
  return [
    ...found.map(({ name, bulkhead, calls }) => ({
      name,
      bulkhead,
      dependencies: calls.filter(
        ({ team, service }) => team === relatedStacks.joined?.team && services.some(({ name: own }) => own === service),
      ),
    })),
    ...missing.map(({ service: name }) => ({ name, bulkhead: Bulkhead.Critical, dependencies: [] })),
  ].filter(({ name }) => !services.some((own) => own.name === name));
}

/** Who calls a service from other stacks, as its component takes them. */
export function foreignCallers(
  { callers }: Pick<PartyService, "callers">,
  { namespace, relatedStacks }: { namespace: string; relatedStacks: RelatedTeams },
): Caller[] {
  const services = [...new Set(callers.map(({ service }) => service))];
  return services.map((service) => {
    const calls = callers.filter((caller) => caller.service === service);
    return {
      service,
      namespace: namespaceOfTeam(calls[0]?.team, service, namespace, relatedStacks),
      calls: calls.map(({ service: _, team: __, ...call }) => call),
    };
  });
}

function namespaceOfTeam(
  team: string | undefined,
  service: string,
  namespace: string,
  { joined, contracts }: RelatedTeams,
): string {
  if (joined === undefined) return team === undefined ? namespace : teamNamespace(namespace, team);
  if (team !== undefined) return joined.platform.teams[team]?.namespace ?? "";
  return contracts[ofRegion]?.services[service]?.namespace ?? "";
}

/** What is wrong between this stack's services and those of others. */
export function callProblems(party: Party, relatedStacks: RelatedTeams): ArgumentProblem[] {
  const { services, joins, teams, callsKey } = party;
  // Nothing is known of the others where the region can't be read.
  if (joins && relatedStacks.joined === undefined) return [];
  const isAmongOthers = joins || teams.length > 0;
  const errors: ArgumentProblem[] = [];
  const report = (path: string, reason: string) => errors.push({ path, reason });
  const known = relatedStacks.joined?.platform.teams ?? Object.fromEntries(teams.map((team) => [team.name, team]));
  const ownTeam = relatedStacks.joined?.team;
  services.forEach((service, index) => {
    if (service.isPool) return;
    service.dependencies.forEach((dependency, position) => {
      const at = `services[${index}].dependencies[${position}]`;
      const team = teamOf(dependency, services);
      if (team === undefined || (team === ofRegion && !joins)) return;
      if (!isAmongOthers || (team !== ofRegion && !Object.hasOwn(known, team)) || team === ownTeam) {
        report(`${at}.team`, `"${team}" is no other team of this region`);
        return;
      }
      if (services.some(({ name }) => name === dependency.service)) {
        report(`${at}.service`, `"${dependency.service}" is also a service of this stack: give that one another name`);
        return;
      }
      const called = relatedStacks.contracts[team]?.services[dependency.service];
      if (called === undefined || called.port === 0) {
        report(`${at}.service`, `"${dependency.service}" is no service that ${ownerTitle(team)} runs`);
        return;
      }
      const call = callPolicy(dependency);
      const allowed = called.callers.filter((caller) => caller.service === service.name && caller.team === ownTeam);
      const sameClass = allowed.find(({ bulkhead }) => bulkhead === call.bulkhead);
      if (sameClass === undefined) {
        const entry = `{ service: ${service.name}${ownTeam === undefined ? "" : `, team: ${ownTeam}`}, bulkhead: ${call.bulkhead} }`;
        const reason = `"${dependency.service}" of ${ownerTitle(team)} doesn't let it in: its callers need ${entry}`;
        report(`${at}.service`, reason);
      } else if (call.timeoutMilliseconds > sameClass.timeoutMilliseconds && called.protocol !== Protocol.Tcp) {
        const reason = `is ${call.timeoutMilliseconds}, and "${dependency.service}" gives it ${sameClass.timeoutMilliseconds}`;
        report(`${at}.timeoutMilliseconds`, reason);
      }
      const { maxConcurrentCalls = 0 } = dependency;
      const granted = sameClass === undefined ? Infinity : callLimits(sameClass).inFlight;
      if (maxConcurrentCalls > granted) {
        const reason = `is ${maxConcurrentCalls}, and "${dependency.service}" gives it ${granted}: raise it in callers there`;
        report(`${at}.maxConcurrentCalls`, reason);
      }
    });
    service.callers.forEach(({ service: caller, team }, position) => {
      const at = `services[${index}].callers[${position}]`;
      if (
        !isAmongOthers ||
        (team === undefined ? !joins : !Object.hasOwn(known, team)) ||
        (team !== undefined && team === ownTeam)
      ) {
        report(
          `${at}.team`,
          team === undefined
            ? `is missing: services of this stack have ${callsKey}`
            : `"${team}" is no other team of this region`,
        );
      }
      const other = service.callers.findIndex((each) => each.service === caller && each.team !== team);
      if (other !== -1 && other < position)
        report(`${at}.service`, `"${caller}" is also the name of callers[${other}]`);
    });
  });
  return [...errors, ...needProblems(party, relatedStacks)];
}

/** What other stacks still call must stay, and let them in. */
function needProblems(party: Party, { joined, contracts }: RelatedTeams): ArgumentProblem[] {
  const own = contractsOf(party).services;
  return Object.entries(contracts).flatMap(([team, { services }]) =>
    Object.entries(services).flatMap(([caller, { calls }]) =>
      calls
        .filter((call) => call.team === joined?.team)
        .flatMap((call) => {
          const called = own[call.service];
          const by = `"${caller}" of ${ownerTitle(team)} calls "${call.service}"`;
          if (called === undefined || called.port === 0) {
            return [{ path: "services", reason: `${by}, which is missing` }];
          }
          const isLetIn = called.callers.some(
            (each) =>
              each.service === caller &&
              (each.team ?? ofRegion) === team &&
              each.bulkhead === call.bulkhead &&
              each.timeoutMilliseconds >= call.timeoutMilliseconds &&
              callLimits(each).inFlight >= (call.maxConcurrentCalls ?? 0),
          );
          if (isLetIn) return [];
          const index = party.services.findIndex(({ name }) => name === call.service);
          const size = call.maxConcurrentCalls === undefined ? "" : `, maxConcurrentCalls ${call.maxConcurrentCalls}`;
          const reason = `must let it in with ${call.bulkhead}${size} and ${call.timeoutMilliseconds} ms: ${by}`;
          return [{ path: `services[${index}].callers`, reason }];
        }),
    ),
  );
}
