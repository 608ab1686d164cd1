import { ofKind } from "./kubernetes";
import type { Resource } from "./resource";
import { at, parsedJson, type Value } from "./values";

/** A service's contract, which is JSON in a ConfigMap: its name, class, calls and data. */
export interface Contract {
  resource: Resource;
  path: string;
  name: string;
  value: Value;
}

const file = "contract.json";

export function contractsOf(resources: readonly Resource[]): Contract[] {
  return ofKind(resources, "core:ConfigMap").flatMap((resource): Contract[] => {
    const value = parsedJson(at(resource.props, "data", file));
    const name = at(value, "name");
    return typeof name === "string" ? [{ resource, path: `data["${file}"]`, name, value }] : [];
  });
}
