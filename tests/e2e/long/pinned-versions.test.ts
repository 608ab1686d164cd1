import type { PlannedResource } from "../../../plan/plan";
import { planned } from "../../stacks/planned";

/**
 * What the platform installs, by version, and how long its project supports that. Istio and cert-manager name a later release instead of a
 * day: this is when it is expected. Projects that support their newest release alone aren't here.
 */
const supported: Record<string, { until: string; source: string }> = {
  "istiod 1.31.": { until: "2027-04-01", source: "https://istio.io/latest/docs/releases/supported-releases/" },
  "cert-manager v1.21.": { until: "2027-03-01", source: "https://cert-manager.io/docs/releases/" },
  "docker.io/vitess/lite:v24.": { until: "2027-04-30", source: "https://vitess.io/docs/releases/" },
  "docker.io/library/postgres:17.": {
    until: "2029-11-08",
    source: "https://www.postgresql.org/support/versioning/",
  },
};

/** Charts and images, each with its version. */
function pinnedIn(resources: PlannedResource[]): string[] {
  const charts = resources
    .filter(({ type }) => type.endsWith("v3:Release"))
    .map(({ props }) => `${String(props.chart).split("/").at(-1)} ${String(props.version)}`);
  const images = JSON.stringify(resources.map(({ props }) => props)).match(/docker\.io\/[\w./-]+:[\w.-]+/g) ?? [];
  return [...charts, ...images];
}

test("each version that the platform installs is supported for another month", async () => {
  const pinned: string[] = [];
  // One after the other: they share Pulumi's runtime.
  for (const stack of ["dev", "saas-dev"]) pinned.push(...pinnedIn((await planned(stack, {}, false)).resources));
  const soon = new Date();
  soon.setMonth(soon.getMonth() + 1);
  for (const [version, { until, source }] of Object.entries(supported)) {
    // A newer one: look up in the source how long it is supported.
    expect([source, version, pinned.some((each) => each.startsWith(version))]).toEqual([source, version, true]);
    expect([source, version, new Date(until) > soon]).toEqual([source, version, true]);
  }
});
