import type { Facts, ExistingResources } from "../../../plan/tables/table";
import { awsRefusals } from "./aws";
import { cloudflareRefusals } from "./cloudflare";
import type { Refusal } from "./refusal";

export const refusals: readonly Refusal[] = [...awsRefusals, ...cloudflareRefusals];

/** What the real service would answer to a resource that it refuses, with the source; undefined if it accepts it. */
export function refusalOf(token: string, facts: Facts, existing: ExistingResources): string | undefined {
  for (const { type, source, problem } of refusals) {
    const reason = type === token ? problem(facts, existing) : undefined;
    if (reason !== undefined) return `${reason} (${source})`;
  }
  return undefined;
}
