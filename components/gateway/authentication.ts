import type { JwtRule } from "../mesh/istio";
import { applyDefaults } from "../shared/arguments";
import { issuerHeader, tenantHeader, tierHeader } from "./headers";

/** Issuer and claims of the tokens that protected routes need. */
export interface TokenAuthentication {
  /** Issuer of the tokens, exactly as in their claim iss. */
  issuer: string;
  /** Accepted audiences. The claim aud of a token must contain one of them. */
  audiences: string[];
  /** Claim that stands in for aud in a token without one: client_id for Cognito, azp for Clerk. @default aud */
  audienceClaim?: string;
  /** HTTPS URL of the issuer's public keys. Set this or jwks. */
  jwksUri?: string;
  /** The issuer's public keys as a JSON Web Key Set. Set this or jwksUri. */
  jwks?: string;
  /** Claim with the tenant's id or externalId. Its name may be a URL. Write nested claims with dots, e.g. org.id. @default tenant */
  tenantClaim?: string;
  /** true: the gateway answers a token without a tenant with 403. Set it if users can get tokens without their organisation. @default false */
  requiresTenant?: boolean;
  /** Claim with the tenant's tier. Write nested claims with dots. @default tier */
  tierClaim?: string;
  /** true: services get the whole token, not only the headers with user, tenant and tier. Public routes then refuse foreign tokens. @default false */
  forwardsToken?: boolean;
}

export const claimDefaults = { audienceClaim: "aud", tenantClaim: "tenant", tierClaim: "tier" };

/** A token must come as `Authorization: Bearer`. Istio would also accept one in the URL, which ends up in logs. */
export function jwtRule(authentication: TokenAuthentication, hasPreviews = false): JwtRule {
  const { issuer, audiences, jwksUri, jwks } = authentication;
  const { audienceClaim, tenantClaim, tierClaim } = applyDefaults(claimDefaults, authentication);
  return {
    issuer,
    // Istio refuses every token without aud, unless it has no audiences. `lua/identity.lua` checks them in either case.
    audiences: audienceClaim === claimDefaults.audienceClaim ? audiences : [],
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
