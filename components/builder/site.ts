import type { InternalAuthority } from "../data/internal-authority";
import type { RegionModel } from "./model";
import type { RegionNamespaces } from "./namespaces";
import type { RegionOperators } from "./operators";
import type { Placement } from "./placement";

/** A region whose operators and namespaces exist. Stores, workloads and the gateway are built on it. */
export interface Site {
  model: RegionModel;
  placement: Placement;
  operators: RegionOperators;
  namespaces: RegionNamespaces;
}

/** The same with the certificate authority of the stores. */
export interface StoreSite extends Site {
  /** Undefined if no store needs it. */
  authority: InternalAuthority | undefined;
}
