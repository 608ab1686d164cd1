import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort } from "../../cli/rehearsal/shared/ports";
import type { createService, Service } from "../../runtime/service";
import { cacheVariables, startRedis } from "../e2e/runtime/redis";
import { sourceOf } from "../harness/libraries";
import { settingsOf } from "../runtime/service/fixture";

// Prints the CPU time of `service.cached` for a value in memory. The contenders take turns in one process.

const rounds = 9;
const roundMicroseconds = 100_000;
const keys = Array.from({ length: 100 }, (_, index) => `product-${index}`);

const contenders = [
  { name: "0.5.0", library: "0.5.0", isJson: false },
  { name: "shared objects", library: "current", isJson: false },
  { name: "JSON values", library: "current", isJson: true },
];

const products = (length: number): object[] =>
  Array.from({ length }, (_, id) => ({ id, name: `Product number ${id}`, cents: 1_999, isInStock: true }));

function start({ name, library, isJson }: (typeof contenders)[number], redisPort: number): Promise<Service> {
  const entry = join(sourceOf(library), "service/index.ts");
  const runtime = createRequire(__filename)(entry) as { createService: typeof createService };
  const environment = {
    ...cacheVariables({ redisPort }),
    CACHE_GENERATION_SECONDS: "300",
    CACHE_JSON_VALUES: String(isJson),
    OMEGA_SERVICE: JSON.stringify(settingsOf({ version: name, port: undefined })),
  };
  return runtime.createService({ environment, log: () => undefined }).start();
}

async function microsecondsPerHit(service: Service, value: unknown): Promise<number> {
  const load = async (): Promise<unknown> => value;
  for (const key of keys) {
    await service.forget(key);
    await service.cached(key, load);
  }
  const before = process.cpuUsage();
  for (let hits = keys.length; ; hits += keys.length) {
    for (const key of keys) await service.cached(key, load);
    const { user, system } = process.cpuUsage(before);
    if (user + system >= roundMicroseconds) return (user + system) / hits;
  }
}

async function compare(services: Service[], value: unknown): Promise<void> {
  const times = services.map((): number[] => []);
  for (let round = 0; round < rounds; round += 1) {
    for (const [index, service] of services.entries()) {
      times[index]?.push(await service.within({}, () => microsecondsPerHit(service, value)));
    }
  }
  const medians = times.map((each) => each.sort((one, other) => one - other)[Math.floor(rounds / 2)]);
  const cells = contenders.map(({ name }, index) => `${name} ${medians[index]?.toFixed(2)} µs`);
  console.log(`${JSON.stringify(value).length} bytes: ${cells.join(", ")}`);
}

async function main(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "omega-cache-hit-"));
  const port = await freePort();
  const redis = await startRedis(folder, port);
  const services: Service[] = [];
  try {
    for (const contender of contenders) services.push(await start(contender, port));
    for (const length of [1, 15, 730]) await compare(services, products(length));
  } finally {
    await Promise.all(services.map((service) => service.stop()));
    await redis.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

void main();
