import { later } from "../resources/resource";
import { at, matchesPattern, parsedJson, toValue } from "../resources/values";
import { formerProduction } from "./config";
import { packName, type PackSettings } from "./pack-settings";
import { type Policy, type ResourceUnderTest, stackOf, type Violation, withoutDuplicates } from "./policy";

/** Whether a stack is production, and why. */
export interface Production {
  stack: string;
  /** `omega:environment` of a stack of the platform. It decides instead of the stack's name. */
  environment?: string;
  isProduction: boolean;
  /** The label's environment or the stack's name, if only the configured environment makes the stack production. */
  overruled?: string;
}

/** What a stack's resources say about its environment. */
export interface Environments {
  /** By a label or a tag, which a patch can change. */
  labelled?: string;
  /** By the platform's component, which has `omega:environment` with its inheritance and its default. */
  configured?: string;
}

/**
 * A stack is production if its configuration or its label says so.
 *
 * @param given `omega:environment` from elsewhere than the resources
 */
export function productionOf(
  stack: string,
  given: string | undefined,
  { production }: PackSettings,
  { labelled = given, configured = given }: Environments = {},
): Production {
  const counts = (name: string): boolean =>
    production?.some((pattern) => matchesPattern(pattern, name)) ?? hasProductionName(name);
  const isProduction = counts(labelled ?? stack);
  return !isProduction && configured !== undefined && counts(configured)
    ? { stack, environment: configured, isProduction: true, overruled: labelled ?? stack }
    : { stack, environment: labelled, isProduction };
}

function hasProductionName(name: string): boolean {
  const words = name.toLowerCase().replace(/[^a-z]+/g, " ");
  return /^prod(?!uc)|(?<!\b(non|pre) )\b(prod|production|prd|live)\b/.test(words);
}

export function describeProduction(
  { stack, environment, isProduction, overruled }: Production,
  format: (name: string) => string,
): string {
  const source = environment === undefined ? "its name" : `its environment ${format(environment)}`;
  const despite =
    overruled === undefined || overruled === stack ? "" : `, although its label says ${format(overruled)}`;
  return `Stack ${format(stack)} is ${isProduction ? "" : "not "}production, by ${source}${despite} (setting: ${packName}.production).`;
}

/** Adds what a resource says. The first one counts: the platform creates these resources before those that depend on them. */
export function withEnvironmentsOf(resource: ResourceUnderTest, known: Environments = {}): Environments {
  const configured = resource.type.startsWith("omega:") ? toValue(resource.props.configuredEnvironment) : undefined;
  return {
    labelled: known.labelled ?? labelOf(resource),
    configured: known.configured ?? (typeof configured === "string" ? configured : undefined),
  };
}

function labelOf({ type, props }: ResourceUnderTest): string | undefined {
  const value =
    type === "pulumi:providers:aws"
      ? at(parsedJson(toValue(props.defaultTags)), "tags", "omega-platform:environment")
      : type === "kubernetes:core/v1:Namespace"
        ? at(toValue(props.metadata), "labels", "omega-platform/environment")
        : type.startsWith("omega:") && props.environment;
  return typeof value === "string" ? value : undefined;
}

/** One entry for each stack among the resources. */
export function productionsOf(
  resources: readonly ResourceUnderTest[],
  pack: PackSettings,
  environment?: string,
): Production[] {
  const environments = new Map<string, Environments>();
  for (const resource of resources) {
    const stack = stackOf(resource);
    environments.set(stack, withEnvironmentsOf(resource, environments.get(stack)));
  }
  return [...environments].map(([stack, own]) => productionOf(stack, environment, pack, own));
}

/** Runs a rule of a policy with its settings. */
export type Runner = (rule: (settings: object) => Violation[]) => Violation[];

/**
 * Gives a policy the production stacks, unless its own setting `stacks` is set. Version 0.2.0 went by the label alone, so what only the
 * configured environment brings counts as added later.
 */
export function inProduction(policy: Policy, settings: object, all: readonly Production[], pack: PackSettings): Runner {
  if (!("stacks" in policy.settings) || "stacks" in settings) return (rule) => rule(settings);
  const productions = all.filter(({ isProduction }) => isProduction);
  const labelled = productions.filter(({ overruled }) => overruled === undefined).map(({ stack }) => stack);
  const run = inStacks(settings, labelled, pack);
  if (labelled.length === productions.length) return run;
  const now = { ...settings, stacks: productions.map(({ stack }) => stack) };
  return (rule) =>
    withoutDuplicates([
      ...run(rule),
      ...rule(now).map((each): Violation => ({ ...each, since: later(each.since, "0.3.0") })),
    ]);
}

/** Version 0.1.0 knew only names that begin with `prod`, so by default the violations of further stacks count as added later. */
function inStacks(settings: object, stacks: string[], pack: PackSettings): Runner {
  const now = { ...settings, stacks };
  const before = { ...settings, stacks: stacks.filter((stack) => matchesPattern(formerProduction, stack)) };
  if (pack.production !== undefined || before.stacks.length === stacks.length) return (rule) => rule(now);
  return (rule) => markAdded(rule(now), () => rule(before));
}

/** Marks the violations at places where version 0.1.0 found none. */
export function markAdded<V extends Violation>(violations: V[], before: () => readonly Violation[]): V[] {
  if (violations.length === 0) return violations;
  const placeOf = ({ policy, urn, path }: Violation): string => `${policy} ${urn} ${path}`;
  const old = new Set(before().flatMap((violation) => (violation.since === undefined ? [placeOf(violation)] : [])));
  return violations.map((each) => (old.has(placeOf(each)) ? each : { ...each, since: each.since ?? "0.2.0" }));
}
