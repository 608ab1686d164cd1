import type * as pulumi from "@pulumi/pulumi";
import type { AuthorizationRule } from "../mesh/istio";
import { isPending } from "../shared/inputs";

/** Value of a gateway's `sources` that admits everybody. It is a word, so that no typing error in a CIDR opens a gateway. */
export const internet = "internet";

/** The word decides which objects exist, so it counts only as a plain value. */
export const isOpen = (sources: pulumi.Input<readonly pulumi.Input<string>[]>): boolean =>
  !isPending(sources) && sources.includes(internet);

/** Port for plain HTTP in an open gateway's pods. It needs no privilege. */
export const plainPort = 8080;

/** Name of an open gateway's listener for plain HTTP. */
export const plainListenerName = "http";

/** Tells policies why its load balancer has no `loadBalancerSourceRanges`. */
export const openAnnotation = { "omega-policies/open": "the gateway's sources are the internet" };

/** Plain HTTP is open to everybody, because it only redirects, and answers the CA that issues the certificate. */
export const plainRule: AuthorizationRule = { to: [{ operation: { ports: [String(plainPort)], paths: ["/*"] } }] };
