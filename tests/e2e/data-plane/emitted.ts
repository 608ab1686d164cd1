import { planProgram } from "../../../cli/plan/plan";
import { isOfMesh } from "../../harness/mesh/adapt";
import type { MeshObject } from "../../harness/mesh/mesh";

/** Objects of Istio and of the Gateway API that components emit: a program that makes components is run under mocks. */
export async function emitted(program: () => void): Promise<MeshObject[]> {
  const objects = await emittedObjects(program);
  return objects.filter(({ apiVersion }) => isOfMesh(apiVersion));
}

/** And all others of Kubernetes. */
export async function emittedObjects(program: () => void): Promise<MeshObject[]> {
  const { resources } = await planProgram(() => Promise.resolve(program()), "data-plane", { config: {}, secrets: [] });
  return resources.map(({ props }) => props).filter(isObject);
}

export const isObject = (props: Record<string, unknown>): props is MeshObject =>
  typeof props.apiVersion === "string" && typeof props.kind === "string";
