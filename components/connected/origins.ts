/** What an edge must know of the gateways behind it, also if they are in other stacks. */

import * as pulumi from "@pulumi/pulumi";
import type { OriginService } from "../builder/edge-regions";
import type { DatabaseModel } from "../builder/model";
import { ownerTitle } from "../builder/teams/parties";
import type { TierSettings } from "../cache/tiers";
import type { EdgeBehaviour } from "../edge/edge-settings";
import type { EdgeRegionSettings } from "../edge/region";
import type { TokenAuthentication } from "../gateway/authentication";
import { passedBodyBytes } from "../gateway/limits";
import type { RateLimiterArgs } from "../gateway/rate-limiter";
import { type DeepInput, derived, unwrapped } from "../shared/inputs";
import { fullName, readOutputs } from "../shared/other-stacks";
import { isRecord } from "../shared/records";
import type { Declarations } from "./declarations";
import { unprefixedError } from "../shared/run-error";

/** A gateway, or any server that answers HTTPS at `origin-<name>.<zone>` with a certificate from a public CA. */
export interface EdgeOrigin extends Pick<EdgeRegionSettings, "name" | "latitude" | "longitude"> {
  /** Its DNS name or IP address. */
  address: pulumi.Input<string>;
}

/** The servers behind an edge, and what they serve. */
export interface EdgeOrigins
  extends
    Pick<RateLimiterArgs, "requestsPerMinute" | "ownTiersOnly">,
    Pick<EdgeBehaviour, "keepsSessions" | "findsSignIns" | "readsTenantLists"> {
  /** In the order that holds for visitors of unknown location. */
  regions: EdgeOrigin[];
  /** Hosts at which visitors reach the edge. */
  hosts: string[];
  /** Their routes and stores decide what the edge caches, and which regions may answer. @default none: nothing is cached */
  services?: OriginService[];
  /** Which tokens are valid. @default the edge checks no token */
  authentication?: DeepInput<TokenAuthentication>;
  /** Paths below which %2F and semicolons reach the origin. @default none */
  rawPaths?: string[];
  /** The origins' limit for headers, if it is above 16 KiB. */
  maxHeaderKibibytes?: pulumi.Input<number | undefined>;
  /** The origins' limit for bodies, if it is above 1 MiB. */
  maxBodyBytes?: pulumi.Input<number | undefined>;
  /** The TTLs of caches. @default as for a `TieredCache` */
  tiers?: TierSettings;
  /** Keyspaces that have the same rows in all regions. @default none */
  sharedKeyspaces?: string[];
  /** The only region that takes writes. @default each region takes writes */
  writerRegion?: string;
}

/** All but the addresses, as a mesh's own components say it. Its hosts may be Outputs. */
export function servedBy(declared: Declarations): Omit<EdgeOrigins, "regions" | "hosts"> {
  const { workloads, routes, databases, cache, gateway, defaults } = declared.regionModel();
  const services = workloads
    .filter(({ job }) => job === undefined)
    .map(({ name, cache: use, dependencies, settings }): OriginService => ({
      name,
      routes: routes.filter(({ backends }) => backends.some(({ service }) => service === name)),
      cache: use,
      database: keyspaceOf(name, databases),
      volumes: settings.volumes?.map(({ path }) => path),
      dependencies: dependencies.map(({ service, fallbacks }) => ({ service, fallbacks })),
    }));
  const shared = databases.filter(({ aurora }) => aurora?.globalName !== undefined);
  const keyspaces = shared.flatMap(({ settings }) => settings.keyspaces);
  const bodyLimit = unwrapped(gateway?.settings.limits, (limits) => limits?.maxBodyBytes);
  return {
    services: [...services, ...teamServices(declared, databases)],
    authentication: gateway?.settings.authentication,
    rawPaths: gateway?.settings.rawPaths,
    maxHeaderKibibytes: unwrapped(gateway?.settings.limits, (limits) => limits?.maxHeaderKibibytes),
    maxBodyBytes: derived(bodyLimit, (limit) => passedBodyBytes(limit, defaults.streamsBodies)),
    tiers: cache?.settings.tiers,
    requestsPerMinute: gateway?.rateLimits?.requestsPerMinute,
    ownTiersOnly: defaults.ownTiersOnly ? true : undefined,
    keepsSessions: defaults.keepsSessions ? true : undefined,
    findsSignIns: defaults.findsSignIns ? true : undefined,
    readsTenantLists: defaults.readsTenantLists ? true : undefined,
    sharedKeyspaces: keyspaces.filter(({ spansRegions = true }) => spansRegions).map(({ name }) => name),
    writerRegion: declared.databases.find(({ soleWriter }) => soleWriter !== undefined)?.soleWriter,
  };
}

function keyspaceOf(service: string, databases: readonly DatabaseModel[]): OriginService["database"] {
  const user = databases.flatMap(({ users }) => users).find(({ name }) => name === service);
  return user && { keyspace: user.database.keyspace, reads: user.database.reads };
}

/** To the edge a team is a service with uncached routes. It may reach its clients' data, and the services that let it in. */
function teamServices({ teams, services }: Declarations, databases: readonly DatabaseModel[]): OriginService[] {
  return teams.flatMap(({ settings: { name: team, routes }, clients }) => {
    const ofClients = clients.map(({ workload: { name } }): OriginService => ({
      name,
      routes: [],
      database: keyspaceOf(name, databases),
    }));
    const called = services.filter(({ callers }) => callers.some((caller) => caller.team === team));
    const reached = [...ofClients, ...called.map(({ workload }) => workload)];
    const dependencies = reached.map(({ name }) => ({ service: name }));
    const database = ofClients.find((client) => client.database !== undefined)?.database;
    return [{ name: ownerTitle(team), routes, database, dependencies }, ...ofClients];
  });
}

const isOrigins = (value: unknown): value is EdgeOrigins =>
  isRecord(value) && Array.isArray(value.regions) && Array.isArray(value.hosts);

/**
 * Reads the output `origin` of each region's stack, for an `Edge` before all of them. Hosts, routes and the writer are those of the first stack.
 *
 * @param stacks each as `<stack>`, `<project>/<stack>` or `<organization>/<project>/<stack>`
 * @throws pulumi.RunError that names every stack without that output
 */
export async function readOrigins(stacks: readonly string[]): Promise<EdgeOrigins> {
  const outputs = await Promise.all(stacks.map((stack) => readOutputs(fullName(stack))));
  const origins = outputs.map((each) => each?.origin);
  const missing = stacks.filter((_, index) => !isOrigins(origins[index]));
  const found = origins.filter(isOrigins);
  const [first] = found;
  if (first === undefined || missing.length > 0) {
    const fix = "give its ApiGateway behindEdge, export the gateway's origin as origin, and update that stack first";
    const lines = missing.map((stack) => `the stack "${stack}" has no output origin: ${fix}`);
    throw unprefixedError(
      "The edge's origins can't be read:",
      stacks.length === 0 ? ["name at least one stack"] : lines,
    );
  }
  return { ...first, regions: found.flatMap(({ regions }) => regions) };
}
