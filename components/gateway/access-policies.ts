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

const targetsOf = (name: string): TargetReference[] => [{ group: "gateway.networking.k8s.io", kind: "Gateway", name }];

/** Reads what `lua/access.lua` recorded. No caller can set that, so the gateway is closed if the filter is missing or fails. */
const routeIs = (...values: Access[]): AuthorizationRule["when"] => [
  { key: "experimental.envoy.filters.http.lua.access[route]", values },
];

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
