/** What a gateway has for previews. It is the same for any number of them, so none changes the gateway. */

import type * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../shared/arguments";
import { isHostOf } from "./places";
import { isHost } from "./route-problems";

export interface GatewayPreviews {
  /** Each preview gets a host directly below this domain, e.g. preview.example.com. No other host of the gateway may be in it. */
  domain: string;
  /** Secret of type `kubernetes.io/tls` with a certificate for `*.<domain>` only. @default one from the gateway's issuer */
  certificateSecretName?: pulumi.Input<string>;
}

/** Name of the listener for previews. It has their hosts only, so no preview can take a route of another host. */
export const previewListenerName = "previews";

/** Label of a preview's namespace. Its value is the gateway's namespace. */
export const previewLabel = "omega-platform/preview-gateway";

export const previewHosts = (previews: GatewayPreviews | undefined): string[] =>
  previews === undefined ? [] : [`*.${previews.domain}`];

export function previewProblems(
  previews: GatewayPreviews | undefined,
  hosts: string[],
  hasIssuer: boolean,
): ArgumentProblem[] {
  if (previews === undefined) return [];
  const { domain, certificateSecretName } = previews;
  const wildcard = `*.${domain}`;
  // A preview decides itself who may call its hosts.
  const shared = hosts.find((host) => isHostOf(host, wildcard) || isHostOf(wildcard, host));
  const reasons = {
    domain: !isHost(wildcard)
      ? `"${domain}" must be a domain such as "preview.example.com", without a star`
      : shared && `"${domain}" overlaps with the host "${shared}": choose a domain for previews only`,
    certificateSecretName:
      hasIssuer || certificateSecretName !== undefined
        ? undefined
        : `is missing: without an issuer the gateway needs a certificate for ${wildcard}`,
  };
  return Object.entries(reasons).flatMap(([key, reason]) => (reason ? [{ path: `previews.${key}`, reason }] : []));
}
