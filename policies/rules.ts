import { Charts } from "./helm";
import { programDirectory } from "./helm/directories";
import { withAssetContents } from "./helm/release";
import type { Level, PackConfig } from "./pack/config";
import { describeExceptions, exceptionsIn, misplacedExceptionWarnings } from "./pack/exceptions";
import {
  describeExempt,
  type Excused,
  type Exempt,
  exemptCollector,
  shortFingerprintWarnings,
  type Unreported,
} from "./pack/exemptions";
import { needsPolicy } from "./pack/ignored-types";
import { about, readJson } from "./pack/json-file";
import { assertLevels, expandedConfig, levelOf, packSettingsIn, settingsOf } from "./pack/levels";
import { describeNextSteps, type StrictSum } from "./pack/next-steps";
import { isDropped, isEnforced, packName } from "./pack/pack-settings";
import { type Policy, type ResourceUnderTest, type Violation, withoutDuplicates, withoutRepeats } from "./pack/policy";
import { describePrinciples, type PrincipleSum, sumByPrinciple } from "./pack/principles";
import { describeProduction, inProduction, type Production, productionsOf } from "./pack/production";
import { joinedByCause, repeatsReplicas } from "./pack/shared-causes";
import { describeUnchecked, describeUnreadTypes, uncheckedIn } from "./pack/unchecked";
import { workloadRows } from "./pack/workload-table";
import * as all from "./policies";
import { isChecked } from "./resources/kubernetes";
import { printable } from "./resources/values";
import type { WorkloadRow } from "./workload-kinds/kind";

export type { Exemption, Level, PackConfig } from "./pack/config";
export type { Excused, Exempt } from "./pack/exemptions";
export type { Policy, ResourceUnderTest, Violation } from "./pack/policy";
export { describeWorkloads } from "./pack/workload-table";
export type { WorkloadRow } from "./workload-kinds/kind";

export const policies: readonly Policy[] = Object.values(all).sort((one, other) =>
  one.metadata.name.localeCompare(other.metadata.name),
);

/** A violation with its level: whether it stops the deployment. */
export interface Verdict extends Violation {
  level: Exclude<Level, "disabled">;
}

export interface EvaluateOptions {
  /** The same resources with their outputs, for the rules that check the whole stack. */
  outputs?: readonly ResourceUnderTest[];
  /** `omega:environment`, for a stack of the platform. No label takes a stack out of production against it. */
  environment?: string;
}

/** Checks resources from any source with every policy. Throws if the configuration is invalid. */
export function evaluate(
  given: readonly ResourceUnderTest[],
  config: PackConfig = {},
  today: Date = new Date(),
  options: EvaluateOptions = {},
): Verdict[] {
  return judge(given, config, today, options).verdicts;
}

/**
 * The resources for `evaluate`, with the objects of their Helm releases if the configuration has `pack.helm.render`. This starts Helm,
 * which may download charts.
 *
 * @param project the folder with Pulumi.yaml
 */
export async function withCharts(
  resources: readonly ResourceUnderTest[],
  config: PackConfig = {},
  project = ".",
): Promise<ResourceUnderTest[]> {
  const inputs = await Promise.all(resources.map(withAssetContents));
  const charts = new Charts(packSettingsIn(config), () => [programDirectory(project)]);
  return charts.addTo({ inputs, outputs: inputs }).inputs;
}

export interface Judgement {
  verdicts: Verdict[];
  exempt: Exempt[];
  /** What is left to the charts of others. */
  excused?: Excused[];
}

/** Like `evaluate`, and also has the violations that are exempt. */
export function judge(
  given: readonly ResourceUnderTest[],
  config: PackConfig = {},
  today: Date = new Date(),
  { outputs, environment }: EvaluateOptions = {},
): Required<Judgement> {
  assertLevels(config, policies);
  // The policies share caches for this list, and the caller may change its own.
  const resources = [...given];
  const whole = withOutputs(resources, outputs);
  const errors: string[] = [];
  const configured = policies.map((policy) => {
    const settings = settingsOf(config, policy.metadata.name);
    try {
      policy.validate(settings);
    } catch (error) {
      errors.push(error instanceof Error ? error.message : String(error));
    }
    return { policy, settings };
  });
  if (errors.length > 0) throw new Error(errors.join("\n"));
  const pack = packSettingsIn(config);
  const productions = productionsOf(resources, pack, environment);
  const { onExempt, all: unreported } = exemptCollector(pack);
  const withLevel = (found: Violation[], level: Verdict["level"]): Verdict[] =>
    found
      .filter((violation) => !isDropped(violation, pack))
      .map((violation) => ({ ...violation, level: isEnforced(violation.since, pack) ? level : "advisory" }));
  const leveled = configured.map((each) => ({ ...each, level: levelOf(config, each.policy.metadata, pack) }));
  const byPolicy = leveled.map(({ policy, settings: own, level }): Verdict[] => {
    const { resource, stack } = policy;
    if (level === "disabled") {
      return [];
    }
    const found = inProduction(
      policy,
      own,
      productions,
      pack,
    )((settings) => [
      ...(resource ? resources.flatMap((each) => resource(each, settings, today, onExempt, pack)) : []),
      ...(stack ? stack(whole, settings, today, onExempt, pack) : []),
    ]);
    // Both rules of a policy may report the same violation.
    return withLevel(withoutDuplicates(found), level);
  });
  const everything = (): Violation[] => [...byPolicy, ...Object.values(unreported())].flat();
  const verdicts = leveled.flatMap(({ policy, level }, index) => {
    const own = byPolicy[index] ?? [];
    return level === "advisory" ? withoutRepeats(own, policy.metadata, everything) : own;
  });
  const ofTable = leveled.flatMap(({ policy: { table }, settings, level }): Verdict[] => {
    if (table === undefined || level === "disabled") return [];
    const rows = rowsOf(whole, { verdicts, ...unreported() }, config, productions);
    return withLevel(table({ rows, resources: whole }, settings, today, onExempt), level);
  });
  return { verdicts: [...verdicts, ...ofTable], ...unreported() };
}

/** What the rules for the whole stack get. */
function withOutputs(
  resources: readonly ResourceUnderTest[],
  outputs: readonly ResourceUnderTest[] | undefined,
): readonly ResourceUnderTest[] {
  const inputs = new Map(resources.map((each) => [each.urn, each]));
  return outputs?.map((each) => ({ ...each, declared: inputs.get(each.urn) })) ?? resources;
}

/** Each workload, and whether it has replicas, a health check and a bulkhead. It takes what `judge` took and returned. */
export function workloadsOf(
  resources: readonly ResourceUnderTest[],
  judgement: Judgement,
  config: PackConfig = {},
  { outputs, environment }: EvaluateOptions = {},
): WorkloadRow[] {
  const productions = productionsOf(resources, packSettingsIn(config), environment);
  return rowsOf(withOutputs([...resources], outputs), judgement, config, productions);
}

function rowsOf(
  stack: readonly ResourceUnderTest[],
  { verdicts, exempt, excused }: Judgement,
  config: PackConfig,
  productions: readonly Production[],
): WorkloadRow[] {
  const pack = packSettingsIn(config);
  const running = policies.filter(({ metadata }) => levelOf(config, metadata, pack) !== "disabled");
  const enabled = new Set(running.map(({ metadata }) => metadata.name));
  return workloadRows(stack, { config, productions, enabled, violations: verdicts, exempt, excused });
}

const principleByPolicy = new Map(policies.map(({ metadata }) => [metadata.name, metadata.principle]));

export const byPrinciple = (violations: readonly Violation[]): PrincipleSum[] =>
  sumByPrinciple(violations.map(({ policy }) => principleByPolicy.get(policy)));

/** The mandatory violations that the preset `strict` would add, by policy. Undefined unless the preset is `recommended`. */
export function addedByStrict(
  resources: readonly ResourceUnderTest[],
  config: PackConfig,
  today: Date = new Date(),
  options: EvaluateOptions = {},
): StrictSum[] | undefined {
  const pack = packSettingsIn(config);
  if (pack.preset !== "recommended") return undefined;
  const strict = evaluate(resources, { ...config, [packName]: { ...pack, preset: "strict" } }, today, options);
  const mandatory = asReported(strict, config).filter(({ level }) => level === "mandatory");
  return policies.flatMap(({ metadata }): StrictSum[] => {
    const isLeftOut = levelOf(config, metadata) === "disabled";
    const added = mandatory.filter(({ policy, isDetail }) => policy === metadata.name && (isLeftOut || isDetail));
    return added.length === 0 ? [] : [{ policy: metadata.name, severity: metadata.severity, violations: added.length }];
  });
}

/** The violations as a report lists them. */
export function asReported(verdicts: readonly Verdict[], config: PackConfig): Verdict[] {
  // Violations that differ only in their evidence read the same.
  const distinct = new Map(verdicts.map((each) => [`${each.level} ${each.urn} ${each.message}`, each]));
  const mandatory = verdicts.filter(({ level }) => level === "mandatory");
  const listed = [...distinct.values()].filter((each) => !repeatsReplicas(each, mandatory));
  return joinedByCause(listed, packSettingsIn(config));
}

/** Sums up the violations by principle, or says what `strict` would add. It also counts exemptions and exceptions: one line for each. */
export function sumUp(
  resources: readonly ResourceUnderTest[],
  { verdicts, exempt, excused }: Unreported & { verdicts: readonly Violation[] },
  config: PackConfig = {},
  options: EvaluateOptions = {},
): string[] {
  const strictAdds = addedByStrict(resources, config, new Date(), options);
  const warnings = [...shortFingerprintWarnings(exempt), ...misplacedExceptionWarnings(resources)];
  return [
    ...(strictAdds ? describeNextSteps(verdicts, strictAdds) : describePrinciples(byPrinciple(verdicts))),
    ...describeExempt({ exempt, excused }),
    ...describeExceptions(exceptionsIn(resources), printable),
    ...warnings.map((warning) => `Warning: ${warning}`),
  ];
}

/** Reads a configuration from a JSON file. Throws with the file's name if it is invalid. */
export function readConfig(file: string): PackConfig {
  return about(file, () => {
    const config = readJson(file);
    if (typeof config !== "object" || config === null || Array.isArray(config)) {
      throw new Error('must be an object. Fix: write e.g. { "all": "advisory" }');
    }
    // Reports invalid names, levels and settings.
    evaluate([], { ...config });
    return { ...config };
  });
}

/** A configuration as `--policy-pack-config` takes it: without families and severities. */
export const engineConfig = (config: PackConfig): PackConfig => expandedConfig(config, policies);

/** Types of resources that no policy checks. */
export function unreadTypes(resources: readonly ResourceUnderTest[]): string[] {
  const own = resources.filter(({ release }) => release === undefined);
  const samples = [...new Map(own.map((each) => [each.type, each])).values()]
    .filter(needsPolicy)
    // Some rules apply only to production.
    .map((sample) => ({ ...sample, urn: `urn:pulumi:prod::sample::${sample.type}::${sample.name}` }));
  const today = new Date();
  for (const { resource, stack } of policies) {
    for (const sample of samples) resource?.(sample, {}, today);
    stack?.(samples, {}, today);
  }
  return samples
    .filter((sample) => !isChecked(sample))
    .map(({ type }) => type)
    .sort();
}

/** Whether `evaluate` takes the resources' stack for production, and why: one line for each stack. */
export const describeStacks = (resources: readonly ResourceUnderTest[], config: PackConfig = {}): string[] =>
  productionsOf(resources, packSettingsIn(config)).map((stack) => describeProduction(stack, String));

/** What `evaluate` can't see of these resources: one line for each reason. */
export function notChecked(resources: readonly ResourceUnderTest[]): string[] {
  const unchecked = uncheckedIn(resources, unreadTypes(resources));
  return [...describeUnchecked(unchecked, String), ...describeUnreadTypes(unchecked, String)];
}
