import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../../cli/shared/paths";
import { plansOf, unpackRelease } from "../../../scripts/upgrades/released-plans";
import type { MeshObject } from "../../harness/mesh/mesh";
import { isObject } from "../data-plane/emitted";

const program = readFileSync(join(__dirname, "program.ts"), "utf8");

/** The Kubernetes objects of program.ts. @param release commit of a release. Default: this tree */
export function plannedObjects(release?: string): MeshObject[] {
  if (release === undefined) return objectsOf(packageRoot, program);
  const tree = unpackRelease(release);
  try {
    const hasDatedDefaults = existsSync(join(tree, "components/shared/dated-defaults.ts"));
    return objectsOf(tree, hasDatedDefaults ? program : program.replace(/defaultsVersion: "[\d.]+"/, ""));
  } finally {
    rmSync(tree, { recursive: true });
  }
}

/** Returns the Kubernetes objects that the platform in this folder plans for a program. */
export function objectsOf(platformFolder: string, source: string): MeshObject[] {
  const files = { "index.ts": source, "Pulumi.dev.yaml": "config: {}" };
  const [plans] = plansOf(platformFolder, [{ folder: "books", files }], "whole");
  const plan = plans?.dev ?? { refusal: "The program has no plan." };
  if ("refusal" in plan) throw new Error(plan.refusal);
  return plan.resources.map(({ props }) => props).filter(isObject);
}
