import { copyAnnotation } from "../../components/kubernetes/copies";
import { isObject, mapFields } from "../shared/properties";
import { valueAtPath } from "../shared/property-path";
import { kindOf } from "../shared/urn";
import type { PlannedResource } from "./plan";

/** Name of the object that it is a copy of. Undefined if it is no copy. */
export function originalOf({ props }: PlannedResource): unknown {
  const annotations = valueAtPath(props, "metadata.annotations");
  return isObject(annotations) ? annotations[copyAnnotation] : undefined;
}

/** Lets pods read Secrets instead of their copies. With manifests, users create the Secrets themselves, under names that stay. */
export function withOriginalSecrets(resources: PlannedResource[]): PlannedResource[] {
  const copies = resources.filter((each) => kindOf(each.type) === "Secret" && originalOf(each) !== undefined);
  const originals = new Map(copies.map((copy) => [valueAtPath(copy.props, "metadata.name"), originalOf(copy)]));
  const renamed = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(renamed);
    return isObject(value) ? mapFields(value, renamed) : (originals.get(value) ?? value);
  };
  return resources
    .filter((each) => !copies.includes(each))
    .map((each) => (kindOf(each.type) === "Deployment" ? { ...each, props: mapFields(each.props, renamed) } : each));
}
