import type { JWTPayload } from "jose";
import { hasAudience, isAuthorized, tenantsIn } from "../../../../components/edge/worker/claims";
import { ClaimValueType, type RouteAuthorization } from "../../../../components/gateway/authorization";

test.each<[string, JWTPayload, string[] | undefined]>([
  ["org.id", { org: { id: "acme" } }, ["acme"]],
  ["org.id", { "org.id": "acme", org: { id: "globex" } }, ["acme"]],
  ["org.id", { org: "acme" }, []],
  ["org.id", { org: null }, []],
  ["constructor.name", {}, []],
  ["org", { org: 42 }, ["42"]],
  ["org", { org: 2 ** 53 }, undefined],
  ["org", { org: [{ id: "acme" }] }, undefined],
  ["org", { org: "" }, []],
  ["org", { org: ["acme", "globex"] }, ["acme", "globex"]],
  ["org", { org: { acme: {} } }, ["acme"]],
  ["org", { org: { id: "acme" } }, undefined],
])("by the claim %s the tenants of %j are %j", (name, claims, tenants) => {
  expect(tenantsIn(claims, name)).toEqual(tenants);
});

test.each<[string | undefined, JWTPayload, boolean]>([
  [undefined, { aud: ["bank", "shop"] }, true],
  [undefined, { azp: "shop" }, false],
  ["azp", { azp: "shop" }, true],
  ["azp", { aud: "shop", azp: "bank" }, true],
  ["azp", { aud: "bank", azp: "shop" }, false],
  ["azp", {}, false],
])("with the audienceClaim %s, %j is for the shop: %s", (audienceClaim, claims, expected) => {
  expect(hasAudience(claims, { issuer: "", audiences: ["shop"], audienceClaim, tenantClaim: "" })).toBe(expected);
});

test.each<[RouteAuthorization, boolean]>([
  [{ scopes: ["write", "list"] }, true],
  [{ scopes: ["read", "delete"] }, false],
  [{ claims: [{ name: "apps.shop.test.roles", values: ["owner", "admin"] }] }, true],
  [{ claims: [{ name: "verified", values: ["true"], valueType: ClaimValueType.String }] }, true],
  [{ claims: [{ name: "verified", values: ["true"], valueType: ClaimValueType.StringArray }] }, false],
  [{ scopes: ["read"], claims: [{ name: "roles", values: ["admin"] }] }, false],
])("a token meets %j: %s", (required, expected) => {
  const claims = { scope: "read write", scp: ["list"], verified: true, apps: { "shop.test": { roles: ["admin"] } } };
  expect(isAuthorized(claims, required)).toBe(expected);
});
