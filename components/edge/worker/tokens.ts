import { createLocalJWKSet, decodeJwt, errors, type JWTPayload, jwtVerify, type JWTVerifyGetKey } from "jose";
import type { TokenSettings } from "./bindings";
import { claimAt, hasAudience, tenantsIn } from "./claims";
import { IssuerKeys, type KeyDemand } from "./issuer-keys";
import { Memory } from "./memory";
import { coversPath } from "./requests";

/** What a token says. */
export interface Identity {
  /** Each by its id or external id. Undefined if the claim can't be read. */
  tenants: string[] | undefined;
  /** True if the claim is a number. Stacks that list no tenants use such tokens, so only the gateway can refuse an unlisted one. */
  mayBeUnlisted?: true;
  user: string | undefined;
  /** If not, what it says may refuse or route a request, but opens nothing. */
  isVerified: boolean;
}

/** By so much a token may be expired, or not yet valid. It is Envoy's default, so the gateways allow the same. */
const clockSkewSeconds = 60;
/** For so long a token isn't verified again, even if its key is withdrawn. */
const knownMilliseconds = 60_000;

/** Checks tokens, as the region does again. Invalid ones are refused at the edge. */
export class Tokens {
  private readonly keys: Pick<IssuerKeys, "keyFor">;
  /** Valid tokens. */
  private readonly known = new Memory<Identity>(5000);

  constructor(
    private readonly settings: TokenSettings,
    private readonly readsTenantLists = false,
  ) {
    const { jwks = '{"keys":[]}', jwksUri } = settings;
    this.keys = jwksUri === undefined ? fixedKeys(jwks) : new IssuerKeys(jwksUri);
  }

  isPublic(path: string): boolean {
    return this.settings.publicPaths?.some((each) => coversPath(each, path)) === true;
  }

  /** Whether an Authorization header has no token that names the issuer. A gateway would find one anywhere in it. */
  isForeign(credentials: string): boolean {
    const payloads = credentials.split(".").slice(1, -1);
    return payloads.length <= mostPayloads && !payloads.some((payload) => issuerOf(payload) === this.settings.issuer);
  }

  /** @returns undefined if the token is invalid, expired, or for another audience */
  async check(token: string, demand: KeyDemand): Promise<Identity | undefined> {
    const now = Date.now();
    const known = this.known.get(token, now);
    if (known !== undefined) return known;
    const expected = { issuer: this.settings.issuer, clockTolerance: clockSkewSeconds };
    const keyFor: JWTVerifyGetKey = (header) => this.keys.keyFor(header, demand);
    try {
      const { payload } = await jwtVerify(token, keyFor, expected);
      if (!hasAudience(payload, this.settings)) return undefined;
      const identity: Identity = { ...this.namesIn(payload), isVerified: true };
      const expiresAt = 1000 * ((payload.exp ?? Infinity) + clockSkewSeconds);
      this.known.set(token, identity, Math.min(expiresAt, now + knownMilliseconds));
      return identity;
    } catch (error) {
      // The region has the keys that the edge lacks, or refuses the token.
      return isAboutToken(error) ? undefined : this.unverified(token);
    }
  }

  /** @returns undefined if the token doesn't even claim to be the issuer's */
  unverified(token: string): Identity | undefined {
    const payload = payloadOf(token);
    if (payload?.iss !== this.settings.issuer) return undefined;
    return { ...this.namesIn(payload), isVerified: false };
  }

  private namesIn(payload: JWTPayload): Omit<Identity, "isVerified"> {
    const { sub } = payload;
    const user = typeof sub === "string" && sub !== "" ? sub : undefined;
    const { tenantClaim } = this.settings;
    const claim = claimAt(payload, tenantClaim);
    if (typeof claim === "object" && !this.readsTenantLists) return { tenants: [], user };
    const isNumber = typeof claim === "number";
    return { tenants: tenantsIn(payload, tenantClaim), user, ...(isNumber && { mayBeUnlisted: true }) };
  }
}

function fixedKeys(jwks: string): Pick<IssuerKeys, "keyFor"> {
  const keys = createLocalJWKSet(JSON.parse(jwks));
  return { keyFor: (header) => keys(header) };
}

/** Bounds the work for one header. An encrypted token has three parts between dots. */
const mostPayloads = 32;

const issuerOf = (payload: string): string | undefined => payloadOf(`.${payload}.`)?.iss;

function payloadOf(token: string): JWTPayload | undefined {
  try {
    return decodeJwt(token);
  } catch {
    return undefined;
  }
}

/** Whether the token is invalid, rather than the keys missing or unusable. */
const isAboutToken = (error: unknown): boolean =>
  error instanceof errors.JOSEError && !(error instanceof errors.JWKSInvalid);

/** The claims of the request's token, which this doesn't verify. */
export const claimsOf = (request: Request): JWTPayload => payloadOf(bearerOf(request) ?? "") ?? {};

/** The bearer token, or undefined. */
export function bearerOf({ headers }: Pick<Request, "headers">): string | undefined {
  return /^Bearer +(\S+) *$/i.exec(headers.get("authorization") ?? "")?.[1];
}

export async function sha256(text: string): Promise<string> {
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
  return [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}
