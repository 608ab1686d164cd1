import { createHash } from "node:crypto";
import type { Finding } from "../resources/resource";
import { at, hasUnknown, isRecord, unknown, type Value } from "../resources/values";

/** A path as a pattern that matches it at any position of its lists: `ingress[*].cidrBlocks`. */
export const withoutPositions = (path: string): string => path.replace(/\[\d+\]/g, "[*]");

/**
 * Identifies a finding within its resource by what is wrong. List items count by their name or their content, so their order doesn't
 * matter. Baselines store the result: a change of this function, or of a finding's reason, needs a migration.
 *
 * A finding's extent follows after a dash, if it is known.
 */
export function fingerprintOf({ resource, path, reason, formerReason = reason, evidence, extent }: Finding): string {
  const items = itemsOnPath(resource.props, path).filter(isRecord);
  const identities = items.map((item, index): Value => {
    const name = at(item, "name");
    if (typeof name !== "string" || name === "") return index === items.length - 1 ? item : undefined;
    // Subjects of a role binding can have the same name.
    return { name, kind: at(item, "kind"), namespace: at(item, "namespace") };
  });
  const parts = [
    withoutPositions(path),
    withoutPositions(formerReason),
    ...identities.map(canonical),
    canonical(evidence),
  ];
  const what = hashOf(JSON.stringify(parts));
  return extent === undefined || hasUnknown(extent) ? what : `${what}-${hashOf(canonical(extent))}`;
}

const hashOf = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 16);

export const withoutExtent = (fingerprint: string): string => fingerprint.replace(/-.*/, "");

/** Extents count only if both fingerprints have one. */
export const isSameViolation = (one: string, other: string): boolean =>
  one === other || one === withoutExtent(other) || withoutExtent(one) === other;

function itemsOnPath(props: Value, path: string): Value[] {
  const items: Value[] = [];
  let current = props;
  for (const [, position, quoted, plain] of path.matchAll(/\[(\d+)\]|\["([^"]+)"\]|([^.[\]]+)/g)) {
    current = at(current, position ?? quoted ?? plain ?? "");
    if (position !== undefined) items.push(current);
  }
  return items;
}

/** Texts for people, and the providers' list of the defaults that they added. */
const ignoredKeys = new Set(["description", "Sid", "__defaults"]);

/** The same text for values that differ only in their order, or in the empty values that providers add. */
function canonical(value: Value): string {
  if (value === unknown || !value) return "";
  if (typeof value !== "object") return JSON.stringify(value);
  const parts = Array.isArray(value)
    ? value.map(canonical)
    : Object.entries(value).map(([key, each]) => {
        const text = ignoredKeys.has(key) ? "" : canonical(each);
        return text && `${JSON.stringify(key)}:${text}`;
      });
  const text = parts.filter(Boolean).sort().join(",");
  return text && `(${text})`;
}
