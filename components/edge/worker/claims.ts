/** Reads a token's claims by the same rules as the gateway's `lua/claims.lua`. */

import type { JWTPayload } from "jose";
import { ClaimValueType, type RequiredClaim, type RouteAuthorization } from "../../gateway/authorization";
import { isRecord } from "../../shared/records";
import type { TokenSettings } from "./bindings";

/** The claim with this whole name, such as a URL. Otherwise each dot leads into an object. */
export function claimAt(claims: JWTPayload, name: string): unknown {
  if (Object.hasOwn(claims, name)) return claims[name];
  let value: unknown = claims;
  for (const step of name.split(".")) value = isRecord(value) && Object.hasOwn(value, step) ? value[step] : undefined;
  return value;
}

/** For a required claim: all values whose keys, joined by dots, give the name. Each key may have dots itself. */
function claimsAt(holder: unknown, name: string): unknown[] {
  if (!isRecord(holder)) return [];
  const whole = Object.hasOwn(holder, name) ? [holder[name]] : [];
  const outerKeys = Object.keys(holder).filter((key) => name.startsWith(`${key}.`));
  const nested = outerKeys.flatMap((key) => claimsAt(holder[key], name.slice(key.length + 1)));
  return [...whole, ...nested];
}

const listOf = (claim: unknown): unknown[] => (Array.isArray(claim) ? claim : [claim]);

/** A larger number may have been rounded. */
const hasText = (value: unknown): boolean =>
  typeof value === "string" || typeof value === "boolean" || Number.isSafeInteger(value);

const textsIn = (claim: unknown): string[] => listOf(claim).filter(hasText).map(String);

export function hasAudience(claims: JWTPayload, { audiences, audienceClaim = "aud" }: TokenSettings): boolean {
  const named = listOf(claims.aud ?? claimAt(claims, audienceClaim));
  return audiences.some((audience) => named.includes(audience));
}

/** @returns undefined if the claim can't tell tenants apart */
export function tenantsIn(claims: JWTPayload, tenantClaim: string): string[] | undefined {
  const claim = claimAt(claims, tenantClaim) ?? [];
  // Keycloak has an object for each organisation. The keys of another object, such as `id`, are the same for all tenants.
  if (isRecord(claim) && Object.values(claim).some((value) => typeof value !== "object")) return undefined;
  const names: unknown[] = isRecord(claim) ? Object.keys(claim) : listOf(claim);
  if (!names.every(hasText)) return undefined;
  return textsIn(names).filter((name) => name !== "");
}

export function isAuthorized(claims: JWTPayload, required: RouteAuthorization = {}): boolean {
  const lists = [...textsIn(claims.scope), ...textsIn(claims.scp)];
  const granted = lists.flatMap((list) => list.split(" "));
  const hasScopes = (required.scopes ?? []).every((scope) => granted.includes(scope));
  return hasScopes && (required.claims ?? []).every((each) => hasClaim(claims, each));
}

function hasClaim(claims: JWTPayload, { name, values, valueType }: RequiredClaim): boolean {
  const found = claimsAt(claims, name).filter((claim) => valueType === undefined || valueType === typeOf(claim));
  return found.flatMap(textsIn).some((text) => values.includes(text));
}

const typeOf = (claim: unknown): ClaimValueType =>
  Array.isArray(claim) ? ClaimValueType.StringArray : ClaimValueType.String;
