import { hostKey, partKey, type TenantPart, type TenantRecord, tenantKey } from "../../tenancy/tenant";
import type { Bindings, Invocation } from "./bindings";
import { Lookup } from "./lookup";
import { problem } from "./problems";
import type { EdgeRequest } from "./requests";
import { bearerOf, type Identity, type Tokens } from "./tokens";

/** Who sends a request. */
export interface Caller {
  /** Undefined on the platform's own hosts for a request without a token, or with one that names no tenant. */
  tenant: TenantRecord | undefined;
  hasToken: boolean;
  /** Whether it has credentials that only the service can check. Then the service isn't told a tenant. */
  isForeign: boolean;
  /**
   * Whether the region gets the tenant's name. The host doesn't prove it if there is an unchecked token, which may belong to
   * another tenant.
   */
  isKnown: boolean;
  /** Whether the request counts as the tenant's: a token proves it, or tokens aren't checked here. */
  isOwn: boolean;
}

const unchecked = "unchecked";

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
    invocation: Invocation,
  ): Promise<Caller | Response> {
    const record = async (key: string) => {
      const part = await this.parts.get(TENANTS, partKey(key), invocation);
      return (part === null ? await this.single.get(TENANTS, key, invocation) : part[key]) ?? undefined;
    };
    const isPlatform = this.hosts.has(host);
    const byHost = isPlatform ? undefined : await record(hostKey(host));
    if (!isPlatform && byHost === undefined) return problem(404, "unknown-host", "Nobody is served at this host.");
    const isForeign = this.passesCredentials(request, path);
    const token = isForeign ? undefined : bearerOf(request);
    if (token === undefined && !isForeign && request.headers.has("authorization")) return unauthorized();
    const identity =
      token === undefined || this.tokens === undefined ? undefined : await this.identify(token, this.tokens);
    if (identity instanceof Response) return identity;
    const proven = identity === unchecked ? undefined : identity;
    // Otherwise a caller without a tenant could choose one by its host.
    if (byHost !== undefined && proven !== undefined && proven.tenant === undefined) {
      return problem(403, "no-tenant", "The token is of no tenant, and the host is of one.");
    }
    const byToken = proven?.tenant === undefined ? undefined : await record(tenantKey(proven.tenant));
    if (proven?.tenant !== undefined && byToken === undefined) {
      return problem(403, "unknown-tenant", "The token's tenant is none of this platform's.");
    }
    if (byHost !== undefined && byToken !== undefined && byHost.id !== byToken.id) {
      return problem(403, "other-tenant", "The token is of another tenant than the host.");
    }
    const tenant = byHost ?? byToken;
    if (tenant?.suspended === true) return problem(403, "suspended", "This tenant is suspended.");
    const isOwn = proven !== undefined || this.tokens === undefined;
    return { tenant, hasToken: token !== undefined, isForeign, isKnown: identity !== unchecked, isOwn };
  }

  private passesCredentials(request: Request, path: string): boolean {
    const credentials = request.headers.get("authorization");
    if (credentials === null) return false;
    if (this.tokens === undefined) return bearerOf(request) === undefined;
    return this.tokens.isPublic(path) && this.tokens.isForeign(credentials);
  }

  private async identify(token: string, tokens: Tokens): Promise<Identity | typeof unchecked | Response> {
    try {
      return (await tokens.check(token)) ?? unauthorized();
    } catch {
      // The issuer doesn't answer. The region has its keys, or refuses the token.
      return unchecked;
    }
  }
}

const invalidToken =
  "The token isn't valid here and now. Other credentials need a route with isPublic, and no gateway.authentication.forwardsToken.";

const unauthorized = () =>
  problem(401, "invalid-token", invalidToken, {
    "WWW-Authenticate": 'Bearer error="invalid_token"',
  });
