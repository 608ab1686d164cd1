import type { AuthorizationOperation, AuthorizationRule, JwtRule } from "../mesh/istio";
import { applyDefaults } from "../shared/arguments";
import { issuerHeader, tenantHeader, tierHeader } from "./headers";
import { hostsAmong, type RouteAccess } from "./routes";

/** Issuer and claims of the tokens that protected routes need. */
export interface TokenAuthentication {
  /** Issuer of the tokens, exactly as in their claim iss. */
  issuer: string;
  /** Accepted audiences. The claim aud of a token must contain one of them. */
  audiences: string[];
  /** HTTPS URL of the issuer's public keys. Set this or jwks. */
  jwksUri?: string;
  /** The issuer's public keys as a JSON Web Key Set. Set this or jwksUri. */
  jwks?: string;
  /** Claim with the tenant's id. Write nested claims with dots, e.g. org.id. @default tenant */
  tenantClaim?: string;
  /** Claim with the tenant's tier. Write nested claims with dots. @default tier */
  tierClaim?: string;
  /** true: services get the whole token, not only the headers with tenant and tier. Public routes then refuse foreign tokens. @default false */
  forwardsToken?: boolean;
}

export const claimDefaults = { tenantClaim: "tenant", tierClaim: "tier" };

/** A token must come as `Authorization: Bearer`. Istio would also accept one in the URL, which ends up in logs. */
export function jwtRule(authentication: TokenAuthentication, hasPreviews = false): JwtRule {
  const { issuer, audiences, jwksUri, jwks, tenantClaim, tierClaim } = applyDefaults(claimDefaults, authentication);
  return {
    issuer,
    audiences,
    jwksUri,
    jwks,
    fromHeaders: [{ name: "Authorization", prefix: "Bearer " }],
    forwardOriginalToken: authentication.forwardsToken === true,
    outputClaimToHeaders: [
      { header: tenantHeader, claim: tenantClaim },
      { header: tierHeader, claim: tierClaim },
      ...(hasPreviews ? [{ header: issuerHeader, claim: "iss" }] : []),
    ],
  };
}

/** Host and path of a route, which decide on access. */
interface Place {
  host: string;
  path: string;
}

/** Whether a path is the same as the other, or below it. */
export const isWithin = (path: string, parent: string): boolean =>
  path === parent || parent === "/" || path.startsWith(`${parent}/`);

const isStrictlyWithin = (path: string, parent: string) => path !== parent && isWithin(path, parent);

/** Whether a host is the same as the other, or matches its wildcard. */
export const isHostOf = (host: string, pattern: string): boolean =>
  host === pattern || (pattern.startsWith("*.") && host.endsWith(pattern.slice(1)));

/** Patterns of a policy for a path and all below it. */
const pathsOf = (path: string): string[] => (path === "/" ? ["/*"] : [path, `${path}/*`]);

/**
 * The host with and without a port, because callers may name one. A policy can't express that for a wildcard, so such requests
 * are refused.
 */
export const hostsOf = (host: string): string[] => (host.startsWith("*") ? [host] : [host, `${host}:*`]);

/**
 * The requests that the chosen routes answer, as operations of a policy. A route with a longer path, or with a host in place of a
 * wildcard, takes requests from others, and decides on their access. So each operation leaves out hosts with routes of their own,
 * and paths below it whose routes weren't chosen.
 */
export function operationsOf<Route extends RouteAccess>(
  routes: Route[],
  hosts: string[],
  isChosen: (route: Route) => boolean,
): AuthorizationOperation[] {
  const routeHosts = hostsAmong(routes);
  const placesOf = (some: RouteAccess[]): Place[] =>
    some.flatMap((route) => routeHosts(route, hosts).map((host) => ({ host, path: route.path })));
  const chosen = unique(placesOf(routes.filter(isChosen)));
  const others = placesOf(routes.filter((route) => !isChosen(route)));
  const named = new Set(placesOf(routes).map(({ host }) => host));
  return chosen.map(({ host, path }) => {
    const notHosts = [...named].filter((other) => other !== host && isHostOf(other, host)).flatMap(hostsOf);
    const under = others.filter((other) => other.host === host && isStrictlyWithin(other.path, path));
    const notPaths = [...new Set(under.map((other) => other.path))].flatMap(pathsOf);
    return {
      hosts: hostsOf(host),
      notHosts: notHosts.length > 0 ? notHosts : undefined,
      paths: pathsOf(path),
      notPaths: notPaths.length > 0 ? notPaths : undefined,
    };
  });
}

const unique = (places: Place[]): Place[] => [
  ...new Map(places.map((place) => [`${place.host}${place.path}`, place])).values(),
];

export const isPublic = (route: RouteAccess): boolean => route.isPublic === true;

/** Rules for requests with a valid token. The namespace denies everything without a rule. */
export function protectedRules<Route extends RouteAccess>(
  routes: Route[],
  hosts: string[],
  issuer: string,
): AuthorizationRule[] {
  const operations = operationsOf(routes, hosts, (route) => !isPublic(route));
  if (operations.length === 0) return [];
  return [
    {
      from: [{ source: { requestPrincipals: [`${issuer}/*`] } }],
      to: operations.map((operation) => ({ operation })),
    },
  ];
}

/**
 * Rules for requests without a token: those of public routes, and the preflight requests of browsers for routes with CORS, which
 * the gateway answers itself.
 */
export function publicRules<Route extends RouteAccess>(routes: Route[], hosts: string[]): AuthorizationRule[] {
  const open = operationsOf(routes, hosts, isPublic);
  const preflights = operationsOf(routes, hosts, ({ cors }) => cors !== undefined);
  const isThere = (header: string) => ({ key: `request.headers[${header}]`, values: ["*"] });
  return [
    ...(open.length > 0 ? [{ to: open.map((operation) => ({ operation })) }] : []),
    ...(preflights.length > 0
      ? [
          {
            to: preflights.map((operation) => ({ operation: { ...operation, methods: ["OPTIONS"] } })),
            when: [isThere("origin"), isThere("access-control-request-method")],
          },
        ]
      : []),
  ];
}
