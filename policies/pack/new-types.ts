import { kindOf, perList, rollout } from "../resources/kubernetes";
import type { Finding, Resource } from "../resources/resource";

/** Version 0.2.0 is the first that reads Argo Rollouts, in all policies for workloads. */
const isNew = (resource: Resource): boolean => kindOf(resource) === rollout;

const withoutNewTypes = perList((resources) => resources.filter((resource) => !isNew(resource)));

/** Runs a rule, and marks the findings that it wouldn't have without the resources of new types. */
export function markingNewTypes(resources: Resource[], rule: (resources: Resource[]) => Finding[]): Finding[] {
  const findings = rule(resources);
  if (findings.length === 0 || !resources.some(isNew)) return findings;
  const placeOf = ({ resource, path }: Finding): string => `${resource.urn} ${path}`;
  const older = new Set(
    rule(withoutNewTypes(resources))
      .filter(({ since }) => since === undefined)
      .map(placeOf),
  );
  return findings.map((finding) =>
    older.has(placeOf(finding)) ? finding : { ...finding, since: finding.since ?? "0.2.0" },
  );
}
