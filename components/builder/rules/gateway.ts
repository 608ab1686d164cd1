/** Rules of routes, and of the gateway that serves them. */

import { gatewayProblems } from "../../gateway/gateway-problems";
import { isOpen } from "../../gateway/internet";
import { previewHosts } from "../../gateway/previews";
import { rateLimitProblems, tierLimits } from "../../gateway/rate-limits";
import { findRewriteBypasses } from "../../gateway/rewrites";
import { routeProblems } from "../../gateway/route-problems";
import { Protocol } from "../../mesh/bulkheads";
import { noPort } from "../../service/ports";
import { type ArgumentProblem, ifKnown, placed } from "../../shared/arguments";
import { datedDefaults } from "../../shared/dated-defaults";
import { isPending } from "../../shared/inputs";
import { unknownTierReason } from "../../tenancy/tenant-problems";
import type { GatewayModel, RegionModel } from "../model";
import { below, type Mistake, refusedSince, type Subject } from "./rule";

export function gatewayMistakes({ model, source }: Subject): ArgumentProblem[] {
  const { gateway, routes } = model;
  if (gateway === undefined) return [...guestRouteProblems(model), ...backendProblems(model)];
  const { settings, rateLimits = {} } = gateway;
  const isIssued = settings.certificateSecretName === undefined;
  const limits = [rateLimits.requestsPerMinute, rateLimits.backstopRequestsPerSecond] as const;
  return [
    ...placed(
      { "": "gateway", routes: "routes" },
      gatewayProblems({ ...settings, routes }, isOpen(settings.sources), isIssued),
    ),
    ...below("gateway", acmeProblems(gateway, source.certificateKey)),
    ...below(
      "gateway.rateLimits",
      ifKnown(limits, (known) => rateLimitProblems(...known)),
    ),
    ...below("gateway", tierProblems(gateway, model.defaults.ownTiersOnly)),
    ...backendProblems(model),
  ];
}

function tierProblems({ settings, rateLimits }: GatewayModel, ownTiersOnly: boolean): ArgumentProblem[] {
  return ifKnown(rateLimits?.requestsPerMinute, (rates) => {
    const known = tierLimits(rates, ownTiersOnly).map(({ tier }) => tier);
    return (settings.tenants ?? []).flatMap(({ tier }, index) =>
      known.includes(tier) ? [] : { path: `tenants[${index}].tier`, reason: unknownTierReason(tier, known) },
    );
  });
}

export const rewriteMistakes = ({ model }: Subject): Mistake[] =>
  refusedSince(datedDefaults.strictRewrites.since, findRewriteBypasses(model.routes));

/** A team's routes, at the gateway of the region that it joins. */
function guestRouteProblems({ joined, routes, routeHosts }: RegionModel): ArgumentProblem[] {
  const hosts = joined && (routeHosts ?? joined.platform.gateway?.hosts);
  return hosts === undefined ? [] : ifKnown(hosts, (known) => routeProblems(routes, known));
}

/** Backends must exist and speak HTTP, whoever serves their routes. */
function backendProblems({ routes, workloads }: RegionModel): ArgumentProblem[] {
  const services = new Map(workloads.map((workload) => [workload.name, workload]));
  return routes.flatMap(({ backends }, index) =>
    backends.flatMap(({ service: name }, position) => {
      const service = services.get(name);
      const path = `routes[${index}].backends[${position}].service`;
      if (service === undefined) return { path, reason: `"${name}" must be one of the services` };
      if (service.port === noPort) return { path, reason: `"${name}" has no port: give it one, or remove the route` };
      return service.protocol === Protocol.Tcp
        ? { path, reason: `"${name}" has protocol tcp, which can't have routes` }
        : [];
    }),
  );
}

/** Without a token for their DNS, a public CA checks the hosts by HTTP. */
function acmeProblems({ settings, acme }: GatewayModel, certificateKey: string): ArgumentProblem[] {
  const { certificateSecretName, sources, hosts, previews } = settings;
  if (acme === undefined) return [];
  if (certificateSecretName !== undefined) {
    return [{ path: "acme", reason: `must be left out: ${certificateKey} already provides the certificate` }];
  }
  if (acme.cloudflareToken !== undefined) return [];
  const path = "acme.cloudflareToken";
  if (!isOpen(sources)) {
    const reason =
      "is missing: without it the CA checks the hosts at port 80, which is open only with sources [internet]";
    return [{ path, reason }];
  }
  const known = isPending(hosts) ? [] : hosts.filter((host) => typeof host === "string");
  const issued = [...known, ...(previews?.certificateSecretName === undefined ? previewHosts(previews) : [])];
  const wildcard = issued.find((host) => host.startsWith("*"));
  const reason = `is missing: a certificate for a wildcard such as ${wildcard} needs it`;
  return wildcard === undefined ? [] : [{ path, reason }];
}
