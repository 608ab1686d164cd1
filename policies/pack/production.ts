import { at, matchesPattern, parsedJson, toValue } from "../resources/values";
import { formerProduction } from "./config";
import { packName, type PackSettings } from "./pack-settings";
import { type Policy, type ResourceUnderTest, stackOf, type Violation } from "./policy";

/** Whether a stack is production, and why. */
export interface Production {
  stack: string;
  /** `omega:environment` of a stack of the platform. It decides instead of the stack's name. */
  environment?: string;
  isProduction: boolean;
}

export function productionOf(stack: string, environment: string | undefined, { production }: PackSettings): Production {
  const name = environment ?? stack;
  const isProduction = production?.some((pattern) => matchesPattern(pattern, name)) ?? hasProductionName(name);
  return { stack, environment, isProduction };
}

function hasProductionName(name: string): boolean {
  const words = name.toLowerCase().replace(/[^a-z]+/g, " ");
  return /^prod(?!uc)|(?<!\b(non|pre) )\b(prod|production|prd|live)\b/.test(words);
}

export function describeProduction(
  { stack, environment, isProduction }: Production,
  format: (name: string) => string,
): string {
  const source = environment === undefined ? "its name" : `its environment ${format(environment)}`;
  return `Stack ${format(stack)} is ${isProduction ? "" : "not "}production, by ${source} (setting: ${packName}.production).`;
}

/** `omega:environment`, if the resource carries it. The platform creates these resources before those that depend on them. */
export function environmentOf({ type, props }: ResourceUnderTest): string | undefined {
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
  const environments = new Map<string, string | undefined>();
  for (const resource of resources) {
    const stack = stackOf(resource);
    environments.set(stack, environments.get(stack) ?? environmentOf(resource) ?? environment);
  }
  return [...environments].map(([stack, own]) => productionOf(stack, own, pack));
}

/** Runs a rule of a policy with its settings. */
export type Runner = (rule: (settings: object) => Violation[]) => Violation[];

/**
 * Gives a policy the production stacks, unless its own setting `stacks` is set. Version 0.1.0 knew only names that begin with
 * `prod`, so by default the violations of further stacks count as added later.
 */
export function inProduction(policy: Policy, settings: object, all: readonly Production[], pack: PackSettings): Runner {
  if (!("stacks" in policy.settings) || "stacks" in settings) return (rule) => rule(settings);
  const stacks = all.filter(({ isProduction }) => isProduction).map(({ stack }) => stack);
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
