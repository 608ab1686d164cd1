import type { PlannedResource } from "../../cli/plan/plan";

/** The properties of resources by `Kind/name`, to be compared in part by `toMatchObject`. */
export const propsByName = (resources: readonly Pick<PlannedResource, "type" | "name" | "props">[]) =>
  Object.fromEntries(resources.map(({ type, name, props }) => [`${type.split(":").at(-1) ?? ""}/${name}`, props]));
