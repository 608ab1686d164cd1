import { hostKey, partKey, type TenantPart, type TenantRecord, tenantKey } from "../../tenancy/tenant";
import type { Bindings, Invocation, KeyValueStore } from "./bindings";
import type { KeyDemand } from "./issuer-keys";
import { Lookup } from "./lookup";
import { problem } from "./problems";
import type { EdgeRequest } from "./requests";
import type { QueuedWrite } from "./retries";
import { bearerOf, type Identity, type Tokens } from "./tokens";

/** Who sends a request. */
export interface Caller {
  /** Undefined on the platform's own hosts for a request without a token, or with one that names no tenant. */
  tenant: TenantRecord | undefined;
  /** The claim sub of a verified token. */
  user: string | undefined;
  hasToken: boolean;
  /** Whether it has credentials that only the service can check. Then the service isn't told a tenant. */
  isForeign: boolean;
  /** False with a token that can't be verified now. Its tenant then chooses the region, but the region doesn't get the name. */
  isKnown: boolean;
  /** Whether the request counts as the tenant's: a token proves it, or tokens aren't checked here. */
  isOwn: boolean;
}

/** Finds the tenant of a request, by its host and its token. */
export class Tenants {
  /** A minute: the store itself may take that long to reach all data centres. */
  private readonly parts = new Lookup<TenantPart>(60, 1000);
  /** Stacks that release 0.1 created have one entry for each key until they are updated. */
  private readonly single = new Lookup<TenantRecord>(60, 20_000);
  private readonly hosts: ReadonlySet<string>;

  constructor(
    hosts: readonly string[],
    private readonly tokens: Tokens | undefined,
  ) {
    this.hosts = new Set(hosts);
  }

  /** @returns a refusal if the host is unknown, the tenant is suspended, or the token is invalid or belongs to another tenant */
  async callerOf(
    request: Request,
    { host, path }: Pick<EdgeRequest, "host" | "path">,
    { TENANTS }: Bindings,
    demand: KeyDemand,
  ): Promise<Caller | Response> {
    const find: FindTenant = (key) => this.record(TENANTS, key, demand);
    const isPlatform = this.hosts.has(host);
    const byHost = isPlatform ? undefined : await find(hostKey(host));
    if (!isPlatform && byHost === undefined) return problem(404, "unknown-host", "Nobody is served at this host.");
    const isForeign = this.passesCredentials(request, path);
    const token = isForeign ? undefined : bearerOf(request);
    if (token === undefined && !isForeign && request.headers.has("authorization")) return unauthorized();
    const hasToken = token !== undefined;
    const identity = hasToken ? await this.tokens?.check(token, demand) : undefined;
    if (hasToken && this.tokens !== undefined && identity === undefined) return unauthorized();
    const tenant = await admittedTenant(byHost, identity, find);
    if (tenant instanceof Response) return tenant;
    const proven = identity?.isVerified === true ? identity : undefined;
    const isKnown = identity?.isVerified ?? true;
    const isOwn = proven !== undefined || this.tokens === undefined;
    return { tenant, user: proven?.user, hasToken, isForeign, isKnown, isOwn };
  }

  /** Whether the write's tenant was neither suspended nor removed since. The region checks its token. */
  async stillAdmits(
    { host, headers }: QueuedWrite,
    store: KeyValueStore,
    invocation: Pick<Invocation, "waitUntil">,
  ): Promise<boolean> {
    const find: FindTenant = (key) => this.record(store, key, invocation);
    const isPlatform = this.hosts.has(host);
    const byHost = isPlatform ? undefined : await find(hostKey(host));
    if (!isPlatform && byHost === undefined) return false;
    const token = bearerOf({ headers: new Headers(headers) });
    const identity = token === undefined ? undefined : this.tokens?.unverified(token);
    const tenant = await admittedTenant(byHost, identity, find);
    return !(tenant instanceof Response);
  }

  private async record(
    store: KeyValueStore,
    key: string,
    invocation: Pick<Invocation, "waitUntil">,
  ): Promise<TenantRecord | undefined> {
    const part = await this.parts.get(store, partKey(key), invocation);
    const record = part === null ? await this.single.get(store, key, invocation) : part[key];
    return record ?? undefined;
  }

  private passesCredentials(request: Request, path: string): boolean {
    const credentials = request.headers.get("authorization");
    if (credentials === null) return false;
    if (this.tokens === undefined) return bearerOf(request) === undefined;
    return this.tokens.isPublic(path) && this.tokens.isForeign(credentials);
  }
}

type FindTenant = (key: string) => Promise<TenantRecord | undefined>;

/** The tenant on which host and token agree, or a refusal. */
async function admittedTenant(
  byHost: TenantRecord | undefined,
  identity: Identity | undefined,
  find: FindTenant,
): Promise<TenantRecord | undefined | Response> {
  const names = identity === undefined ? [] : identity.tenants;
  if (names === undefined || names.length > 1) {
    return problem(403, "ambiguous-tenant", "The token's tenantClaim must name one tenant at most.");
  }
  const [named] = names;
  // Otherwise a caller without a tenant could choose one by its host.
  if (byHost !== undefined && identity !== undefined && named === undefined) {
    return problem(403, "no-tenant", "The token is of no tenant, and the host is of one.");
  }
  const byToken = named === undefined ? undefined : await find(tenantKey(named));
  const isLeftToGateway = identity?.mayBeUnlisted === true && byHost === undefined;
  if (named !== undefined && byToken === undefined && !isLeftToGateway) {
    return problem(403, "unknown-tenant", "The token's tenant is none of this platform's.");
  }
  if (byHost !== undefined && byToken !== undefined && byHost.id !== byToken.id) {
    return problem(403, "other-tenant", "The token is of another tenant than the host.");
  }
  const tenant = byHost ?? byToken;
  return tenant?.suspended === true ? problem(403, "suspended", "This tenant is suspended.") : tenant;
}

const invalidToken =
  "The token isn't valid here and now. Other credentials need a route with isPublic, and no gateway.authentication.forwardsToken.";

const unauthorized = () =>
  problem(401, "invalid-token", invalidToken, {
    "WWW-Authenticate": 'Bearer error="invalid_token"',
  });
