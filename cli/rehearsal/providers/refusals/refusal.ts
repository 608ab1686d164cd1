import type { Facts, ExistingResources } from "../../../plan/tables/table";

/** Something that the real service refuses, although its provider accepts the inputs. */
export interface Refusal {
  /** Type token, e.g. `aws:cloudtrail/trail:Trail`. */
  type: string;
  /** Page, source file or report that says so. */
  source: string;
  /** Why the service refuses these inputs, or undefined. Unknown values don't occur: it is asked at the update. */
  problem(facts: Facts, existing: ExistingResources): string | undefined;
}
