import { storageGroups } from "../../../components/tenancy/storage";
import type { AlertScenario } from "../../e2e/alert-rules";
import { always } from "../observability/scraped";

export const groups = storageGroups(
  [
    { tier: "free", gibibytes: 1, tenants: ["hooli", "acme"] },
    { tier: "pro", gibibytes: 50, tenants: ["acme-labs"] },
    { tier: "enterprise", gibibytes: 500, tenants: [] },
  ],
  "",
);

/** Two pods report each store. */
const uses = (tenant: string, store: string, gibibytes: number): Record<string, string> =>
  Object.fromEntries(
    [1, 2].map((pod) => [
      `omega_tenant_storage_bytes{tenant="${tenant}", store="${store}", pod="${store}-${pod}"}`,
      always(Math.round(gibibytes * 2 ** 30)),
    ]),
  );
const failing = 'omega_tenant_storage_failing{namespace="shop", service="orders", step="totals"}';

export const healthy: Record<string, string> = {
  ...uses("acme", "orders", 0.5),
  ...uses("acme", "carts", 0.1),
  ...uses("acme-labs", "orders", 30),
  [failing]: always(0),
};

const cases: Omit<AlertScenario, "minutes">[] = [
  { name: "all is well", changes: {}, fires: [] },
  { name: "two stores have 81 % together", changes: uses("acme", "carts", 0.31), fires: ["TenantStorageFilling"] },
  { name: "they have 79 %", changes: uses("acme", "carts", 0.29), fires: [], almost: "TenantStorageFilling" },
  { name: "they have nearly all", changes: uses("acme", "carts", 0.495), fires: ["TenantStorageFull"] },
  {
    name: "they have 98 %",
    changes: uses("acme", "carts", 0.48),
    fires: ["TenantStorageFilling"],
    almost: "TenantStorageFull",
  },
  { name: "a service can't get the totals", changes: { [failing]: always(1) }, fires: ["TenantStorageNotCounted"] },
  {
    name: "it can't for 20 minutes",
    changes: { [failing]: "0x80 1x160" },
    fires: [],
    almost: "TenantStorageNotCounted",
  },
];

export const scenarios: AlertScenario[] = cases.map((each) => ({ ...each, minutes: 40 }));
