import { answerOfrep } from "../../flags/ofrep";
import type { FlagSet } from "../../flags/flag";
import { edgeKeyHeader, edgeTenantHeader, edgeTierHeader } from "../../gateway/headers";
import { Access, accessRefusal } from "./access";
import { answerFrom, answerTo, internalHeaders, type KeptAnswer, readerHeaders, setLifetime, timesOf } from "./answers";
import type { Bindings, EdgeRoute, EdgeSettings, Invocation, LiveSettings, ModuleSettings } from "./bindings";
import { Breaker } from "./breaker";
import { BucketPaths } from "./bucket-paths";
import { CachedBucket } from "./cached-bucket";
import { withCors } from "./cors";
import { type CentreCache, EdgeCache } from "./edge-cache";
import { Flights, Landing } from "./flights";
import { lifetimeOf, namesIn } from "./freshness";
import type { KeyDemand } from "./issuer-keys";
import { LimitKeeper } from "./limiter";
import { LiveSettingsReader } from "./live-settings";
import { Lookup, StoreUnavailable } from "./lookup";
import { Memory } from "./memory";
import { askModule, forOneCaller } from "./modules";
import { askRegions, deadlineOf, type RegionalRequest, timeoutsOf } from "./origin";
import { OwnWrites } from "./own-writes";
import { failure, problem, problemOf } from "./problems";
import { Purges } from "./purges";
import { readTargets, regionOrder, visitorLocation, writeCandidates, writeTargets } from "./regions";
import { Releases, type Running, underRelease, withRelease } from "./releases";
import {
  type EdgeRequest,
  forwardedHeaders,
  headerBytes,
  isRead,
  isRepeatable,
  mayWrite,
  moduleOf,
  normalQuery,
  placeOf,
  readRequest,
  routeFor,
  routeKey,
  withTracking,
} from "./requests";
import { mostQueuedBytes, queueWrite } from "./retries";
import { RequestLog, serverTiming, type Telemetry, traceOf } from "./telemetry";
import { type Caller, Tenants } from "./tenants";
import { bearerOf, sha256, Tokens } from "./tokens";
import { hasCookie, missedHeaders } from "./withheld";

const neededHeadersMilliseconds = 60_000;
const neededHeadersBytes = 2 ** 20;

/** Handles the requests of one isolate. */
export class Edge {
  private readonly tenants: Tenants;
  private readonly access: Access;
  private readonly cache: EdgeCache;
  private readonly breaker: Breaker;
  private readonly flights = new Flights();
  /** By address: the headers that its last anonymous answer missed. It saves the next visitors that request. */
  private readonly neededHeaders = new Memory<string[]>(neededHeadersBytes);
  private readonly limits = new LimitKeeper();
  private readonly flags = new Lookup<FlagSet>(10, 1);
  private readonly generations = new Lookup<number>(5, 1);
  private readonly live: LiveSettingsReader;
  private readonly releases: Releases | undefined;
  private readonly purges: Purges | undefined;
  private readonly ownWrites: OwnWrites | undefined;
  private readonly log: RequestLog;

  constructor(
    private readonly settings: EdgeSettings,
    private readonly bindings: Bindings,
    private readonly centre: CentreCache,
  ) {
    const { hosts, authentication, cache, breaker, hitLogSampling } = settings;
    this.tenants = new Tenants(hosts, authentication && new Tokens(authentication, settings.readsTenantLists));
    this.access = new Access(settings);
    this.cache = new EdgeCache(cache, centre);
    this.live = new LiveSettingsReader(settings, bindings.TENANTS);
    this.releases = settings.purgeOnDeploy === true ? new Releases(settings.regions, bindings.TENANTS) : undefined;
    this.purges = settings.owners && new Purges(settings.owners);
    this.breaker = new Breaker(breaker);
    this.log = new RequestLog(hitLogSampling);
    const seconds = settings.soleWriter?.readYourWritesSeconds ?? 0;
    this.ownWrites = seconds > 0 ? new OwnWrites(seconds, centre) : undefined;
  }

  async answer(request: Request, invocation: Invocation): Promise<Response> {
    const telemetry: Telemetry = { startedAt: Date.now() };
    const { routes, limits } = this.settings;
    const read = readRequest(request, limits, (path, host) => routeFor(routes, path, host)?.bodyBytes);
    let answer = read instanceof Response ? read : await this.answerRead(request, read, telemetry, invocation);
    const refusal = problemOf(answer);
    if (refusal !== undefined) telemetry.problem = refusal;
    if (refusal !== undefined || telemetry.region === undefined) {
      const { host, path } = read instanceof Response ? placeOf(request) : read;
      answer = withCors(answer, request, routeFor(routes, path, host)?.cors);
    }
    for (const name of internalHeaders) answer.headers.delete(name);
    answer.headers.append("server-timing", serverTiming(telemetry));
    if (!(read instanceof Response) && !this.settings.hosts.includes(read.host)) {
      // A tenant decides about the subdomains of its own domain.
      answer.headers.set("strict-transport-security", "max-age=31536000");
    }
    this.log.write(telemetry, request, read instanceof Response ? undefined : read, answer.status);
    return answer;
  }

  private async answerRead(
    request: Request,
    read: EdgeRequest,
    telemetry: Telemetry,
    invocation: Invocation,
  ): Promise<Response> {
    const { flagsHost, routes, bypassCookies } = this.settings;
    try {
      if (read.host === flagsHost) {
        telemetry.cache = "flags";
        return await this.answerFlags(request, invocation);
      }
      const route = routeFor(routes, read.path, read.host);
      const module = moduleOf(this.settings, route);
      const demand: KeyDemand = { waitUntil: invocation.waitUntil, isPatient: module !== undefined };
      const caller = await this.tenants.callerOf(request, read, this.bindings, demand);
      if (caller instanceof Response) return caller;
      if (caller.tenant !== undefined && caller.isKnown) telemetry.tenant = caller.tenant.id;
      const bucket = this.bucketFor(request, read, route, invocation);
      // One page has dozens of files, and none of them reaches a service. Only the zone's rule limits them.
      const file = await bucket?.file();
      if (file !== undefined) {
        telemetry.cache = "assets";
        return file;
      }
      const refusal = await this.limited(caller, invocation);
      if (refusal !== undefined) return refusal;
      const denial = module && this.moduleRefusal(request, read, module, caller);
      if (denial !== undefined) return denial;
      const isWrite = mayWrite(read, this.settings.readOnlyPaths);
      const followsWrite = !isWrite && (await this.ownWrites?.hasWritten(request, read.host)) === true;
      const exchange = { request, read, caller, route, module, isWrite, followsWrite, telemetry, invocation };
      const isAnonymous = isShared(exchange) && !hasCookie(request, bypassCookies);
      const usesCache = isAnonymous && this.access.guardsOf(request, read).length === 0;
      const answer = usesCache ? await this.answerReader(exchange) : await this.pass(exchange);
      if (module !== undefined) return forOneCaller(answer, caller);
      return bucket === undefined ? answer : await bucket.orMissing(answer);
    } catch (error) {
      if (!(error instanceof StoreUnavailable)) return failure(error);
      // Neither the tenant nor a flag's value is known now. Callers that read flags have defaults of their own.
      return problem(503, "settings-unavailable", "The edge can't read its settings now.", { "Retry-After": "5" });
    }
  }

  /** No gateway stands behind a module, so only the edge decides who may call it. */
  private moduleRefusal(
    request: Request,
    read: EdgeRequest,
    module: ModuleSettings,
    caller: Caller,
  ): Response | undefined {
    const guards = this.access.guardsOf(request, read);
    // A route may name a module at another path.
    return accessRefusal(request, caller, module.isPublic ? guards : [module, ...guards]);
  }

  /** @returns undefined if the bucket can't have a file for this request */
  private bucketFor(
    request: Request,
    read: EdgeRequest,
    route: EdgeRoute | undefined,
    invocation: Invocation,
  ): BucketPaths | undefined {
    const { version, cache, files, assetsPath } = this.settings;
    const mayHaveFile =
      files === undefined ? read.path.startsWith(assetsPath) : (files.hosts?.includes(read.host) ?? true);
    if (!mayHaveFile) return undefined;
    const prefix = `https://${read.host}/.edge/${version}/files/`;
    const place = { centre: this.centre, prefix, staleIfErrorSeconds: cache.staleIfErrorSeconds };
    const bucket = new CachedBucket(this.bindings.ASSETS, place, invocation);
    return new BucketPaths(bucket, this.settings, request, read, route);
  }

  /** Only the zone's rule limits visitors without a token. If they counted as the tenant, anybody could use up its rate. */
  private async limited({ tenant, isOwn }: Caller, { limiters }: Invocation): Promise<Response | undefined> {
    if (tenant === undefined || !isOwn) return undefined;
    const { id, requestsPerMinute, dataRegion } = tenant;
    const hint = this.settings.regions.find(({ name }) => name === dataRegion)?.locationHint;
    const { isAdmitted, retrySeconds } = await this.limits.admit(limiters, id, requestsPerMinute, hint);
    if (isAdmitted) return undefined;
    return problem(429, "rate-limited", `Tenant ${id} has ${requestsPerMinute} requests a minute.`, {
      "Retry-After": String(Math.max(1, retrySeconds)),
    });
  }

  private async answerFlags(request: Request, invocation: Invocation): Promise<Response> {
    const token = bearerOf(request);
    if (token === undefined || !(await this.live.read(invocation)).flagTokens.includes(await sha256(token))) {
      return problem(401, "invalid-token", "Flags are only for services.", { "WWW-Authenticate": "Bearer" });
    }
    const set = await this.flagSet(invocation);
    return set === null
      ? problem(503, "no-flags", "There are no flags yet.", { "Retry-After": "60" })
      : answerOfrep(request, set);
  }

  /** The shared answer, unless it turns out that this visitor needs one of their own. */
  private async answerReader(exchange: Exchange): Promise<Response> {
    const { request, read, route } = exchange;
    const address = read.host + read.path + read.query;
    const needed = this.neededHeaders.get(address, Date.now());
    if (needed?.some((name) => request.headers.has(name)) === true) return this.pass(exchange);
    const shared = await this.answerShared(exchange);
    const mayAskAgain = this.settings.keepsSessions === true && exchange.telemetry.cache !== "memory";
    const missed = mayAskAgain ? missedHeaders(shared, request, route, this.settings) : [];
    if (missed.length === 0) return withTracking(varied(shared, route), read, this.settings.hosts);
    this.neededHeaders.set(address, missed, Date.now() + neededHeadersMilliseconds, address.length);
    await shared.body?.cancel();
    return this.pass(exchange);
  }

  /**
   * Answers from a cache if possible. Otherwise one request goes to a region, and all readers of that moment share its answer.
   */
  private async answerShared(exchange: Exchange): Promise<Response> {
    const { request, read, route, telemetry, invocation } = exchange;
    const latest = exchange.followsWrite ? await this.answerLatest(exchange) : undefined;
    if (latest !== undefined) return latest;
    const [key, running] = await Promise.all([
      this.keyOf(exchange),
      // A module changes only with the Worker's version.
      route && exchange.module === undefined ? this.releases?.behind(read, route, invocation) : undefined,
    ]);
    exchange.running = running;
    if (key === undefined) return this.pass(exchange);
    const remembered = this.cache.remembered(key, Date.now());
    let found = underRelease(remembered ?? (await this.cache.find(key)), running);
    const now = Date.now();
    if (found !== undefined && now < found.times.staleUntil) {
      telemetry.cache = now < found.times.freshUntil ? (remembered === undefined ? "centre" : "memory") : "stale";
      if (telemetry.cache === "stale" && !this.flights.has(key)) {
        invocation.waitUntil(this.fetchShared(exchange, key, found).then((fetched) => fetched?.body?.cancel()));
      }
      return answerFrom(found, request, now);
    }
    const flight = this.flights.join(key);
    let sharesFailure = false;
    if (flight !== undefined) {
      // After a quick failure there is time for another try.
      sharesFailure = (await flight) === Landing.Failed && Date.now() - now > this.settings.timeouts.regionMilliseconds;
      found = underRelease(this.cache.remembered(key, Date.now()) ?? (await this.cache.find(key)), running);
      if (found !== undefined && Date.now() < found.times.freshUntil) {
        telemetry.cache = "memory";
        return answerFrom(found, request, Date.now());
      }
    }
    telemetry.cache = "miss";
    exchange.hasFallback = found !== undefined && Date.now() < found.times.errorUntil;
    const fetching = sharesFailure ? undefined : this.fetchShared(exchange, key, found);
    // Others wait for it, also if this visitor leaves.
    if (fetching !== undefined) invocation.waitUntil(fetching.catch(() => undefined));
    const fetched = await fetching;
    // RFC 5861, 4: an expired answer stands in for 500 too. No other region is asked, because it runs the same code.
    const hasFailed = fetched === undefined || [500, 502, 503, 504].includes(fetched.status);
    if (!hasFailed || found === undefined || Date.now() >= found.times.errorUntil) return fetched ?? exhausted();
    await fetched?.body?.cancel();
    telemetry.cache = "stale";
    return answerFrom(found, request, Date.now());
  }

  /**
   * For a visitor who has just written. The service gets the same request as for a shared answer, but no cache is read or filled.
   *
   * @returns undefined if nobody answered: then a cached copy is better than none
   */
  private async answerLatest(exchange: Exchange): Promise<Response | undefined> {
    const response = await this.ask(exchange, null, true);
    if (response === undefined || response.status >= 500) {
      await response?.body?.cancel();
      return undefined;
    }
    exchange.telemetry.cache = "pass";
    return answerTo(exchange.request, response.status, readerHeaders(response.headers), response.body);
  }

  /** @param older the expired answer that this one replaces */
  private async fetchShared(
    exchange: Exchange,
    key: string,
    older: KeptAnswer | undefined,
  ): Promise<Response | undefined> {
    const { request, read, route, module, invocation } = exchange;
    const { regionMilliseconds } = this.settings.timeouts;
    const deadline = deadlineOf(this.settings, route);
    // A HEAD request has no body to cache, so nobody waits for it.
    const end = request.method === "HEAD" ? undefined : this.flights.begin(key, deadline + regionMilliseconds);
    let landing = Landing.Failed;
    let stored: Promise<void> | undefined;
    try {
      const asked = Date.now();
      const response = await this.ask(exchange, null, true);
      if (response === undefined) return undefined;
      const { status } = response;
      const now = Date.now();
      const lifetime = lifetimeOf(response, this.settings.cache, route, now);
      const allowed = lifetime && withRelease(timesOf(lifetime, now), exchange.running, now);
      const times = allowed && (await this.cache.untilSettled(key, allowed, asked));
      const isFresh = times !== undefined && now < times.freshUntil;
      landing = isFresh || isTemporary(status) ? Landing.Answered : Landing.Uncacheable;
      const headers = readerHeaders(response.headers);
      if (times !== undefined) setLifetime(headers, times, now);
      if (times !== undefined && end !== undefined) {
        const tagged = this.purges?.tagged(response, read, invocation) ?? response;
        const kept = this.cache.keep(key, tagged, times, module && request.signal);
        invocation.waitUntil(kept.stored);
        // A module's answer is stored at this visitor's pace, which must not hold up the others.
        stored = module === undefined ? kept.stored : Promise.race([kept.stored, passed(regionMilliseconds)]);
        return answerTo(request, status, headers, kept.body);
      }
      // RFC 9111, 4.3.3: the service has withdrawn the older answer, so it must not come back in an outage.
      const isWithdrawn = older !== undefined && (times === undefined || status !== older.status);
      if (isWithdrawn && !isTemporary(status)) await this.cache.drop(key);
      return answerTo(request, status, headers, response.body);
    } finally {
      if (stored === undefined) end?.(landing);
      else invocation.waitUntil(stored.finally(() => end?.(landing)));
    }
  }

  /** Sends the request to a region, and streams the answer back. */
  private async pass(exchange: Exchange): Promise<Response> {
    const { request, read, route, isWrite, telemetry } = exchange;
    telemetry.cache = "pass";
    if (headerBytes(request.headers) > this.settings.limits.headerBytes) {
      const detail = `At most ${this.settings.limits.headerBytes} bytes: see gateway.limits.maxHeaderKibibytes.`;
      return problem(431, "headers-too-large", detail);
    }
    const length = Number(request.headers.get("content-length") ?? Infinity);
    // Small bodies are read whole, as they may be sent to a second region; the others stream to one region only.
    const isSmall = request.body !== null && length <= mostQueuedBytes;
    const body = isSmall ? await request.arrayBuffer().catch(() => undefined) : request.body;
    if (body === undefined) return problem(400, "incomplete-body", "The request's body broke off.");
    const canQueue = isWrite && route?.queuesWrites === true && request.headers.has("idempotency-key");
    exchange.hasFallback = canQueue && exchange.caller.isKnown && !(body instanceof ReadableStream);
    const response = await this.ask(exchange, body, false);
    if (response !== undefined) {
      if (isWrite) this.purges?.afterWrite(response, read, exchange.invocation);
      if (isWrite && response.status < 400 && route?.cached === true) await this.invalidate(exchange);
      // Headers of a fetched response are read-only.
      const answer = new Response(response.body, response);
      // Also after a refusal: a conflict is a reason to read the latest rows.
      if (isWrite) await this.ownWrites?.remember(request, read.host, answer);
      return answer;
    }
    if (!canQueue || body instanceof ReadableStream) return exhausted();
    return this.queue(exchange, body ?? new ArrayBuffer(0));
  }

  /** 202 promises a delivery, so a write that a gateway would refuse isn't queued. */
  private async queue(exchange: Exchange, body: ArrayBuffer): Promise<Response> {
    const { request, read, route, invocation } = exchange;
    // A slow issuer's keys may still arrive.
    const demand: KeyDemand = { waitUntil: invocation.waitUntil, isPatient: true };
    const caller = await this.tenants.callerOf(request, read, this.bindings, demand);
    if (caller instanceof Response) return caller;
    const refusal = accessRefusal(request, caller, this.access.guardsOf(request, read));
    if (refusal !== undefined) return refusal;
    const headers = this.headersFor({ ...exchange, caller }, false);
    const live = await this.live.read(invocation);
    const regions = writeCandidates(this.orderFor(exchange, live), route, live);
    const write = { method: request.method, host: read.host, target: read.path + read.query, headers, regions, body };
    return queueWrite(this.bindings.RETRIES, write);
  }

  /** RFC 9111, 4.4: a write removes the copy of its address. Other data centres keep theirs until a purge. */
  private async invalidate(exchange: Exchange): Promise<void> {
    const key = await this.keyOf(exchange);
    if (key !== undefined) await this.cache.invalidate(key);
  }

  private async ask(exchange: Exchange, body: RegionalRequest["body"], isKept: boolean): Promise<Response | undefined> {
    const { request, read, route, isWrite, telemetry } = exchange;
    if (exchange.module !== undefined) return this.askModule(exchange, exchange.module, body, isKept);
    const live = await this.live.read(exchange.invocation);
    const writer = needsWriter(exchange) ? live.writerRegion : undefined;
    const all = this.orderFor(exchange, live);
    const names = isWrite
      ? writeTargets(writeCandidates(all, route, live), route, live)
      : readTargets(all, writer, live);
    const order = names.flatMap((name) => this.settings.regions.filter((region) => region.name === name));
    const sent = {
      method: request.method,
      target: isKept ? sharedTarget(read) : read.path + read.query,
      headers: this.headersFor(exchange, isKept),
      body,
      circuit: routeKey(route),
      isWrite,
      hasFallback: exchange.hasFallback,
      writer,
    };
    const timeouts = timeoutsOf(this.settings, route);
    const { answered, failed } = await askRegions(sent, order, timeouts, this.breaker, mayRepeat(exchange));
    if (failed.length > 0) telemetry.failedRegions = failed;
    if (answered === undefined) return undefined;
    telemetry.region = answered.region;
    const { origin = "" } = order.find(({ name }) => name === answered.region) ?? {};
    return forVisitor(answered.response, origin, read.host);
  }

  private async askModule(
    exchange: Exchange,
    module: ModuleSettings,
    body: RegionalRequest["body"],
    isKept: boolean,
  ): Promise<Response> {
    const { request, read, caller, route, telemetry, invocation } = exchange;
    const { regions, limits, authentication } = this.settings;
    const { drained } = await this.live.read(invocation);
    const nearest = regionOrder(regions, visitorLocation(request), caller.tenant, true);
    const url = `https://${read.host}${isKept ? sharedTarget(read) : read.path + read.query}`;
    const response = await askModule({
      module,
      request,
      sent: { url, headers: this.headersFor(exchange, isKept), body },
      isShared: isKept,
      bodyBytes: route?.bodyBytes ?? limits.bodyBytes,
      caller,
      checksTokens: authentication !== undefined,
      // A tenant that stays in its region has no other one.
      region: (nearest.find(({ name }) => !drained.includes(name)) ?? nearest[0])?.name,
      flags: () => this.flagSet(invocation),
      bindings: this.bindings,
      invocation,
    });
    telemetry.module = module.file;
    telemetry.problem = problemOf(response);
    return response;
  }

  private flagSet(invocation: Invocation): Promise<FlagSet | null> {
    return this.flags.get(this.bindings.FLAGS, "flags", invocation);
  }

  /** Names of the regions, also of drained ones. With a sole writer a tenant's own region has no newer rows than the nearest. */
  private orderFor({ request, caller, route, isWrite }: Exchange, { writerRegion }: LiveSettings): string[] {
    const isNearest = writerRegion !== undefined || (!isWrite && route?.readsNearest === true);
    const order = regionOrder(this.settings.regions, visitorLocation(request), caller.tenant, isNearest);
    return order.map(({ name }) => name);
  }

  private headersFor(exchange: Exchange, isKept: boolean): Headers {
    const { request, read, caller, telemetry } = exchange;
    const headers = forwardedHeaders(request, read.host, isKept, exchange.route?.cacheKeyHeaders);
    headers.set("traceparent", (telemetry.traceparent ??= traceOf(request.headers)));
    if (caller.tenant !== undefined && caller.isKnown && !caller.isForeign) {
      headers.set(edgeTenantHeader, caller.tenant.id);
      headers.set(edgeTierHeader, caller.tenant.tier);
    }
    const { copies, running } = exchange;
    // Without this header the zone's cache keeps nothing. Its copies would lack the tags of purges.
    if (isKept && copies !== undefined && running?.isMixed !== true && this.purges === undefined) {
      headers.set(edgeKeyHeader, running === undefined ? copies : `${copies}/${running.id}`);
    }
    return headers;
  }

  /**
   * Version, purges, tenant, address and the route's headers: nothing else may make a difference.
   *
   * @returns undefined while purges are unknown: then the cache is neither written nor read
   */
  private async keyOf(exchange: Exchange): Promise<string | undefined> {
    const { request, read, caller, route, invocation } = exchange;
    const { host } = read;
    const reading = this.generations.get(this.bindings.TENANTS, "cache-generation", invocation);
    const generation = await reading.catch(() => undefined);
    if (generation === undefined) return undefined;
    // Readers have no token, so only the host names their tenant.
    const whose = this.settings.hosts.includes(host) ? "" : (caller.tenant?.id ?? "");
    const values = route?.cacheKeyHeaders?.map((name) => request.headers.get(name));
    const ofModule = exchange.module && (await this.moduleVariant(exchange));
    const parts = ofModule === undefined ? values : [values, ofModule];
    const variant = parts === undefined ? "" : `-${await sha256(JSON.stringify(parts))}`;
    const copies = `${this.settings.version}/${String(generation ?? 0)}${variant}`;
    exchange.copies = `${copies}/${host}`;
    return `https://${host}/.edge/${copies}/${whose}${sharedTarget(read)}`;
  }

  /** A module answers by flags and by the tenant's tier, which both change without a new version. */
  private async moduleVariant({ caller, invocation }: Exchange): Promise<unknown[]> {
    const set = await this.flagSet(invocation).catch(() => null);
    return [set?.version, caller.tenant?.tier];
  }
}

interface Exchange {
  request: Request;
  read: EdgeRequest;
  caller: Caller;
  route: EdgeRoute | undefined;
  /** It answers in place of the regions. */
  module: ModuleSettings | undefined;
  isWrite: boolean;
  /** Whether it is a read of a visitor who has just written. */
  followsWrite: boolean;
  telemetry: Telemetry;
  invocation: Invocation;
  /** Kind of the answer's copies, for the zone's cache behind this one. Known once the key is. */
  copies?: string;
  /** With `purgeOnDeploy`, for a shared answer. */
  running?: Running;
  hasFallback?: RegionalRequest["hasFallback"];
}

/**
 * Whether all who send the same request may share the answer. Partial answers, WebSockets and answers to credentials can't be shared.
 */
function isShared({ request, route }: Exchange): boolean {
  const isWhole = !request.headers.has("range") && !request.headers.has("upgrade");
  return isRead(request) && route?.cached === true && !request.headers.has("authorization") && isWhole;
}

const mayRepeat = ({ request, isWrite }: Exchange): boolean => !isWrite || isRepeatable(request);

/** Gateways answer most OPTIONS requests themselves. */
function needsWriter({ request, route, isWrite, followsWrite }: Exchange): boolean {
  return isWrite || (request.method !== "OPTIONS" && (followsWrite || route?.readsWriter === true));
}

const sharedTarget = ({ path, query }: EdgeRequest): string => path + normalQuery(query.slice(1));

/** Whether a status is about the moment, and says nothing about the address. */
const isTemporary = (status: number): boolean => status >= 500 || status === 408 || status === 429;

/** Tells browsers and proxies which headers are in the cache key, also if the service doesn't. */
function varied(answer: Response, route: EdgeRoute | undefined): Response {
  for (const name of route?.cacheKeyHeaders ?? []) {
    if (!namesIn(answer.headers.get("vary")).includes(name)) answer.headers.append("vary", name);
  }
  return answer;
}

/** Replaces the region's host in redirects, because visitors can't reach it. Some services take it from the request. */
function forVisitor(response: Response, origin: string, host: string): Response {
  const location = response.headers.get("location") ?? "";
  const [, target, rest] = /^https?:\/\/([^/?#]*)(.*)$/i.exec(location) ?? [];
  if (target === undefined || target !== origin.slice(origin.indexOf("//") + 2)) return response;
  const changed = new Response(response.body, response);
  changed.headers.set("location", `https://${host}${rest ?? ""}`);
  return changed;
}

const exhausted = () => problem(503, "regions-exhausted", "No region answered in time.", { "Retry-After": "10" });

const passed = (milliseconds: number) => new Promise<void>((resolve) => setTimeout(resolve, milliseconds));
