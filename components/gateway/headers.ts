/** Request headers with the tenant. The gateway sets them from the token's claims, and removes those that a client sent. */
export const tenantHeader = "x-omega-tenant";
/** The claim sub of the verified token. */
export const userHeader = "x-omega-user";
/** Tier of the tenant, e.g. pro. */
export const tierHeader = "x-omega-tier";
/** Issuer of the verified token, at a gateway with previews. It tells a preview that the request had a token. */
export const issuerHeader = "x-omega-issuer";
/**
 * The tenant by the visitor's host, which only the edge knows. A gateway trusts it where its
 * callers show the edge's own certificate.
 */
export const edgeTenantHeader = "x-omega-edge-tenant";
export const edgeTierHeader = "x-omega-edge-tier";
/** Distinguishes the Worker's answers in the zone's cache: version, purge, host. */
export const edgeKeyHeader = "x-omega-edge-key";
/** With the value `strong`, services read from the database's writer. They pass it on to the services that they call. */
export const consistencyHeader = "x-omega-consistency";
/** Request header by which a caller asks for a version of a path. */
export const versionHeader = "x-api-version";
/** Headers in which a proxy describes the original request. A visitor could fake another host, path, address or user in them. */
export const proxyHeaders = [
  "forwarded",
  "x-forwarded-host",
  "x-forwarded-server",
  "x-forwarded-prefix",
  "x-forwarded-scheme",
  "x-forwarded-port",
  "x-forwarded-ssl",
  "x-forwarded-uri",
  "x-forwarded-method",
  "x-forwarded-user",
  "x-forwarded-preferred-username",
  "x-forwarded-email",
  "x-forwarded-groups",
  "x-original-url",
  "x-original-host",
  "x-rewrite-url",
  "x-host",
  "x-http-method",
  "x-http-method-override",
  "x-method-override",
  "true-client-ip",
  "client-ip",
  "x-client-ip",
  "x-cluster-client-ip",
];
/** Headers that only the Worker may set. */
export const edgeHeaders = [edgeTenantHeader, edgeTierHeader, edgeKeyHeader, consistencyHeader];
/** Only for the platform: a caller must not choose its tenant, inject faults, or take another caller's pool. */
export const platformPrefix = "x-omega-";
