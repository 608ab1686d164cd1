import { buildModules } from "../../components/edge/edge-modules";
import { placed } from "../../components/shared/arguments";
import { isRecord } from "../../components/shared/records";
import type { ConfigurationError } from "../configuration/configuration-error";
import { type EdgeSection, type PlatformSections, Scope } from "../schema";

/** A path has one owner. A longer one may have another. */
export function modulePathErrors(
  { modules }: EdgeSection,
  { services, teams }: Pick<PlatformSections, "services" | "teams">,
): ConfigurationError[] {
  return modules.flatMap(({ path }, index) => {
    const owner = [...services, ...teams].find(({ routes }) => routes.some((route) => route.path === path));
    if (owner === undefined) return [];
    const reason = `"${path}" is also a route of ${owner.name}: remove that route, or choose another path`;
    return [{ path: `edge.modules[${index}].path`, reason }];
  });
}

/**
 * Modules that are missing or can't be built. It reads the sections as written, so that these errors come together with all
 * others. A region inherits the section, but doesn't create the edge.
 */
export function moduleFileErrors({ edge, scope }: Record<string, unknown>, directory: string): ConfigurationError[] {
  if (scope === Scope.Region || !isRecord(edge) || !Array.isArray(edge.modules)) return [];
  const named = edge.modules.flatMap((module: unknown, index) =>
    isRecord(module) && typeof module.file === "string" && module.file !== "" ? [{ index, file: module.file }] : [],
  );
  const modules = named.map(({ file }) => ({ path: "", file }));
  const places = Object.fromEntries(named.map(({ index }, at) => [`modules[${at}]`, `edge.modules[${index}]`]));
  return placed(places, buildModules({ modules, moduleDirectory: directory }).problems);
}
