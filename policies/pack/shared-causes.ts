/** One action may end the violations of many resources. Reports show them as one. Exemptions, baselines and `evaluate` know each. */

import { append } from "../resources/values";
import { isEnforced, type PackSettings } from "./pack-settings";
import { partsOf, stackOf, type Violation } from "./policy";

/** Joins the violations with one cause. Those of checks that aren't enforced yet stay apart, because they have another level. */
export function joinedByCause<V extends Violation>(violations: readonly V[], pack: PackSettings): V[] {
  const groups = new Map<string | V, V[]>();
  for (const violation of violations) {
    const { policy, cause, since } = violation;
    const stage = isEnforced(since, pack) ? "enforced" : since;
    const key = cause === undefined ? violation : `${stackOf(violation)} ${policy} ${stage} ${cause}`;
    append(groups, key, violation);
  }
  return [...groups.values()].flatMap(joined);
}

function joined<V extends Violation>(members: V[]): V[] {
  const [first, ...others] = members;
  if (first === undefined || others.length === 0) return members;
  const places = new Set(others.map(({ urn, resource, path }) => (urn === first.urn ? path : resource)));
  const message = `${first.message} The same goes for ${[...places].join(", ")}.`;
  return [{ ...first, message, parts: members.flatMap(partsOf) }];
}

/** Whether it is about a store with one pod, for which `minimum-replicas` stops the release already. */
export function repeatsReplicas({ policy, urn, path }: Violation, mandatory: readonly Violation[]): boolean {
  if (policy !== "redundant-stores") return false;
  return mandatory.some((other) => other.policy === "minimum-replicas" && other.urn === urn && other.path === path);
}
