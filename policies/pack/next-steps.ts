/** The lines with which a report under the preset `recommended` says how to go on. */

import { count, printable } from "../resources/values";
import { strictVariable } from "./pack-settings";
import type { Metadata, Violation } from "./policy";

/** The mandatory violations of one policy that only the preset `strict` reports. */
export interface StrictSum {
  policy: string;
  severity: Metadata["severity"];
  violations: number;
}

export function describeNextSteps(
  violations: readonly Violation[],
  strictAdds: readonly StrictSum[],
  format = printable,
): string[] {
  return [...describeExemption(violations, format), describeStrict(strictAdds)];
}

/** An example, for the first violation whose fix names no exception at the resource. */
function describeExemption(violations: readonly Violation[], format: (text: string) => string): string[] {
  const first = violations.find(({ fix }) => fix.includes("exemption") || !fix.includes("omega-policies"));
  if (first === undefined) return [];
  const exemptions = [{ resource: first.resource, reason: "…", expires: "YYYY-MM-DD" }];
  const entry = `"${first.policy}": ${JSON.stringify({ exemptions })}`;
  return [`An exemption goes into the pack's configuration: ${format(entry)}`];
}

function describeStrict(sums: readonly StrictSum[]): string {
  if (sums.length === 0) return "The preset strict would add no mandatory violation.";
  const total = sums.reduce((sum, { violations }) => sum + violations, 0);
  const critical = sums.filter(({ severity }) => severity === "critical");
  const named = critical.map(({ policy, violations }) => `${policy} (${violations})`).join(", ");
  return [
    `The preset strict would add ${count(total, "mandatory violation")}.`,
    critical.length === 0 ? "None is critical." : `Critical: ${named}.`,
    `To see them, put ${strictVariable}=true before this command.`,
  ].join(" ");
}
