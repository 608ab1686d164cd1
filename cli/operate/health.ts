import type { TableRow } from "./table";
import type { Health } from "../../components/kubernetes/rollouts";

/** A row of `status`. Its first cell is a name. */
export interface HealthRow extends TableRow {
  health: Health;
}

/** One who may see services needn't have rights in the platform's namespaces. What is there doesn't count then. */
export const isForbidden = (error: unknown): boolean => error instanceof Error && /forbidden/i.test(error.message);
