import type { KeptAnswer, KeptTimes } from "./answers";
import type { EdgeRegion, EdgeRoute, Invocation, KeyValueStore } from "./bindings";
import { Lookup } from "./lookup";
import { coversPath, type EdgeRequest } from "./requests";

/** The paths of a stack's cached routes, by service. A route of single hosts has `<host><path>` for each. */
export type ReleaseIndex = Record<string, string[]>;

/** What runs of a service in one region. Its stack writes it when the rollout is done. */
export interface Release {
  /** Differs after every rollout, also after one to an earlier version. */
  id: string;
  /** Milliseconds since 1970 until which pods of two versions may answer. */
  mixedUntil?: number;
}

/** @param team undefined for the region's own stack */
export const indexKey = (region: string, team: string | undefined): string => `releases:${region}:${team ?? ""}`;
export const releaseKey = (region: string, team: string | undefined, service: string): string =>
  `${indexKey(region, team)}:${service}`;

type Place = Pick<EdgeRequest, "host" | "path">;

/** The releases behind an address, in all regions. */
export interface Running {
  id: string;
  isMixed: boolean;
}

/** The shortest time for which a data centre keeps an entry. With twice `lookupSeconds`, a release is known after 40 seconds. */
const storeSeconds = 30;
const lookupSeconds = 5;
/** Lifetime of an answer that either of two versions may have made. */
const mixedMilliseconds = 30_000;

/** Reads which releases answer a path. Any region may have made a copy, so all of them count. */
export class Releases {
  private readonly indexes = new Lookup<ReleaseIndex>(lookupSeconds, 1000, storeSeconds);
  private readonly releases = new Lookup<Release>(lookupSeconds, 10_000, storeSeconds);

  constructor(
    private readonly regions: readonly Pick<EdgeRegion, "name">[],
    private readonly store: KeyValueStore,
  ) {}

  /** @returns undefined while the store can't be read: copies then keep their own lifetimes */
  async behind(
    place: Place,
    { team }: Pick<EdgeRoute, "team">,
    invocation: Pick<Invocation, "waitUntil">,
  ): Promise<Running | undefined> {
    const inRegion = async ({ name }: Pick<EdgeRegion, "name">) => {
      const index = await this.indexes.get(this.store, indexKey(name, team), invocation);
      const keys = servicesAt(place, index ?? {}).map((service) => releaseKey(name, team, service));
      return Promise.all(keys.map((key) => this.releases.get(this.store, key, invocation)));
    };
    const all = (await Promise.all(this.regions.map(inRegion)).catch(() => undefined))?.flat();
    if (all === undefined) return undefined;
    const now = Date.now();
    return {
      id: all.map((release) => release?.id).join("."),
      isMixed: all.some((release) => now < (release?.mixedUntil ?? 0)),
    };
  }
}

/** The services with the longest matching path. Several can share it by weight. */
function servicesAt({ host, path }: Place, index: ReleaseIndex): string[] {
  const withoutHost = (entry: string): string => (entry.startsWith(`${host}/`) ? entry.slice(host.length) : entry);
  const matches = Object.entries(index).flatMap(([service, paths]) =>
    paths
      .map(withoutHost)
      .filter((each) => coversPath(each, path))
      .map(({ length }) => ({ service, length })),
  );
  const longest = Math.max(...matches.map(({ length }) => length));
  return matches.filter(({ length }) => length === longest).map(({ service }) => service);
}

/** The times of a new copy, with the release that was running when it was requested. */
export function withRelease(times: KeptTimes, running: Running | undefined, now: number): KeptTimes {
  if (running === undefined) return times;
  const end = running.isMixed ? now + mixedMilliseconds : Infinity;
  const [freshUntil, staleUntil] = [Math.min(times.freshUntil, end), Math.min(times.staleUntil, end)];
  return { ...times, freshUntil, staleUntil, release: running.id };
}

/** A copy of another release has expired. It still stands in during an outage. */
export function underRelease(kept: KeptAnswer | undefined, running: Running | undefined): KeptAnswer | undefined {
  if (kept === undefined || running === undefined || kept.times.release === running.id) return kept;
  return { ...kept, times: { ...kept.times, freshUntil: 0, staleUntil: 0 } };
}
