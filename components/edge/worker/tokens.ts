import {
  createLocalJWKSet,
  createRemoteJWKSet,
  decodeJwt,
  errors,
  type JWTPayload,
  jwtVerify,
  type JWTVerifyGetKey,
} from "jose";
import type { TokenSettings } from "./bindings";
import { Memory } from "./memory";
import { coversPath } from "./requests";

/** What a valid token says. */
export interface Identity {
  /** Undefined if the token names no tenant. */
  tenant: string | undefined;
  user: string | undefined;
}

/** Checks tokens, as the region does again. Invalid ones are refused at the edge. */
export class Tokens {
  private readonly keys: JWTVerifyGetKey;
  /** Valid tokens, each until it expires. */
  private readonly known = new Memory<Identity>(5000);

  constructor(private readonly settings: TokenSettings) {
    const { jwks = '{"keys":[]}', jwksUri } = settings;
    this.keys = jwksUri === undefined ? createLocalJWKSet(JSON.parse(jwks)) : createRemoteJWKSet(new URL(jwksUri));
  }

  isPublic(path: string): boolean {
    return this.settings.publicPaths?.some((each) => coversPath(each, path)) === true;
  }

  /** Whether an Authorization header has no token that names the issuer. A gateway would find one anywhere in it. */
  isForeign(credentials: string): boolean {
    const payloads = credentials.split(".").slice(1, -1);
    return payloads.length <= mostPayloads && !payloads.some((payload) => issuerOf(payload) === this.settings.issuer);
  }

  /**
   * @returns undefined if the token is invalid, expired, or for another audience
   * @throws Error if the issuer's keys can't be fetched: then the region decides
   */
  async check(token: string): Promise<Identity | undefined> {
    const now = Date.now();
    const known = this.known.get(token, now);
    if (known !== undefined) return known;
    const { issuer, audiences, tenantClaim } = this.settings;
    try {
      const { payload } = await jwtVerify(token, this.keys, { issuer, audience: [...audiences] });
      const identity = { tenant: textOf(payload, tenantClaim), user: payload.sub };
      // A revoked key counts here for at most another minute.
      this.known.set(token, identity, Math.min(1000 * (payload.exp ?? 0), now + 60_000));
      return identity;
    } catch (error) {
      if (error instanceof errors.JOSEError && !isAboutKeys(error)) return undefined;
      throw error;
    }
  }
}

/** Bounds the work for one header. An encrypted token has three parts between dots. */
const mostPayloads = 32;

function issuerOf(payload: string): string | undefined {
  try {
    return decodeJwt(`.${payload}.`).iss;
  } catch {
    return undefined;
  }
}

/**
 * Whether the keys can't be fetched, rather than the token being invalid. jose's general error class is all that a status other
 * than 200 gives.
 */
const isAboutKeys = ({ code }: errors.JOSEError): boolean =>
  [errors.JWKSTimeout.code, errors.JWKSInvalid.code, errors.JOSEError.code].includes(code);

/** Reads a claim as the gateway's proxy does: a dot leads into a nested object. */
function textOf(payload: JWTPayload, claim: string): string | undefined {
  let value: unknown = payload;
  for (const step of claim.split(".")) {
    value = typeof value === "object" && value !== null && step in value ? Reflect.get(value, step) : undefined;
  }
  return typeof value === "string" ? value : undefined;
}

/** The bearer token, or undefined. */
export function bearerOf({ headers }: Request): string | undefined {
  return /^Bearer +(\S+) *$/i.exec(headers.get("authorization") ?? "")?.[1];
}

export async function sha256(text: string): Promise<string> {
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
  return [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}
