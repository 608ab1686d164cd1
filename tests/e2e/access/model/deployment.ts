/** Gets generated tables into the bed. */

import { UserError } from "../../../../cli/shared/errors";
import type { MeshObject } from "../../../harness/mesh/adapt";
import type { Bed } from "../bed";
import { withoutConnectionSettings } from "../planned-objects";
import type { Planned } from "../stacks";
import { handlerOf, type Table } from "./model";

const mostRejectedPlans = 100;

/** Generates tables until one can be planned. The generator doesn't know which routes conflict. */
export async function generateAccepted<Result>(
  generate: () => Table,
  plan: (table: Table) => Promise<Result>,
): Promise<{ table: Table; planned: Result }> {
  for (let rejected = 0; ; rejected++) {
    const table = generate();
    try {
      return { table, planned: await plan(table) };
    } catch (error) {
      if (!(error instanceof UserError) || rejected === mostRejectedPlans) throw error;
    }
  }
}

/** Returns a policy that allows all callers: that of Istio's guide for an office's addresses, or one for the whole mesh. */
export function createForeignPolicy(scope: NonNullable<Table["foreignPolicy"]>): MeshObject {
  const targetRefs = [{ group: "gateway.networking.k8s.io", kind: "Gateway", name: "gateway" }];
  const fromOffice = { targetRefs, rules: [{ from: [{ source: { remoteIpBlocks: ["0.0.0.0/0"] } }] }] };
  const forAllPaths = { rules: [{ to: [{ operation: { paths: ["/*"] } }] }] };
  return {
    apiVersion: "security.istio.io/v1",
    kind: "AuthorizationPolicy",
    metadata: { name: "foreign", namespace: scope === "gateway" ? "gateway" : "istio-system" },
    spec: { action: "ALLOW", ...(scope === "gateway" ? fromOffice : forAllPaths) },
  };
}

export async function deployTable(bed: Bed, table: Table, planned: Pick<Planned, "objects" | "resources">) {
  const applications: Record<string, string[]> = {};
  for (const route of table.routes) {
    const handlers = (applications[route.service] ??= []);
    if (!route.redirects) handlers.push(handlerOf(route));
  }
  const proxyConfig = table.hasOlderIstio ? withoutConnectionSettings : undefined;
  await bed.deploy(planned, { applications, proxyConfig, sidecars: table.hasPreview });
  if (table.foreignPolicy === undefined) return;
  bed.apply([createForeignPolicy(table.foreignPolicy)]);
  await bed.settle();
}
