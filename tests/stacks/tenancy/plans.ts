/** A product with four plans of its own, and a tenant on each. */

export const rates = { hobby: 5, starter: 10, Team_Annual: 20, business: 40 };
export const tenants = Object.keys(rates).map((tier, index) => ({ id: `tenant-${index}`, tier }));

export const host = "api.plans.example";
export const accountId = "0123456789abcdef0123456789abcdef";
export const zone = { id: accountId, name: "plans.example" };
export const location = { latitude: 50, longitude: 8 };
export const api = { name: "api", image: "registry.example.com/api:1.0.0", routes: [{ path: "/" }] };

export const planSections = (authentication: object): Record<string, unknown> => ({
  defaultsVersion: "0.6.0",
  scope: "single",
  environment: "dev",
  namespace: "shop",
  regions: [{ name: "eu", location }],
  cloudflareAccountId: accountId,
  edge: { zone },
  gateway: {
    hosts: [host],
    sources: ["cloudflare"],
    certificateSecret: { secretName: "tls" },
    authentication,
    rateLimits: { requestsPerMinute: rates },
  },
  services: [api],
  tenants: tenants.map((tenant) => ({ ...tenant, dataRegion: "eu" })),
});
