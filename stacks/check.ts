/** Has the builder's rules check a stack file. */

import type { History } from "../components/builder/history/history";
import { check, checkMistakes, type Findings } from "../components/builder/rules/check";
import { valueAt } from "../components/shared/stored-state";
import type { ConfigurationError } from "./configuration/configuration-error";
import type { RelatedStacks } from "./configuration/platform-config";
import { ownRegion, regionModel, servicesModel } from "./model";
import { distinct, sectionLocator, stackTerms } from "./reporter";
import { type PlatformSections, Scope } from "./schema";

interface Context {
  /** The sections as they stand in the files. */
  given: Record<string, unknown>;
  history: History;
  relatedStacks: RelatedStacks;
  /** Whether the stack file's own checks have found any. */
  hasErrors: boolean;
}

/** The shared stack builds no region. It gets no findings, but the errors of each region that inherits its sections. */
export function checkRegions(
  sections: PlatformSections,
  { given, history, relatedStacks, hasErrors }: Context,
): { errors: ConfigurationError[]; findings?: Findings } {
  const settings = { ...sections, relatedStacks, imageRegistry: undefined, secrets: {}, serviceSecrets: {} };
  const isShared = sections.scope === Scope.Global;
  const rules = hasErrors || isShared ? checkMistakes : check;
  const modelOf = sections.platform === undefined ? regionModel : servicesModel;
  const results = (isShared ? sections.regions : [ownRegion(sections)]).map((region) => {
    const inSections = sectionLocator(sections, region.name);
    const isSet = (path: string): boolean =>
      inSections([{ path, reason: "" }]).some((key) => valueAt(given, ...key.path.split(/[.[\]]+/)) !== undefined);
    const findings = rules(modelOf(settings, region), history, { ...stackTerms, isSet });
    return { findings, errors: inSections([...findings.errors, ...findings.unsafe]) };
  });
  return {
    errors: distinct(results.flatMap(({ errors }) => errors)),
    findings: isShared ? undefined : results[0]?.findings,
  };
}
