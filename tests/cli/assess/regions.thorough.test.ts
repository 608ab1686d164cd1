import fc from "fast-check";
import type { Assessment } from "../../../cli/assess/assessment";
import type { Limit } from "../../../cli/assess/limits";
import { htmlReport } from "../../../cli/assess/report/html";
import { markdownReport } from "../../../cli/assess/report/markdown";
import { exceededQuotaTable, headline } from "../../../cli/assess/report/sections";
import { expressQuotas } from "../../../cli/assess/rooms/brokers";
import { kilometresBetween, writingInFile } from "../../../cli/assess/writing";
import { partitionQuotas } from "../../../components/events/msk/partitions";
import { assessState, type Entry, object } from "./fixture";
import { assessRegions, regions, type Setup } from "./regions";

const forwarding: Setup = { writeForwarding: true };
const routing: Setup = { writeForwarding: false };
const modes = [forwarding, routing];
const nearReads = { DATABASE_READ_PREFERENCE: "nearest", DATABASE_CONSISTENCY: "eventual" };

const writersOf = ({ limits }: Assessment): Limit[] => limits.filter(({ what }) => what.includes("writer"));

const limitOf = ({ limits }: Assessment, region: string, start: string): Limit | undefined =>
  limits.find((limit) => limit.region === region && limit.what.startsWith(start));

const quantityOf = ({ lines }: Assessment, region: string, item: string): number =>
  lines.find((line) => line.region === region && line.item === item)?.quantities[0] ?? 0;

describe("the latency of a write", () => {
  test("has one round trip, or one for each forwarded statement", () => {
    const [near, far] = assessRegions(routing).writeLatencies;
    expect(near).toMatchObject({ region: "us-east-1", roundTripMilliseconds: 0, milliseconds: 100 });
    expect(far).toEqual({
      region: "ap-south-1",
      roundTripMilliseconds: 193,
      milliseconds: 293,
      withForwardingMilliseconds: 1065,
      withoutForwardingMilliseconds: 293,
    });
    const stated = assessRegions(forwarding, { writeMilliseconds: 30, statementsPerWrite: 3 });
    expect(stated.writeLatencies.map(({ milliseconds }) => milliseconds)).toEqual([30, 30 + 3 * 193]);
  });

  test("follows the writer, also to regions that aren't assessed", () => {
    const { writeLatencies } = assessRegions({ ...routing, writerRegion: "ap-south", assessed: [] });
    expect(writeLatencies.map(({ milliseconds }) => milliseconds)).toEqual([293, 100]);
  });

  test("is in both pages, if there is a Global Database", () => {
    const assessment = assessRegions(routing);
    expect(markdownReport(assessment)).toMatch(/\| ap-south-1 +\| 193 +\| 293 +\| 1,065 +\| 293 +\|/);
    expect(htmlReport(assessment)).toContain("Milliseconds that a write takes");
    expect(htmlReport(assessState([]))).not.toContain("Milliseconds that a write takes");
  });

  test("rests on distances that are the same both ways, and never shorter over a third place", () => {
    const degrees = (most: number) => fc.double({ min: -most, max: most, noNaN: true });
    const place = fc.record({ latitude: degrees(90), longitude: degrees(180) });
    fc.assert(
      fc.property(place, place, place, (one, other, third) => {
        const direct = kilometresBetween(one, other);
        expect(direct).toBeCloseTo(kilometresBetween(other, one));
        expect(direct).toBeLessThanOrEqual(20_016);
        expect(direct).toBeLessThanOrEqual(kilometresBetween(one, third) + kilometresBetween(third, other) + 0.01);
      }),
    );
  });

  test("is unknown for regions that have their own rows", () => {
    const file = (database: object) => ({ scope: "global", regions, database });
    const aurora = { engine: "aurora", aurora: { primaryRegion: "us-east" } };
    expect(writingInFile(file({ ...aurora, keyspaces: [{ name: "shop" }] }))).toMatchObject({ isForwarded: true });
    expect(writingInFile(file({ ...aurora, keyspaces: [{ name: "shop", spansRegions: false }] }))).toBeUndefined();
    expect(writingInFile(file({ engine: "vitess", keyspaces: [{ name: "shop" }] }))).toBeUndefined();
  });

  test("is read from the resources of another program, with an assumed round trip", () => {
    const cluster = (name: string, rest: object): Entry => [
      name,
      "aws:rds/cluster:Cluster",
      { globalClusterIdentifier: "shop", ...rest },
    ];
    const replica = cluster("second", { region: "eu-west-1", enableGlobalWriteForwarding: true });
    expect(assessState([replica, cluster("first", {})]).writeLatencies).toMatchObject([
      { region: "us-east-1", milliseconds: 100 },
      { region: "eu-west-1", milliseconds: 850 },
    ]);
  });
});

describe("the writer", () => {
  test.each(modes)("is one, and gets the writes of all regions: %j", (mode) => {
    const writers = writersOf(assessRegions(mode, { requestsPerSecond: 4000, writePercent: 100 }));
    expect(writers).toMatchObject([{ region: "us-east-1", reachedAt: 2 }]);
  });

  test.each([
    // 100 writes, and the reads of order: 225 in its own region, or all 450.
    [forwarding, 325],
    [routing, 550],
    [{ ...routing, variables: nearReads }, 100],
  ])("gets the reads that need it: %j", (setup, statements) => {
    expect(writersOf(assessRegions(setup))[0]?.reachedAt).toBeCloseTo(8000 / statements);
  });

  test.each([
    [forwarding, 5],
    [routing, 6],
  ])("gets the statements of all regions' events: %j", (mode, statements) => {
    const writers = writersOf(assessRegions(mode, { requestsPerSecond: 0, eventsPerSecond: 100 }));
    expect(writers[0]?.reachedAt).toBeCloseTo(8000 / (100 * statements));
  });

  test.each(modes)("of another region counts if it is smaller, or the only one that is assessed: %j", (mode) => {
    const load = { writePercent: 100 };
    const smaller = writersOf(assessRegions({ ...mode, classes: { "ap-south": "db.r8g.large" } }, load));
    expect(smaller.map(({ what, reachedAt }) => [what, reachedAt])).toEqual([
      ["database: one writer for all regions, with 2 vCPU, after a failover", 2],
      ["database: one writer for all regions, with 8 vCPU", 8],
    ]);
    expect(writersOf(assessRegions({ ...mode, assessed: ["ap-south"] }, load))).toMatchObject([{ reachedAt: 8 }]);
  });

  test("grows to a class that exists, and then only by keyspaces", () => {
    const [writer] = writersOf(assessRegions(routing, { requestsPerSecond: 3800, writePercent: 100 }));
    expect(writer?.changes.slice(1, 3)).toEqual([
      "a writer with 38 vCPU: instanceClass db.r8g.12xlarge, or divide the data into keyspaces, each with an ownCluster",
      "a writer with 380 vCPU, but the largest class has 192: divide the data into keyspaces, each with an ownCluster",
    ]);
  });

  test("of a class without a price has its limit, and a price that the report calls an estimate", () => {
    const assessment = assessRegions({ ...routing, classes: { "us-east": "db.x2g.large" }, assessed: ["us-east"] });
    expect(writersOf(assessment)[0]?.what).toContain("2 vCPU");
    expect(assessment.unpriced.filter(({ type }) => type.startsWith("aws:rds"))).toEqual([]);
    expect(quantityOf(assessment, "us-east-1", "db.x2g.large, at the price of db.r8g with as much memory")).toBe(
      2 * 730,
    );
    expect(assessment.notes).toContainEqual(expect.stringContaining("A class of Aurora without a price"));
  });

  test("takes a quarter of its sessions from regions that forward", () => {
    const forwarded = (setup: Setup) => assessRegions(setup).quotas.filter(({ what }) => what.includes("forward"));
    // 100 pods of catalog and 200 of order, with 5 connections each.
    const exceeded = { needed: 1500, capacity: 1250, change: expect.stringContaining("writeForwarding") as string };
    expect(forwarded(forwarding)).toMatchObject([exceeded]);
    expect(forwarded({ ...forwarding, assessed: ["us-east"] })).toMatchObject([exceeded]);
    expect(forwarded(routing)).toEqual([]);
    expect(assessRegions(routing).quotas).toContainEqual(
      expect.objectContaining({ region: "us-east-1", needed: 1500, capacity: 5000, change: undefined }),
    );
  });
});

describe("without forwarding", () => {
  const answers = (assessment: Assessment): number[] =>
    regions.map(({ aws }) => quantityOf(assessment, aws, "answers to the internet"));

  test("the writer's region answers the writes, and the reads of the primary", () => {
    const [writer = 0, reader = 0] = answers(assessRegions(routing));
    // The other keeps half of catalog's reads.
    expect(reader / (writer + reader)).toBeCloseTo(0.5 * 0.5 * 0.9);
    const [moved = 0, left = 0] = answers(assessRegions({ ...routing, writerRegion: "ap-south" }));
    expect([moved, left]).toEqual([reader, writer]);
  });

  test("it also answers the reads of a service whose only store is a cache", () => {
    const variables = { ...nearReads, CACHE_PROFILE: "private" };
    expect(answers(assessRegions({ ...routing, variables }))).toEqual(answers(assessRegions(routing)));
  });

  test("each request is answered once", () => {
    const share = fc.integer({ min: 0, max: 100 });
    fc.assert(
      fc.property(share, share, share, (writePercent, visitors, requestsPercent) => {
        const load = { writePercent, regions: { "us-east": visitors }, services: { order: { requestsPercent } } };
        const [writer = 0, reader = 0] = answers(assessRegions(routing, load));
        expect(writer + reader).toBeCloseTo((1000 * 730 * 3600 * 20) / 1e6, 2);
      }),
      { numRuns: 10 },
    );
  });

  test("the writer's region handles all events, and the others get their replicas", () => {
    const assessment = assessRegions(routing, { requestsPerSecond: 0, eventsPerSecond: 1400 });
    const gigabytes = (1400 * 730 * 3600) / 1e6;
    expect(regions.map(({ aws }) => quantityOf(assessment, aws, "data copied"))).toEqual([0, gigabytes]);
    expect(regions.map(({ aws }) => quantityOf(assessment, aws, "data written"))).toEqual([gigabytes, gigabytes]);
    // 14 vCPU, in pods that are full at 0.7.
    expect(limitOf(assessment, "us-east-1", "order: 200 pods")?.reachedAt).toBeCloseTo(10);
  });

  test("the next region must carry the writes, and the lost region's visitors", () => {
    const assessment = assessRegions(routing);
    // All 1,000 requests reach catalog, and take 10 ms of CPU.
    expect(limitOf(assessment, "ap-south-1", "catalog: 100 pods")).toMatchObject({
      what: "catalog: 100 pods at most, after a failover",
      reachedAt: expect.closeTo(7) as number,
    });
    expect(limitOf(assessRegions(forwarding), "ap-south-1", "catalog: 100 pods")?.reachedAt).toBeCloseTo(14);
  });
});

describe("calls in flight", () => {
  /** Ten orders a second in each region, and nothing else. */
  const orders = { requestsPerSecond: 20, writePercent: 100, services: { order: { requestsPercent: 100 } } };

  test("of forwarded writes fill a pod's connections at two a second", () => {
    const pool = limitOf(assessRegions(forwarding, orders), "ap-south-1", "order: 2 connections");
    expect(pool?.what).toBe("order: 2 connections to its database in each of 6 pods");
    expect(((pool?.reachedAt ?? 0) * 10) / 6).toBeCloseTo(2, 1);
    expect(pool?.changes[1]).toBe("at least 50 pods, or database.aurora.writeForwarding: false");
  });

  test.each([
    ["gateway: 20 calls in flight to order in each of 3 pods", 60],
    ["order: 10 calls in flight to catalog in each of 6 pods", 60],
    ["order: 20 requests in flight in each of 6 pods", 120],
  ])("are the rate times the far latency: %s", (what, capacity) => {
    expect(limitOf(assessRegions(forwarding, orders), "ap-south-1", what)?.reachedAt).toBeCloseTo(capacity / 10.65);
  });

  test("don't include the way of a request that is sent on whole", () => {
    const gateway = limitOf(assessRegions(routing, orders), "us-east-1", "gateway: 20 calls in flight to order");
    expect(gateway?.reachedAt).toBeCloseTo(60 / (20 * 0.1));
  });

  test("get more pods if targetConcurrency is reached before their limit", () => {
    const assessment = assessRegions({ ...forwarding, targetConcurrency: 14 }, orders);
    expect(limitOf(assessment, "ap-south-1", "order: 20 requests")?.what).toContain("in each of 60 pods");
    expect(limitOf(assessment, "ap-south-1", "order: 10 calls")?.what).toContain("in each of 6 pods");
  });

  test("get more pods if the CPU fills first", () => {
    const assessment = assessRegions(routing, { ...orders, writeMilliseconds: 10 });
    expect(limitOf(assessment, "us-east-1", "gateway: 20 calls")?.what).toContain("in each of 100 pods");
  });
});

describe("Kafka's brokers", () => {
  const peak = { messagesPerSecond: 10_000, messageBytes: 4000 };
  const needs = ({ quotas }: Assessment, what: string): number[] =>
    regions.flatMap(({ aws }) => quotas.find((each) => each.region === aws && each.what.includes(what))?.needed ?? []);

  test("hold the partitions of the other regions too", () => {
    const assessment = assessRegions({ ...routing, partitions: 600 });
    expect(needs(assessment, "partition replicas")).toEqual([1206, 1206]);
    expect(exceededQuotaTable(assessment).rows).toEqual([
      [
        "events: partition replicas on each broker, as AWS recommends (it allows 2,000) (ap-south-1, us-east-1)",
        "1,206",
        "1,000",
        "6 brokers of this size, or larger ones",
      ],
    ]);
  });

  test("get the peaks of each region that publishes, which may be too much without a zone", () => {
    const assessment = assessRegions({ ...forwarding, peak });
    expect(needs(assessment, "MB/s written")).toEqual([80, 80]);
    // By order, and by the other region's replicator.
    expect(needs(assessment, "MB/s read")).toEqual([80, 80]);
    const exceeded = assessment.quotas.filter(({ what, change }) => what.includes("MB/s") && change !== undefined);
    expect(exceeded.map(({ what, capacity }) => [what, capacity])).toEqual(
      regions.map(() => ["events: MB/s written at the topics' peaks, with a zone lost", 62.4]),
    );
    expect(needs(assessRegions({ ...routing, peak }), "MB/s written")).toEqual([40, 40]);
  });

  test("have the same quotas in a plan's warning", () => {
    const types = { small: "large", medium: "xlarge", large: "4xlarge" };
    const assessed = Object.entries(types).map(([size, type]) => {
      const quota = expressQuotas[`express.m7g.${type}`];
      return [size, { recommended: quota?.recommendedPartitions, most: quota?.mostPartitions }];
    });
    expect(Object.fromEntries(assessed)).toEqual(partitionQuotas);
  });
});

describe("without the writer's region", () => {
  const lossOf = ({ losses }: Assessment, id = "region us-east-1") => losses.find((loss) => loss.id === id);

  test("forwarded writes fail, and so do strong reads", () => {
    const assessment = assessRegions(forwarding);
    expect(lossOf(assessment)?.share).toBeCloseTo(0.1 + 0.5 * 0.9);
    expect(lossOf(assessment)?.recovery).toBe(
      "writes (10 % of the requests) fail, and events wait, until a person promotes ap-south-1; " +
        "reads of order fail too, because each read with consistency: strong asks the writer; " +
        "reads of catalog go on in the other regions; the last writes may be lost",
    );
    expect(headline(assessment)).toContain("region us-east-1 (55 %)");
    expect(lossOf(assessment, "region ap-south-1")).toMatchObject({ share: 0, singlePoint: undefined });
  });

  test("without forwarding, writes fail, and so do reads of the primary", () => {
    const loss = lossOf(assessRegions(routing));
    expect(loss?.share).toBeCloseTo(0.1 + 0.5 * 0.9);
    expect(loss?.recovery).toContain("reads of order fail too, because each read with reads: primary asks the writer");
    expect(loss?.recovery).toContain("reads of catalog go on");
  });

  test("the first writer takes over again after a failover", () => {
    const assessment = assessRegions({ ...routing, writerRegion: "ap-south" });
    expect(lossOf(assessment)?.share).toBe(0);
    expect(lossOf(assessment, "region ap-south-1")?.recovery).toContain("until a person promotes us-east-1");
  });

  test("a region that is assessed alone loses its writes too", () => {
    expect(lossOf(assessRegions({ ...routing, assessed: ["ap-south"] }))?.share).toBeCloseTo(0.1 + 0.5 * 0.9);
  });

  test("or only its database, the other regions' requests fail with it", () => {
    expect(lossOf(assessRegions(forwarding), "store us-east-1/database")?.share).toBeCloseTo(0.5 + 0.5 * 0.55);
    expect(lossOf(assessRegions(routing), "store us-east-1/database")?.share).toBeCloseTo(1 - 0.225);
  });
});

test("a canary's Rollout and its Deployment are one service", () => {
  const deployment: Entry = ["web", "kubernetes:apps/v1:Deployment", object("apps/v1", "web", { replicas: 0 })];
  const spec = { replicas: 3, workloadRef: { kind: "Deployment", name: "web" } };
  const argo = "argoproj.io/v1alpha1";
  const { nodes, lines } = assessState([
    deployment,
    ["rollout", `kubernetes:${argo}:Rollout`, object(argo, "web", spec)],
  ]);
  expect(nodes.map(({ id }) => id)).toEqual(["service web"]);
  expect(lines.map(({ resource }) => resource)).not.toContain("rollout");
});
