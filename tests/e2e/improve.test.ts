import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { improve, type Improvement } from "../../cli/assess/improve";
import { Prometheus } from "../../cli/assess/improve/prometheus";
import { improvementReport } from "../../cli/assess/improve/report";
import { commandFile, projectRoot } from "../../cli/shared/paths";
import { plannedFile } from "../stacks/planned";
import type { RunningProgram } from "../../cli/rehearsal/shared/processes";
import { cacheMetrics, fallbackMetrics } from "./improve-library";
import { prometheusWith, type Traffic } from "./improve-traffic";
import { run, succeeded } from "./support";

jest.setTimeout(600_000);

const days = 8;
const stackFile = `config:
  omega:cache: {}
  omega:database:
    engine: external
    keyspaces: [{ name: shop }]
    external:
      product: other
      dialect: postgresql
      writerHost: db.example.com
      port: 5432
      username: shop
      password: { name: database, key: password }
      connectionBudget: 100
  omega:services:
    # Calls all others.
    - name: front
      image: registry.example.com/front:1.0.0
      cache: {}
      dependencies:
        - { service: slow, timeoutMilliseconds: 1000 } # reports
        - { service: quick, timeoutMilliseconds: 1000 }
        - service: broken # for years
          fallbacks: [spare]
        - { service: fine }
        - { service: full, timeoutMilliseconds: 1000 }
        - { service: hot, timeoutMilliseconds: 1000 }
        - { service: mended, timeoutMilliseconds: 1000 }
    - { name: slow, image: "registry.example.com/slow:1.0.0" }
    - { name: quick, image: "registry.example.com/quick:1.0.0" }
    - { name: broken, image: "registry.example.com/broken:1.0.0" }
    - { name: fine, image: "registry.example.com/fine:1.0.0", replicas: { min: 2, max: 10 } }
    - { name: full, image: "registry.example.com/full:1.0.0" }
    - { name: hot, image: "registry.example.com/hot:1.0.0" }
    - { name: mended, image: "registry.example.com/mended:1.0.0" }
    - name: wide
      image: registry.example.com/wide:1.0.0
      replicas: { max: 20 }
    - name: narrow
      image: registry.example.com/narrow:1.0.0
      replicas:
        min: 2 # at night
        max: 4
    - name: orders
      image: registry.example.com/orders:1.0.0
      database: { keyspace: shop }
    - name: ledger
      image: registry.example.com/ledger:1.0.0
      replicas: { min: 2, max: 8 }
      database: { keyspace: shop, connectionsPerReplica: 10 }
    - { name: spare, image: "registry.example.com/spare:1.0.0" }
    - { name: noisy, image: "registry.example.com/noisy:1.0.0" }
    - { name: bursty, image: "registry.example.com/bursty:1.0.0" }
    - { name: down, image: "registry.example.com/down:1.0.0" }
    - name: patient
      image: registry.example.com/patient:1.0.0
      breaker: { consecutiveFailures: 100 }
`;

const byDay = (night: number, day: number) => (_: number, hour: number) => (hour >= 8 && hour < 18 ? day : night);
const always = (value: number) => () => value;

const atNoon = (value: number) => (_: number, hour: number) => (hour === 12 ? value : 0);

const cached = {
  prices: { hits: 70, misses: 30, missSeconds: 12, unchanged: 30, keys: 40 },
  // Too many to preload, and too quick to be worth it.
  profiles: { hits: 70, misses: 30, missSeconds: 12, keys: 5_000 },
  labels: { hits: 70, misses: 30, missSeconds: 0.3, keys: 40 },
};

const before: Traffic = {
  breakers: {
    noisy: { failed: always(20), ejected: always(2) },
    bursty: { failed: atNoon(3), ejected: atNoon(2) },
    down: { failed: atNoon(100), ejected: atNoon(2) },
    patient: { failed: atNoon(100), ejected: always(0) },
  },
  library: {},
  calls: [
    { callee: "slow", milliseconds: 1000, cutOff: always(2) },
    { callee: "quick", milliseconds: 250 },
    { callee: "broken", milliseconds: 2500, retries: { repeated: 10, successful: 0 } },
    { callee: "fine", milliseconds: 2500, retries: { repeated: 2, successful: 1 } },
    { callee: "full", milliseconds: 1000, cutOff: always(2), refused: 1 },
    { callee: "hot", milliseconds: 1000, cutOff: always(2), cpu: 0.97 },
    { callee: "mended", milliseconds: 1000, cutOff: (day) => (day < days - 1 ? 2 : 0) },
  ],
  replicas: {
    fine: { running: byDay(2, 5), min: 2, max: 10 },
    wide: { running: byDay(3, 8), min: 2, max: 20 },
    narrow: { running: byDay(2, 4), min: 2, max: 4 },
    ledger: { running: byDay(2, 8), min: 2, max: 8 },
  },
  connections: { orders: byDay(2, 5) },
};

/** With the settings that the advice leads to, and what was ill repaired. */
const after: Traffic = {
  breakers: {
    noisy: { failed: always(20), ejected: always(0) },
    // The breaker isolates one bad replica, as it should.
    bursty: { failed: atNoon(3), ejected: atNoon(1) },
  },
  library: { front: cacheMetrics({ prices: { hits: 100, unchanged: 2, keys: 40 } }) },
  calls: before.calls.map(({ callee, milliseconds }) => ({
    ...{ callee, milliseconds },
    retries: { repeated: 2, successful: 1 },
  })),
  replicas: {
    fine: { running: byDay(2, 5), min: 2, max: 10 },
    wide: { running: byDay(3, 8), min: 3, max: 20 },
    narrow: { running: byDay(2, 5), min: 2, max: 6 },
    ledger: { running: byDay(2, 6), min: 2, max: 8 },
  },
  connections: { orders: byDay(2, 6) },
};

const folder = mkdtempSync(join(tmpdir(), "omega-improve-"));
const stacks = join(folder, "stacks");
const programs: RunningProgram[] = [];
let addresses: { before: string; after: string };

beforeAll(async () => {
  mkdirSync(stacks);
  writeFileSync(join(stacks, "Pulumi.shop.yaml"), stackFile);
  writeFileSync(join(stacks, "Pulumi.other.yaml"), stackFile);
  const start = async (name: string, traffic: Traffic) => {
    mkdirSync(join(folder, name));
    const { address, program } = await prometheusWith(traffic, days, join(folder, name));
    programs.push(program);
    return address;
  };
  before.library.front = `${await fallbackMetrics()}${cacheMetrics(cached)}`;
  addresses = { before: await start("before", before), after: await start("after", after) };
});

afterAll(async () => {
  await Promise.all(programs.map((program) => program.stop()));
  rmSync(folder, { recursive: true });
});

const improvements = new Map<string, Promise<Improvement>>();

/** Once for all tests that ask the same. */
function improved(address: string, stack = "shop", window = days): Promise<Improvement> {
  const question = `${address} ${stack} ${window}`;
  const prometheus = new Prometheus(address, undefined);
  const found =
    improvements.get(question) ?? improve({ directory: stacks, stack, prometheus, days: window, plan: plannedFile });
  improvements.set(question, found);
  return found;
}

test("each kind of advice appears once, and what is healthy or overloaded stays", async () => {
  const { advice, kept } = await improved(addresses.before);
  expect(advice.map(({ of, path, old, new: value }) => [of, path, old, value])).toEqual([
    ["all services", "cache.tiers.regionalSeconds", 3600, 5400],
    ["front → slow", "services[0].dependencies[0].timeoutMilliseconds", 1000, 1500],
    ["front → quick", "services[0].dependencies[1].timeoutMilliseconds", 1000, 500],
    ["front → broken", "services[0].dependencies[2].retries", 2, 1],
    ["wide", "services[8].replicas.min", 2, 3],
    ["narrow", "services[9].replicas.max", 4, 6],
    ["orders", "services[10].database.connectionsPerReplica", 5, 7],
    ["noisy", "services[13].breaker.consecutiveFailures", 5, 7],
    ["bursty", "services[14].breaker.ejectionSeconds", 30, 15],
    ["patient", "services[16].breaker.consecutiveFailures", 100, 50],
  ]);
  // 14,400 calls a day, and Prometheus interpolates.
  const evidence = advice.map(({ windowDays, samples, isPreliminary }) => [
    windowDays,
    Math.floor(samples / 1000),
    isPreliminary,
  ]);
  expect(evidence.slice(1, 4)).toEqual(Array(3).fill([days, 115, false]));
  expect(kept.map(({ of, reason }) => [of, reason])).toEqual([
    ["front → full", expect.stringContaining("overloaded")],
    ["front → hot", expect.stringContaining("overloaded")],
    ["front → mended", expect.stringContaining("the last one doesn't")],
    ["ledger", expect.stringContaining("connectionBudget")],
  ]);
});

test("a fallback that never helps and values to preload are named with their evidence, and no others", async () => {
  const improvement = await improved(addresses.before);
  const { suggestions } = improvement;
  expect(suggestions.map(({ of, path, windowDays, text }) => [of, path, windowDays, text])).toEqual([
    [
      ...["front → broken", "services[0].dependencies[2].fallbacks[0]", days],
      expect.stringMatching(/^fix or remove the fallback spare: 0 of 11,5\d\d tries succeeded/),
    ],
    [
      ...["front", "services[0].cache", days],
      'preload the cached values "prices", up to 40 keys: 30 % of their reads wait 400 ms for a load',
    ],
  ]);
  for (const part of suggestions.flatMap(({ text, queries }) => [text, ...queries])) {
    expect(improvementReport(improvement)).toContain(part);
  }
});

test("a few days make advice preliminary", async () => {
  const { advice } = await improved(addresses.before, "shop", 3);
  expect(advice).toHaveLength(10);
  expect(advice.filter(({ isPreliminary }) => !isPreliminary)).toEqual([]);
});

test("each query can be asked again by hand", async () => {
  const { advice, suggestions } = await improved(addresses.before, "shop", 3);
  const prometheus = new Prometheus(addresses.before, undefined);
  for (const query of [...advice, ...suggestions].flatMap(({ queries }) => queries)) {
    expect([query, (await prometheus.query(query)).length > 0]).toEqual([query, true]);
  }
});

test("the command writes a patch that git and patch take; with its settings there is nothing more to learn", async () => {
  const out = join(folder, "out");
  const main = join(projectRoot, "index.ts");
  writeFileSync(join(stacks, "Pulumi.yaml"), JSON.stringify({ name: "omega", runtime: "nodejs", main }));
  const command = (address: string) =>
    succeeded(
      run(
        process.execPath,
        [commandFile, "improve", "--stack", "shop", "--prometheus", address, "--days", String(days), "--out", out],
        { cwd: stacks },
      ),
    );
  expect(await command(addresses.before)).toContain("git apply");
  const patch = join(out, "shop.patch");
  const copy = join(folder, "copy");
  cpSync(stacks, copy, { recursive: true });
  await succeeded(run("patch", ["-p1", "-i", patch], { cwd: copy }));
  await succeeded(run("git", ["apply", patch], { cwd: stacks }));
  const changed = readFileSync(join(stacks, "Pulumi.shop.yaml"), "utf8");
  expect(readFileSync(join(copy, "Pulumi.shop.yaml"), "utf8")).toBe(changed);
  const lines = stackFile.split("\n");
  expect(changed.split("\n").filter((line) => !lines.includes(line))).toEqual([
    "  omega:cache: { tiers: { regionalSeconds: 5400 } }",
    "        - { service: slow, timeoutMilliseconds: 1500 } # reports",
    "        - { service: quick, timeoutMilliseconds: 500 }",
    "          retries: 1",
    "      replicas: { max: 20, min: 3 }",
    "        max: 6",
    "      database: { keyspace: shop, connectionsPerReplica: 7 }",
    '    - { name: noisy, image: "registry.example.com/noisy:1.0.0", breaker: { consecutiveFailures: 7 } }',
    '    - { name: bursty, image: "registry.example.com/bursty:1.0.0", breaker: { ejectionSeconds: 15 } }',
    "      breaker: { consecutiveFailures: 50 }",
  ]);

  expect(await command(addresses.after)).toContain("Nothing to learn");
  expect(existsSync(patch)).toBe(false);
});

test("a stack that this Prometheus doesn't know is refused", async () => {
  await expect(improved(addresses.before, "other")).rejects.toThrow(
    "Prometheus has metrics, but none of the namespaces of other (other)",
  );
});
