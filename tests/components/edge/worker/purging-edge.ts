import { pathOwners } from "../../../../components/builder/edge-owners";
import type { RoutedService } from "../../../../components/builder/edge-routes";
import type { DurableStorage, Invocation } from "../../../../components/edge/worker/bindings";
import { StoredPurger } from "../../../../components/edge/worker/purger";
import { apiHost, PurgeApi } from "../../../harness/cloudflare/purge-api";
import { type Mocks, mockedEdge, mockedSettings, type Visit } from "./mocked-edge";

const bindings = { PURGE_ZONE_ID: "zone", PURGE_TOKEN: "token" };

class MemoryStorage implements DurableStorage {
  alarm: number | null = null;
  private readonly entries = new Map<string, unknown>();

  async get<Value>(key: string): Promise<Value | undefined> {
    return structuredClone(this.entries.get(key)) as Value | undefined;
  }

  async list<Value>({ prefix, end, limit }: Parameters<DurableStorage["list"]>[0]): Promise<Map<string, Value>> {
    const keys = [...this.entries.keys()].filter((key) => key.startsWith(prefix) && (end === undefined || key < end));
    const first = keys.sort().slice(0, limit);
    return new Map(first.map((key) => [key, structuredClone(this.entries.get(key)) as Value]));
  }

  async put(key: string, value: unknown): Promise<void> {
    this.entries.set(key, structuredClone(value));
  }

  async delete(key: string): Promise<boolean> {
    return this.entries.delete(key);
  }

  async deleteAll(): Promise<void> {
    this.entries.clear();
  }

  async getAlarm(): Promise<number | null> {
    return this.alarm;
  }

  async setAlarm(time: number): Promise<void> {
    this.alarm = time;
  }
}

export interface PurgingMocks extends Pick<Mocks, "region" | "behaviour"> {
  services: (RoutedService & { name: string })[];
}

/** Two data centres of the Worker's code in this process, with their purger and the stand-in for Cloudflare's API. */
export class PurgingEdge {
  readonly api = new PurgeApi(bindings.PURGE_ZONE_ID, bindings.PURGE_TOKEN);
  readonly centres: [Visit, Visit];
  readonly invocation: Invocation;
  private readonly storage = new MemoryStorage();
  private readonly mocks: Mocks;
  private purger: StoredPurger;

  constructor({ services, region, behaviour }: PurgingMocks) {
    const limiters = { idFromName: () => "", get: () => this.purger };
    this.invocation = { limiters, waitUntil: () => undefined } as unknown as Invocation;
    this.mocks = {
      services,
      region: (request) => (new URL(request.url).host === apiHost ? this.askApi(request) : region(request)),
      behaviour: { ...behaviour, owners: pathOwners(services) },
      invocation: this.invocation,
    };
    this.purger = this.newPurger();
    this.centres = [this.newCentre("near"), this.newCentre("far")];
  }

  get settings(): ReturnType<typeof mockedSettings> {
    return mockedSettings(this.mocks);
  }

  get isIdle(): boolean {
    return this.storage.alarm === null;
  }

  /** Runs the purger's alarm, if it is due. */
  async tick(): Promise<void> {
    if (this.storage.alarm === null || Date.now() < this.storage.alarm) return;
    this.storage.alarm = null;
    await this.purger.round();
  }

  /** Only the storage is left, as after a new version. */
  restartPurger(): void {
    this.purger = this.newPurger();
  }

  private newPurger(): StoredPurger {
    return new StoredPurger({ ...this.settings, version: "1" }, this.storage, bindings);
  }

  private newCentre(name: string): Visit {
    const onPut: Mocks["onPut"] = (key, tags, remove) => this.api.stored(`${name} ${key}`, tags, remove);
    return mockedEdge({ ...this.mocks, onPut });
  }

  private async askApi(request: Request): Promise<Response> {
    const { url, headers } = request;
    const body = await request.text();
    return new Response(...(await this.api.answer({ url, authorization: headers.get("authorization"), body })));
  }
}
