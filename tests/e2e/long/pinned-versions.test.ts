import type { PlannedResource } from "../../../cli/plan/plan";
import { engineVersions } from "../../../cli/rehearsal/providers/refusals/ends-of-support";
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

test("AWS supports each engine version that production names for four more months", async () => {
  const { resources } = await planned("prod-us-east", {}, false);
  const named = resources.flatMap(({ type, props }) => {
    const versions = engineVersions[type];
    return versions === undefined ? [] : [{ type, version: String(props[versions.input]), ...versions }];
  });
  expect(new Set(named.map(({ type }) => type))).toEqual(new Set(Object.keys(engineVersions)));
  const soon = new Date();
  soon.setMonth(soon.getMonth() + 4);
  const ending = named
    .filter(({ version, ends }) => new Date(ends[version] ?? 0) < soon)
    .map(
      ({ type, version, ends, source }) => `${type} ${version} ends ${ends[version] ?? "on an unknown day"}: ${source}`,
    );
  expect([...new Set(ending)]).toEqual([]);
});
