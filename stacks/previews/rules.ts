import * as pulumi from "@pulumi/pulumi";
import { olderGatewayReason } from "../../components/gateway/authorization";
import { routeProblems } from "../../components/gateway/route-problems";
import { listPlaces, placed } from "../../components/shared/arguments";
import type { ConfigurationError } from "../configuration/configuration-error";
import { neededOperators } from "../configuration/operator-needs";
import type { PreviewParent, RelatedStacks } from "../configuration/platform-config";
import { placesOfRoutes, routesOf } from "../gateway";
import type { PlatformSections } from "../schema";
import { hostsOfPreview } from "./names";

/** What a preview needs, and its parent doesn't have. */
export function previewErrors(sections: PlatformSections, { parent }: RelatedStacks): ConfigurationError[] {
  if (sections.preview !== true) return [];
  if (parent === undefined) {
    return sections.inherits === undefined
      ? [{ path: "preview", reason: "needs inherits, the stack that previews run beside" }]
      : [];
  }
  const present = parent.previews?.operators;
  const missing = neededOperators(sections).filter(
    ({ name }) => name !== "vitess" && present?.includes(name) === false && sections.operators[name],
  );
  return [
    ...routeErrors(sections, parent),
    ...missing.map(({ name, because }) => ({
      path: "preview",
      reason:
        `needs ${because}. A preview installs no operator, and the stack ${parent.gatewayStack} runs without this one: ` +
        `update that stack first, or set operators.${name} to false if the cluster has it`,
    })),
  ];
}

function routeErrors({ services, ingress }: PlatformSections, parent: PreviewParent): ConfigurationError[] {
  const places = placesOfRoutes(services);
  const routes = routesOf(services);
  const { previews, gatewayStack } = parent;
  if (routes.length === 0) return [];
  if (previews === undefined) {
    // A team's plan knows nothing of a region that was never updated.
    if (parent.warnings.length > 0 && gatewayStack !== parent.stack) return [];
    const reason = `its routes need a host: set ${ingress ? "ingress" : "gateway"}.previews.domain in the stack ${gatewayStack}, and update that`;
    return [{ path: "preview", reason }];
  }
  // Its own rules check them.
  if (ingress !== undefined) return [];
  const isOlderGateway = previews.gateway.hasAuthentication && previews.checksClaims !== true;
  const reason = `is false: callers need a token, and the gateway of ${gatewayStack} has no authentication`;
  return [
    ...placed(listPlaces("routes", places), routeProblems(routes, hostsOfPreview(parent, pulumi.getStack()))),
    ...routes.flatMap(({ isPublic }, index) =>
      isPublic === true || previews.gateway.hasAuthentication
        ? []
        : [{ path: `${String(places[index])}.isPublic`, reason }],
    ),
    ...routes.flatMap(({ authorization }, index) =>
      authorization === undefined || !isOlderGateway
        ? []
        : [{ path: `${String(places[index])}.authorization`, reason: olderGatewayReason(gatewayStack) }],
    ),
  ];
}
