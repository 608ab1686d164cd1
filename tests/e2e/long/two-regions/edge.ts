import { setTimeout as sleep } from "node:timers/promises";
import { type Miniflare, type Request, type RequestInit, Response } from "miniflare";
import type { PlannedResource } from "../../../../cli/plan/plan";
import { fillStores } from "../../../../examples/shop/run/stores";
import { startWorker } from "../../../../examples/shop/run/worker";
import type { PurgeApi } from "../../../harness/cloudflare/purge-api";
import { PurgedCache, reportingTags } from "../../../harness/cloudflare/purged-cache";
import { issuer } from "./gateway";
import { roundTripMilliseconds } from "./link";
import type { Planned } from "./planned";
import type { Region } from "./region";

interface Module {
  name: string;
  contentBase64: string;
}

interface Consumer {
  deadLetterQueue: string;
  settings: { batchSize: number; maxRetries: number };
}

/** Cloudflare answers 522 when an origin has been silent for so long. */
const silenceMilliseconds = 19_000;
const deadLettersHost = "dead-letters.test";

/** Cloudflare's data centre beside a region: the planned Worker in workerd, with its own cache and queue. */
export class DataCentre {
  /** Idempotency keys of the writes in the queue of dead letters. */
  readonly deadLetters = new Set<string>();
  /** By path and query: what became of the Worker's last request to each region. */
  private readonly outcomes = new Map<string, Map<string, string>>();
  private runtime: Miniflare | undefined;
  private location: object = {};
  private readonly cache: PurgedCache;

  /**
   * @param regions those that run. The sample's others refuse each connection
   * @param hasPurger Cloudflare runs one purger, but each workerd has its own. The others reach no region
   */
  constructor(
    readonly name: string,
    private readonly regions: readonly Region[],
    api: PurgeApi,
    private readonly hasPurger: boolean,
  ) {
    this.cache = new PurgedCache(api, () => this.runtime);
  }

  async start(planned: Planned): Promise<void> {
    await this.stop();
    const [consumer] = planned.all<Consumer>("QueueConsumer");
    if (consumer === undefined) throw new Error("The edge has no queue.");
    const { deadLetterQueue, settings } = consumer;
    const queueConsumers = {
      [deadLetterQueue.replace(/-dead-letters$/, "")]: {
        maxBatchSize: settings.batchSize,
        maxRetries: settings.maxRetries,
        deadLetterQueue,
      },
      [deadLetterQueue]: {},
    };
    const resources = planned.resources.map((resource) =>
      reportingDeadLetters(reportingTags(resource), deadLetterQueue),
    );
    this.runtime = await startWorker(
      resources,
      async ({ regions }) => {
        const own = regions.find(({ name }) => name === this.name);
        this.location = { latitude: String(own?.latitude), longitude: String(own?.longitude) };
        return {};
      },
      (request) => this.outbound(request),
      { queueConsumers },
    );
  }

  /** Takes the values of an update. */
  async follow({ resources }: Planned): Promise<void> {
    if (this.runtime !== undefined) await fillStores(this.runtime, resources);
  }

  /** As a visitor near this data centre. */
  fetch(path: string, init: RequestInit): Promise<Response> {
    if (this.runtime === undefined) throw new Error("The edge isn't started.");
    return this.runtime.dispatchFetch(`https://api.shop.example${path}`, { ...init, cf: this.location });
  }

  /** The edge's own 503 hides what the regions said. */
  whyFailed(path: string): string {
    const outcomes = [...(this.outcomes.get(path) ?? [])].map(([region, outcome]) => `${region}: ${outcome}`);
    return outcomes.join("; ") || "no request has reached a region";
  }

  async stop(): Promise<void> {
    await this.runtime?.dispose();
    this.runtime = undefined;
  }

  /** Nothing that the Worker fetches leaves this process. */
  private async outbound(request: Request): Promise<Response> {
    const { origin, host } = new URL(request.url);
    const body = Buffer.from(await request.arrayBuffer());
    if (origin === issuer.name) return new Response(issuer.jwks);
    const ofCloudflare = await this.cache.answer(request, body.toString());
    if (ofCloudflare !== undefined) return ofCloudflare;
    if (host === deadLettersHost) {
      const { headers } = JSON.parse(body.toString()) as { headers: [string, string][] };
      this.deadLetters.add(String(new Map(headers).get("idempotency-key")));
      return new Response();
    }
    const region = this.regions.find(({ name }) => host.startsWith(`origin-${name}.`));
    const isOfSparePurger = !this.hasPurger && request.headers.has("x-forwarded-server");
    if (region === undefined || isOfSparePurger) return new Response(null, { status: 521 });
    const travel = () => (region.name === this.name ? undefined : sleep(roundTripMilliseconds / 2));
    await travel();
    const answer = await this.askGateway(region, request, body);
    const isLost = answer === undefined || region.gateway === undefined;
    if (isLost) return sleep(silenceMilliseconds, new Response(null, { status: 522 }), { ref: false });
    await travel();
    return answer;
  }

  private async askGateway({ name, gateway }: Region, request: Request, body: Buffer): Promise<Response | undefined> {
    const { pathname, search } = new URL(request.url);
    const outcomes = this.outcomes.get(pathname + search) ?? new Map<string, string>();
    this.outcomes.set(pathname + search, outcomes);
    outcomes.set(name, "no answer");
    const began = performance.now();
    const answer = await gateway?.answer(request, body);
    if (answer === undefined) return undefined;
    const milliseconds = Math.round(performance.now() - began);
    const reason = answer.status < 500 ? "" : `: ${await answer.clone().text()}`;
    outcomes.set(name, `${answer.status} after ${milliseconds} ms${reason}`);
    return answer;
  }
}

/** Only a Worker can read a queue. So the planned one runs inside another, which sends the dead letters to the test. */
function reportingDeadLetters(resource: PlannedResource, queue: string): PlannedResource {
  if (!resource.type.endsWith(":WorkerVersion")) return resource;
  const [bundle, ...others] = resource.props.modules as [Module, ...Module[]];
  const source = `
    import worker from "./${bundle.name}";
    export * from "./${bundle.name}";
    export default {
      ...worker,
      async queue(batch, ...more) {
        if (batch.queue !== "${queue}") return worker.queue(batch, ...more);
        for (const { body } of batch.messages) {
          await fetch("https://${deadLettersHost}", { method: "POST", body: JSON.stringify(body) });
        }
      },
    };`;
  const outer = { name: "outer.js", contentBase64: Buffer.from(source).toString("base64") };
  return { ...resource, props: { ...resource.props, modules: [outer, ...others, bundle] } };
}
