/** Cloudflare's plan of a zone. The free one has no managed rules. Features that a plan lacks are left out. */
export enum CloudflarePlan {
  Pro = "pro",
  Business = "business",
  Enterprise = "enterprise",
}

export const defaultPlan = CloudflarePlan.Pro;

export interface PlanLimits {
  /** Shortest time between two health checks. Load balancing costs extra on each plan. */
  monitorSeconds: number;
  /** Whether cache keys can contain a header, and whether there are regional cache tiers. */
  hasCustomCacheKeys: boolean;
  /** https://developers.cloudflare.com/waf/rate-limiting-rules/#availability */
  rateLimitRules: number;
}

/**
 * The shortest times that each plan allows: https://developers.cloudflare.com/load-balancing/monitors/,
 * https://developers.cloudflare.com/cache/how-to/cache-rules/settings/#cache-key
 */
export const planLimits: Readonly<Record<CloudflarePlan, PlanLimits>> = {
  [CloudflarePlan.Pro]: {
    monitorSeconds: 60,
    rateLimitRules: 2,
    hasCustomCacheKeys: false,
  },
  [CloudflarePlan.Business]: {
    monitorSeconds: 15,
    rateLimitRules: 5,
    hasCustomCacheKeys: false,
  },
  [CloudflarePlan.Enterprise]: {
    monitorSeconds: 10,
    rateLimitRules: 100,
    hasCustomCacheKeys: true,
  },
};
