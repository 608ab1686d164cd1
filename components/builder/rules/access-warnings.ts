/** Settings that let in more callers than their author probably means. */

import { claimDefaults } from "../../gateway/authentication";
import { authorizationExample, misplacedKeys } from "../../gateway/authorization";
import { isWithin } from "../../gateway/places";
import type { GatewayRoute } from "../../gateway/routes";
import { type ArgumentProblem, ifUnwrapped } from "../../shared/arguments";
import { misspeltKeys } from "../../shared/keys";
import type { Subject } from "./rule";

const authenticationKeys = [...Object.keys(claimDefaults), "audiences", "requiresTenant"];
const tenantKeys = ["suspended", "externalId"];

export function accessWarnings({ model }: Subject): ArgumentProblem[] {
  const { routes, gateway } = model;
  const { authentication = {}, tenants = [] } = gateway?.settings ?? {};
  const withAuthorization = routes.filter(({ authorization }) => authorization !== undefined);
  return [
    ...routes.flatMap((route, index) => [
      ...misspeltKeys(`routes[${index}]`, route, ["authorization"]),
      ...ignoredRequirements(`routes[${index}]`, route, misplacedKeys),
      ...uninherited(`routes[${index}]`, route, withAuthorization),
    ]),
    ...ignoredRequirements("gateway", gateway?.settings ?? {}, ["authorization"]),
    ...ifUnwrapped(authentication, (known) => misspeltKeys("gateway.authentication", known, authenticationKeys)),
    ...tenants.flatMap((tenant, index) => misspeltKeys(`gateway.tenants[${index}]`, tenant, tenantKeys)),
  ];
}

function ignoredRequirements(at: string, given: object, keys: readonly string[]): ArgumentProblem[] {
  const reason = `is ignored: give the route authorization: ${authorizationExample}`;
  return keys.filter((key) => key in given).map((key) => ({ path: `${at}.${key}`, reason }));
}

/** A public route below is no oversight, and neither is a route below `/`. */
function uninherited(at: string, route: GatewayRoute, withAuthorization: readonly GatewayRoute[]): ArgumentProblem[] {
  if (route.isPublic === true || route.authorization !== undefined) return [];
  const above = withAuthorization.find(({ path }) => path !== "/" && path !== route.path && isWithin(route.path, path));
  if (above === undefined) return [];
  const reason = `takes every valid token, although ${above.path} has authorization: repeat that here, unless you mean it`;
  return [{ path: `${at}.path`, reason }];
}
