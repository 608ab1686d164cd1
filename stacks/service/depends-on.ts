import { calledServices } from "../../components/service/contract-graph";
import type { ConfigurationError } from "../configuration/configuration-error";
import { isServing } from "../configuration/job-sections";
import { hasMesh } from "../configuration/operator-needs";
import type { PlatformSections, Workload } from "../schema";

const storeNames = ["database", "cache", "events"];

export function dependsOnErrors(workload: Workload, sections: PlatformSections): ConfigurationError[] {
  return (workload.dependsOn ?? []).flatMap((name, index) => {
    if (storeNames.includes(name) || name === workload.name) return [];
    const path = `dependsOn[${index}]`;
    if (!sections.services.some((each) => each.name === name && isServing(each))) {
      return { path, reason: `"${name}" must be ${storeNames.join(", ")}, or a service of this stack with a port` };
    }
    return hasMesh(sections) && !calledServices(workload).includes(name)
      ? { path, reason: `"${name}" can't be reached in the mesh: add it to dependencies` }
      : [];
  });
}
