/** Istio's objects that verify tokens and let requests in. The namespace denies all requests that no policy allows. */

import type * as pulumi from "@pulumi/pulumi";
import {
  AuthorizationPolicy,
  type AuthorizationRule,
  RequestAuthentication,
  type TargetReference,
} from "../mesh/istio";
import { derived } from "../shared/inputs";
import { disposable } from "../shared/protection";
import type { Access } from "./access-rules";
import { jwtRule } from "./authentication";
import { isOpen, plainRule } from "./internet";
import type { GatewayObjects } from "./objects";
import { tlsPort } from "./proxy";
import { denialSuffix } from "./refusals";

const targetsOf = (name: string): TargetReference[] => [{ group: "gateway.networking.k8s.io", kind: "Gateway", name }];

/** Reads what `lua/access.lua` recorded. No caller can set that, so the gateway is closed if the filter is missing or fails. */
const accessKey = "experimental.envoy.filters.http.lua.access[route]";

const routeIs = (...values: Access[]): AuthorizationRule["when"] => [{ key: accessKey, values }];

export function createTokenCheck(gateway: GatewayObjects): pulumi.Resource[] {
  const { name, gatewayName, authentication, previews, named, child } = gateway;
  if (authentication === undefined) return [];
  const jwtRules = [derived(authentication, (known) => jwtRule(known, previews !== undefined))];
  const args = { metadata: named("tokens"), spec: { targetRefs: targetsOf(gatewayName), jwtRules } };
  return [new RequestAuthentication(`${name}-tokens`, args, { ...child, ...disposable })];
}

/**
 * Policies before 0.6.1 divide the requests with a token differently. So that an update refuses none of them, `protected` changes first,
 * and allows them all.
 *
 * @param filters whose result the policies read
 */
export function createAccessPolicies(gateway: GatewayObjects, filters: pulumi.Resource[]): pulumi.Resource[] {
  const { name, gatewayName, authentication, named, child } = gateway;
  const allow = (
    suffix: string,
    rules: pulumi.Input<AuthorizationRule[]>,
    dependsOn = filters,
  ): AuthorizationPolicy => {
    const spec = { targetRefs: targetsOf(gatewayName), action: "ALLOW" as const, rules };
    const options = { ...child, ...disposable, dependsOn };
    return new AuthorizationPolicy(`${name}-${suffix}`, { metadata: named(suffix), spec }, options);
  };
  const open = [{ when: routeIs("public") }, ...(isOpen(gateway.sources) ? [plainRule] : [])];
  if (authentication === undefined) return [allow("public", open)];
  const withToken = derived(authentication, ({ issuer }) => [
    { from: [{ source: { requestPrincipals: [`${issuer}/*`] } }], when: routeIs("token", "public") },
  ]);
  const forTokens = allow("protected", withToken);
  return [forTokens, allow("public", open, [forTokens])];
}

/**
 * Creates the policy that rejects all that `createAccessPolicies` doesn't allow. Istio admits a request if any ALLOW policy matches,
 * so one of somebody else, at the gateway or for the whole mesh, would otherwise open every route. Nothing overrides DENY.
 *
 * @param filters whose result the policy reads
 */
export function createDenialPolicy(gateway: GatewayObjects, filters: pulumi.Resource[]): pulumi.Resource {
  const { name, gatewayName, authentication, named, child } = gateway;
  // With the PROXY protocol, a request has the load balancer's port.
  const to = [{ operation: { ports: [String(tlsPort), "443"] } }];
  const rules = derived(authentication, (known): AuthorizationRule[] => {
    const isNotPublic = { key: accessKey, notValues: ["public"] };
    if (known === undefined) return [{ to, when: [isNotPublic] }];
    const lacksUser = { key: "request.auth.principal", notValues: [`${known.issuer}/*`] };
    return [
      { to, when: [{ key: accessKey, notValues: ["public", "token"] }] },
      { to, when: [isNotPublic, lacksUser] },
    ];
  });
  const spec = { targetRefs: targetsOf(gatewayName), action: "DENY" as const, rules };
  const options = { ...child, ...disposable, dependsOn: filters };
  return new AuthorizationPolicy(`${name}-${denialSuffix}`, { metadata: named(denialSuffix), spec }, options);
}
