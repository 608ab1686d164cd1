/** What is special about findings that come from the objects of a rendered chart. */

import { ifFixed } from "../resources/chart-excuses";
import { perList } from "../resources/kubernetes";
import { type Finding, later, type Resource, type Version } from "../resources/resource";

/** The first version that renders charts. */
export const chartsSince: Version = "0.5.0";

/** Whether a `Chart` of Helm's version 3 or 4 has made it. A URN has the types of its parents. */
const isChartChild = ({ urn }: Resource): boolean => /kubernetes:helm\.sh\/v[34]:Chart\$kubernetes:[^$]*::/.test(urn);

/** Nobody can edit an object of a chart. Its release's values decide. */
export function fixFor({ resource, path, needsObject, chartFix }: Finding, ownFix: string): string {
  const { release } = resource;
  // A chart may have no value for an annotation.
  const fix = release ? ownFix.replace(/annotation omega-policies\/[a-z-]+$/, "$& or in an exemption") : ownFix;
  if (isChartChild(resource) && !needsObject) return `by the values of its Chart, or else by a transform: ${fix}`;
  if (release === undefined) return fix;
  if (needsObject)
    return `in the program, or by the values of the Helm release ${release.name} if its chart can: ${fix}`;
  const isFixed = ifFixed(resource, path) !== undefined;
  if (isFixed && chartFix !== undefined) return `change the values of the Helm release ${release.name}: ${chartFix}`;
  if (isFixed)
    return `by the values of the Helm release ${release.name}, or in another way, because its templates seem to have no value for this field: ${fix}`;
  return `change the values of the Helm release ${release.name}. In what ${release.template ?? "its chart"} renders, ${fix}`;
}

/** The stack as the pack sees it without rendering. */
const withoutCharts = perList((resources) =>
  resources.flatMap((each) => (each.release ? [] : each.isOpened ? { ...each, isOpened: false } : each)),
);

/** Runs a rule, and marks the findings that the stack's own resources have only because of a chart's objects. */
export function markingCharts(resources: Resource[], rule: (resources: Resource[]) => Finding[]): Finding[] {
  const findings = rule(resources);
  const hasOwn = findings.some(({ resource }) => resource.release === undefined);
  if (!hasOwn || !resources.some(({ isOpened }) => isOpened)) return findings;
  const placeOf = ({ resource, path }: Finding): string => `${resource.urn} ${path}`;
  const older = new Set(rule(withoutCharts(resources)).map(placeOf));
  return findings.map((finding) =>
    older.has(placeOf(finding)) ? finding : { ...finding, since: later(finding.since, chartsSince) },
  );
}
