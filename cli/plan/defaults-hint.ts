import { hasLatestDefaults, latestDefaultsVersion } from "../../components/shared/dated-defaults";
import type { Settings } from "../../stack-file/values";
import { meshesIn } from "./classes";
import type { Plan } from "./plan";

/** One line for a stack file or for meshes without the latest dated defaults. Undefined for all other stacks. */
export function defaultsHint(plan: Pick<Plan, "resources">, sections: Settings): string | undefined {
  const setting = missingSetting(plan, sections);
  return setting && `For today's defaults, set ${setting} (docs/reference/defaults.md)`;
}

function missingSetting(plan: Pick<Plan, "resources">, sections: Settings): string | undefined {
  const setting = `defaultsVersion: "${latestDefaultsVersion}"`;
  const meshes = meshesIn(plan);
  if (meshes.length > 0) {
    const older = meshes.filter(({ props }) => !hasLatestDefaults(props.defaultsVersion));
    const titles = older.map(({ name }) => `Mesh "${name}"`);
    return older.length === 0 ? undefined : `${setting} on ${titles.join(", ")}`;
  }
  // Any program may have `environment`, for the policy pack.
  const hasSections = Object.keys(sections).some((key) => key !== "environment");
  const hasComponents = plan.resources.some(({ type }) => type.startsWith("omega:"));
  const isOlder = !hasLatestDefaults(sections.defaultsVersion);
  return hasSections && hasComponents && isOlder ? `omega:${setting}` : undefined;
}
