import { DurableObject } from "cloudflare:workers";
import type { Bindings, Grant, LimiterNamespace, SweptStores, UnusedTokens } from "./bindings";
import type { CentreCache } from "./edge-cache";
import { Edge } from "./edge";
import { sweepFiles } from "./file-sweep";
import { failure } from "./problems";
import { replay, type RetryBatch } from "./replay";
import settings from "./settings.js";
import { SlidingWindow } from "./sliding-window";

declare const caches: { default: CentreCache };

let edge: Edge | undefined;

export default {
  async fetch(request: Request, bindings: Bindings, invocation: ExecutionContext): Promise<Response> {
    edge ??= new Edge(settings, bindings, caches.default);
    try {
      return await edge.answer(request, {
        limiters: invocation.exports.TenantLimiter,
        waitUntil: (promise) => invocation.waitUntil(promise),
      });
    } catch (error) {
      return failure(error);
    }
  },
  async queue(batch: RetryBatch, bindings: Bindings, invocation: ExecutionContext): Promise<void> {
    await replay(batch, settings, bindings, { waitUntil: (promise) => invocation.waitUntil(promise) });
  },
  async scheduled({ scheduledTime }: { scheduledTime: number }, stores: SweptStores): Promise<void> {
    if (settings.files !== undefined) await sweepFiles(stores, settings.files.keepDays, scheduledTime);
  },
};

interface ExecutionContext {
  waitUntil(promise: Promise<unknown>): void;
  /**
   * Not a binding: Cloudflare refuses a version that binds a class before another one with the class was deployed (error
   * 100406). https://developers.cloudflare.com/workers/runtime-apis/context/#exports
   */
  exports: { TenantLimiter: LimiterNamespace };
}

/** The counter of a tenant's requests, one in the whole world. If it is lost, one minute is forgotten. */
export class TenantLimiter extends DurableObject {
  private readonly window = new SlidingWindow();

  lease(tokens: number, requestsPerMinute: number, unused?: UnusedTokens): Grant {
    return this.window.lease(tokens, requestsPerMinute, Date.now(), unused);
  }
}
