import type { PackConfig } from "./pack/config";
import { type Exception, exceptionsIn, misplacedExceptionWarnings } from "./pack/exceptions";
import { type Excused, type Exempt, shortFingerprintWarnings, staleBaselineWarnings } from "./pack/exemptions";
import type { StackContent } from "./pack/input";
import { packSettingsIn, uncheckedTypesName, unreadTypesLevel } from "./pack/levels";
import type { Location, Project } from "./pack/locations";
import type { StrictSum } from "./pack/next-steps";
import { isEnforced, packName } from "./pack/pack-settings";
import type { PrincipleSum } from "./pack/principles";
import { markAdded, type Production, productionsOf } from "./pack/production";
import { type Unchecked, uncheckedIn } from "./pack/unchecked";
import {
  addedByStrict,
  asReported,
  byPrinciple,
  evaluate,
  judge,
  unreadTypes,
  type Verdict,
  type WorkloadRow,
  workloadsOf,
} from "./rules";

export interface LocatedVerdict extends Verdict {
  location?: Location;
}

/** The result of a check. `--format json` prints it. */
export interface Report {
  passed: boolean;
  /** The number of resources that the stack manages. */
  resources: number;
  stacks: Production[];
  workloads: WorkloadRow[];
  violations: LocatedVerdict[];
  principles: PrincipleSum[];
  /** Only under the preset `recommended`. */
  strictAdds?: StrictSum[];
  exempt: Exempt[];
  excused: Excused[];
  exceptions: Exception[];
  /** Numbers of violations whose checks aren't enforced yet, by the version that added them. */
  notEnforced: Record<string, number>;
  unchecked: Unchecked;
  warnings: string[];
}

export interface CheckOptions {
  /** What the rules for single resources read. Default inputs. */
  from?: "inputs" | "outputs";
  project?: Project;
  today?: Date;
}

/** Checks a stack as the engine does: each resource by its inputs, and the whole stack by its outputs. */
export function check(stack: StackContent, config: PackConfig, options: CheckOptions = {}): Report {
  const { from = "inputs", project, today = new Date() } = options;
  const { environment, formerly } = stack;
  const pack = packSettingsIn(config);
  const resources = stack[from];
  const { verdicts: found, exempt, excused } = judge(resources, config, today, { outputs: stack.outputs, environment });
  const isCurrent = isEnforced("0.2.0", pack);
  const judged =
    isCurrent || formerly === undefined || !found.some(isMandatory)
      ? found
      : markAdded(found, () => evaluate(formerly(from), config, today, { environment })).map((verdict): Verdict =>
          isEnforced(verdict.since, pack) ? verdict : { ...verdict, level: "advisory" },
        );
  const verdicts = asReported(judged, config);
  const all = uncheckedIn(resources, unreadTypes(resources), stack.unchangedResources);
  const level = unreadTypesLevel(config);
  const unchecked = level === "disabled" ? { ...all, unreadTypes: {} } : all;
  const stopsForTypes = isCurrent && level === "mandatory" && Object.keys(all.unreadTypes).length > 0;
  const stacks = productionsOf(stack.inputs, pack, environment);
  const notEnforced: Record<string, number> = {};
  for (const { since } of verdicts) {
    if (since !== undefined && !isEnforced(since, pack)) notEnforced[since] = (notEnforced[since] ?? 0) + 1;
  }
  return {
    passed: !verdicts.some(isMandatory) && !stopsForTypes && !(isCurrent && stack.hasFailed),
    resources: resources.filter(({ release }) => release === undefined).length,
    stacks,
    workloads: workloadsOf(resources, { verdicts, exempt, excused }, config, { outputs: stack.outputs, environment }),
    violations: verdicts.map((verdict) => ({ ...verdict, location: project?.locate(verdict, stack) })),
    principles: byPrinciple(verdicts),
    strictAdds: addedByStrict(resources, config, today, { outputs: stack.outputs, environment }),
    exempt,
    excused,
    exceptions: exceptionsIn(stack.inputs),
    notEnforced,
    unchecked,
    warnings: [
      ...stacks.flatMap(({ stack: name }) => staleBaselineWarnings(config, name)),
      ...shortFingerprintWarnings(exempt),
      ...misplacedExceptionWarnings(stack.inputs),
      ...(stack.hasFailed ? [failedPreview(isCurrent)] : []),
      ...(stopsForTypes ? [`The check fails because ${uncheckedTypesName} is mandatory.`] : []),
    ],
  };
}

const failedPreview = (failsCheck: boolean): string =>
  "The preview ended with an error, so resources may be missing. " +
  `${failsCheck ? "" : `That fails the check once ${packName}.enforceVersion is 0.2.0. `}Fix: correct that error first`;

const isMandatory = ({ level }: Verdict): boolean => level === "mandatory";
