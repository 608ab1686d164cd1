import { count } from "../resources/values";
import type { Exemption, PackConfig } from "./config";
import { settingsOf } from "./levels";
import { stackOf } from "./policy";

export function exemptionsOf(config: PackConfig, policy: string): Exemption[] {
  const exemptions: unknown = Reflect.get(settingsOf(config, policy), "exemptions");
  return Array.isArray(exemptions) ? exemptions : [];
}

/** Whether version 0.1.0 wrote it for a baseline of this stack: it has a URN and a path, but no fingerprint. */
export function isStale({ resource, path, fingerprint }: Exemption, stack: string): boolean {
  return (
    fingerprint === undefined && path !== undefined && !resource.includes("*") && stackOf({ urn: resource }) === stack
  );
}

export function staleBaselineWarnings(config: PackConfig, stack: string): string[] {
  const stale = Object.keys(config).flatMap((policy) =>
    exemptionsOf(config, policy).filter((each) => isStale(each, stack)),
  );
  if (stale.length === 0) return [];
  return [
    `The baseline has ${count(stale.length, "exemption")} without a fingerprint, which would also hide worse violations ` +
      "at the same path. Fix: run omega-policies renew",
  ];
}
