/** Users' rules for the zone, in the form of Pulumi's `cloudflare.Ruleset`. */

import type * as cloudflare from "@pulumi/cloudflare";
import type * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../shared/arguments";
import { type CloudflarePlan, planLimits } from "./plan";
import { isAt } from "./zone-rules";

type Rule = cloudflare.types.input.RulesetRule;

export interface ZoneRule {
  /** Which requests it applies to, in Cloudflare's rules language, e.g. `ip.src in {203.0.113.0/24}`. */
  expression: string;
  /** What happens to them, e.g. block, managed_challenge, skip, redirect or rewrite. */
  action: string;
  /** Settings of the action, as in Pulumi's `cloudflare.Ruleset`. @default none */
  actionParameters?: pulumi.Inputs;
  /** The limit. Required in the phase http_ratelimit. */
  ratelimit?: ZoneRateLimit;
  /** Its name in the dashboard. @default none */
  description?: string;
  /** Keeps the rule's id when the list changes. @default none */
  ref?: string;
  /** false switches the rule off. @default true */
  enabled?: boolean;
}

export interface ZoneRateLimit {
  /** What has a counter of its own, e.g. `[cf.colo.id, ip.src]`. Cloudflare requires cf.colo.id. */
  characteristics: string[];
  /** Seconds over which requests are counted, e.g. 10 or 60. From 1. */
  period: number;
  /** Requests that are allowed in that time. From 1. */
  requestsPerPeriod: number;
  /** Seconds for which the action then applies. From 0. */
  mitigationTimeout?: number;
  /** Which requests are counted. @default those of the rule's expression */
  countingExpression?: string;
}

const managedPhase = "http_request_firewall_managed";
const ratePhase = "http_ratelimit";
const verdicts = ["block", "challenge", "js_challenge", "managed_challenge", "log"];

/** Cache rules aren't offered, because they don't reach the Worker's cache. */
const actionsByPhase = new Map([
  ["http_request_firewall_custom", [...verdicts, "skip"]],
  [managedPhase, ["skip", "execute"]],
  [ratePhase, verdicts],
  ["http_request_dynamic_redirect", ["redirect"]],
  ["http_request_transform", ["rewrite"]],
  ["http_response_headers_transform", ["rewrite"]],
]);

/**
 * All rules of a phase. Users' rules leave out the Worker's requests to the regions, which pass the zone too: a list of allowed
 * addresses would block them, and a rate limit would count all visitors together.
 */
export function withOwnRules(phase: string, ofPlatform: Rule[], own: ZoneRule[], origins: readonly string[]): Rule[] {
  const forVisitors = own.map((rule) => ({ ...rule, expression: `(${rule.expression}) and not ${isAt(origins)}` }));
  // An exception works only before the rule that runs the managed ruleset.
  return phase === managedPhase ? [...forVisitors, ...ofPlatform] : [...ofPlatform, ...forVisitors];
}

export function ownRuleProblems(phase: string, rules: ZoneRule[], plan: CloudflarePlan): ArgumentProblem[] {
  const path = `rules.${phase}`;
  const actions = actionsByPhase.get(phase);
  if (actions === undefined)
    return [{ path, reason: `must be one of the phases ${[...actionsByPhase.keys()].join(", ")}` }];
  const problems: ArgumentProblem[] = [];
  // An unknown plan is reported at its own key.
  const most = plan in planLimits ? planLimits[plan].rateLimitRules : Infinity;
  if (phase === ratePhase && rules.length >= most) {
    const reason = `has ${rules.length} rules, but the plan ${plan} allows ${most}, and one is the platform's: merge them, or choose a higher plan`;
    problems.push({ path, reason });
  }
  rules.forEach(({ expression, action, actionParameters, ratelimit }, index) => {
    const refuse = (key: string, reason: string): void =>
      void problems.push({ path: `${path}[${index}].${key}`, reason });
    if (expression.trim() === "") refuse("expression", "is empty: name the requests that the rule applies to");
    if (!actions.includes(action)) refuse("action", `"${action}" must be one of ${actions.join(", ")} in this phase`);
    else if (!verdicts.includes(action) && actionParameters === undefined)
      refuse("actionParameters", `is missing: ${action} needs it`);
    if (phase === ratePhase && ratelimit === undefined) refuse("ratelimit", "is missing: this phase needs it");
    if (phase !== ratePhase && ratelimit !== undefined)
      refuse("ratelimit", `needs the phase ${ratePhase}: move the rule there`);
    if (ratelimit?.characteristics.includes("cf.colo.id") === false)
      refuse("ratelimit.characteristics", "must include cf.colo.id, because each data centre counts on its own");
  });
  return problems;
}
