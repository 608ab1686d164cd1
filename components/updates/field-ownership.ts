import type { ClusterAccess } from "./cluster-access";
import { type DeclaredObject, referenceOf } from "./declared-object";

/** Since 4.29 the provider creates objects under this field manager, and updates them under one with a random suffix. */
const creator = "pulumi-kubernetes";

/**
 * Gives the fields of an object's creation to the manager of its updates. The provider does that in the first update, but not in its
 * preview. So that dry run can't remove fields, and Kubernetes refuses the mix, e.g. `Recreate` beside `rollingUpdate`. Only
 * `metadata.managedFields` changes.
 *
 * @returns whether there were such fields
 */
export async function handOverFields(
  cluster: ClusterAccess,
  object: DeclaredObject,
  manager: string,
): Promise<boolean> {
  const { namespace } = object.metadata;
  const [live] = await cluster.get(namespace, referenceOf(object), "--show-managed-fields");
  const entries = live?.metadata?.managedFields ?? [];
  const index = entries.findIndex((entry) => entry.manager === creator && entry.operation === "Update");
  if (index < 0 || entries.some((entry) => entry.manager === manager)) return false;
  const path = `/metadata/managedFields/${index}`;
  const patch = [
    { op: "test", path: `${path}/manager`, value: creator },
    { op: "replace", path: `${path}/manager`, value: manager },
    { op: "replace", path: `${path}/operation`, value: "Apply" },
  ];
  await cluster.kubectl(namespace, "patch", referenceOf(object), "--type=json", `--patch=${JSON.stringify(patch)}`);
  return true;
}
