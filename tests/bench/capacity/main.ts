import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { plannedObjects } from "../../e2e/capacity/plan";
import { Site, webCluster } from "../../e2e/capacity/site";
import type { MeshObject } from "../../harness/mesh/mesh";
import { type Load, type Result, send } from "./load";

// `make bench-capacity`: what the README's program answers below and above its replicas' limits. Its backends only sleep.

/** The same gateway and mutual TLS, with Istio's own pools, load balancing and retry budget. */
function withoutLimits(objects: MeshObject[]): MeshObject[] {
  return objects
    .filter(
      ({ kind, metadata }) =>
        !["DestinationRule", "VirtualService"].includes(kind) && metadata.name !== "load-balancing",
    )
    .map((each) =>
      each.kind === "Sidecar"
        ? { ...each, spec: { ...(each.spec as object), inboundConnectionPool: undefined } }
        : each,
    );
}

const contenders: Record<string, () => MeshObject[]> = {
  platform: () => plannedObjects(),
  istio: () => withoutLimits(plannedObjects()),
  "0.5.0": () => plannedObjects("98244575"),
};

type Figures = Record<string, string | number>;

const answered = (results: Result[]): Result[] => results.filter(({ status }) => status === 200);
const share = (results: Result[]): string => `${answered(results).length} of ${results.length}`;

/** Queues fill in this time, so rates leave it out. */
const settlingSeconds = 6;

function answersPerSecond(results: Result[], { seconds }: Load): number {
  const start = Math.min(...results.map(({ sentAt }) => sentAt));
  const ends = answered(results).map(({ sentAt, milliseconds }) => (sentAt + milliseconds - start) / 1000);
  const counted = ends.filter((end) => end >= settlingSeconds && end < seconds);
  return Math.round(counted.length / (seconds - settlingSeconds));
}

function percentile(results: Result[], rank: number): string {
  const times = results.map(({ milliseconds }) => milliseconds).sort((one, other) => one - other);
  return times[Math.floor(rank * (times.length - 1))]?.toFixed(0) ?? "none";
}

/** User and system time of gateways and sidecars. Linux counts it in ticks of 10 ms. */
function cpuMilliseconds({ gateways, replicas }: Site): number {
  const proxies = [...gateways.map(({ proxy }) => proxy), ...replicas.web.map(({ sidecar }) => sidecar)];
  const ticks = proxies.flatMap(({ pid }) => readFileSync(`/proc/${pid}/stat`, "utf8").split(" ").slice(13, 15));
  return 10 * ticks.reduce((sum, each) => sum + Number(each), 0);
}

async function openedConnections({ gateways }: Site): Promise<number> {
  const counts = await Promise.all(gateways.map(({ proxy }) => proxy.stat(`${webCluster}.upstream_cx_total`)));
  return counts.reduce((sum, each) => sum + each, 0);
}

/** Answers are this slow so that two cores can carry all proxies. */
const answerMilliseconds = 4000;
/** Answers a second of two replicas with 80 places each. */
const capacityWith = (milliseconds: number): number => (2 * 80 * 1000) / milliseconds;
const capacity = capacityWith(answerMilliseconds);

async function belowLimit(site: Site): Promise<Figures> {
  const load = { perSecond: 0.9 * capacity, seconds: 16, milliseconds: answerMilliseconds };
  await send(site, { ...load, seconds: 5 });
  const before = cpuMilliseconds(site);
  const results = await send(site, load);
  const used = cpuMilliseconds(site) - before;
  return {
    answered: share(results),
    "CPU ms a request": (used / results.length).toFixed(2),
  };
}

/** The burst outlasts an ejection. */
async function overload(site: Site, milliseconds: number): Promise<Figures> {
  const room = capacityWith(milliseconds);
  const burst = { perSecond: 2.75 * room, seconds: 46, milliseconds };
  const steady = { ...burst, perSecond: 0.25 * room, seconds: burst.seconds + 10 };
  const beside = { ...steady, perSecond: 10, milliseconds: 100, path: "/neighbour" };
  const openedBefore = await openedConnections(site);
  const [ofBurst, ofSteady, ofNeighbour] = await Promise.all([
    send(site, burst),
    send(site, steady),
    send(site, beside),
  ]);
  const all = [...ofBurst, ...ofSteady];
  const refused = all.filter(({ status }) => status !== 200);
  const end = Math.max(...ofBurst.map(({ sentAt }) => sentAt));
  const disturbed = ofSteady.filter((result) => result.status !== 200 || result.milliseconds > 1.25 * milliseconds);
  const lastDisturbed = Math.max(end, ...disturbed.map(({ sentAt }) => sentAt));
  return {
    "answers a second": answersPerSecond(all, burst),
    "ms to a refusal, p50 and p99": `${percentile(refused, 0.5)}, ${percentile(refused, 0.99)}`,
    "s until normal, of 10": ((lastDisturbed - end) / 1000).toFixed(1),
    "new connections": (await openedConnections(site)) - openedBefore,
    "neighbour answered": share(ofNeighbour),
  };
}

/** The load is a tenth above what the replicas have places for. */
async function growth(site: Site): Promise<Figures> {
  const load = { perSecond: 5.5 * capacity, seconds: 18, milliseconds: answerMilliseconds };
  const withTwo = await send(site, { ...load, perSecond: load.perSecond / 5 });
  await site.scale("web", 10);
  // New replicas warm up.
  await sleep(30_000);
  const withTen = await send(site, load);
  return {
    "2 replicas: answers a second": answersPerSecond(withTwo, load),
    "10 replicas: answers a second": answersPerSecond(withTen, load),
  };
}

const measures: Record<string, (site: Site) => Promise<Figures>> = {
  "below-limit": belowLimit,
  overload: (site) => overload(site, answerMilliseconds),
  // The time in which a full queue drains follows the time of an answer.
  "overload-2s": (site) => overload(site, 2000),
  growth,
};

/** CPU time varies by a quarter from one minute to the next. So both run at once, and meet the same noise. */
async function cpuBesideRelease(): Promise<void> {
  const sites = [new Site(plannedObjects()), new Site(plannedObjects("3cc27a64"))];
  try {
    for (const site of sites) await site.start();
    for (let round = 0; round < 4; round++) {
      const [platform, released] = await Promise.all(sites.map(belowLimit));
      console.table({ platform, "0.6.0": released });
    }
  } finally {
    for (const site of sites) await site.fixture.stop();
  }
}

/** The entries that are named, or all if none of them is. */
function chosenOf<Value>(all: Record<string, Value>, names: string[]): [string, Value][] {
  const named = Object.entries(all).filter(([name]) => names.includes(name));
  return named.length > 0 ? named : Object.entries(all);
}

async function main(chosen: string[]): Promise<void> {
  if (chosen.length === 0 || chosen.includes("cpu")) await cpuBesideRelease();
  if (chosen.join() === "cpu") return;
  const rows: Record<string, Figures> = {};
  for (const [name, objects] of chosenOf(contenders, chosen)) {
    const site = new Site(objects());
    try {
      await site.start();
      for (const [title, measure] of chosenOf(measures, chosen)) {
        const figures = await measure(site);
        console.log(name, title, figures);
        for (const [label, figure] of Object.entries(figures)) {
          const row = `${title}: ${label}`;
          rows[row] = { ...rows[row], [name]: figure };
        }
      }
    } finally {
      await site.fixture.stop();
    }
  }
  console.table(rows);
}

void main(process.argv.slice(2));
