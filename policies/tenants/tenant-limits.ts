import { definePolicy } from "../pack/policy";
import { cloudflare } from "../resources/cloudflare";
import { ofKind } from "../resources/kubernetes";
import { at, isRecord, numberOf, parsedJson, textOf, unknown, type Value } from "../resources/values";

export const tenantLimits = definePolicy<object>({
  name: "tenant-limits",
  family: "tenants",
  principle: "Ω6",
  severity: "high",
  description: "Every tenant in the edge's directory has a limit of requests per minute.",
  protects: "one tenant that uses up the capacity for all others",
  fix: "set a limit for its tier in gateway.rateLimits.requestsPerMinute",
  url: "https://docs.aws.amazon.com/wellarchitected/latest/saas-lens/noisy-neighbor.html",
  settings: {},
  resource: (resource) =>
    ofKind([resource], cloudflare.kvEntry)
      .filter(({ props }) => isTenantKey(at(props, "keyName")))
      .flatMap((entry) => {
        const value = at(entry.props, "value");
        const parsed = parsedJson(value);
        if (value === unknown || parsed === unknown) return [];
        // An entry with the prefix "part:" has several tenants by their keys.
        const isPart = textOf(at(entry.props, "keyName")).startsWith("part:") && isRecord(parsed);
        const tenants = isPart ? Object.entries(parsed) : [["", parsed] as const];
        const isLimited = (tenant: Value) => {
          const limit = isRecord(tenant) ? numberOf(tenant["requestsPerMinute"]) : undefined;
          return limit === unknown || (typeof limit === "number" && limit > 0);
        };
        const evidence = tenants.filter(([, tenant]) => !isLimited(tenant)).map(([key]) => key);
        return evidence.length === 0
          ? []
          : [
              {
                resource: entry,
                path: "value",
                reason: "has no requestsPerMinute, so the tenant has no limit",
                evidence,
              },
            ];
      }),
});

/** Whether a key belongs to the tenant directory. */
function isTenantKey(key: Value): boolean {
  return typeof key === "string" && /^(tenant|host|part):/.test(key);
}
