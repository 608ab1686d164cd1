/**
 * The engine fills in each policy's default level before the pack sees the configuration. A preset must know which levels the user has set.
 * So each policy starts with the level `remediate`, which this pack has no other use for, and the pack puts the right level in its place.
 */

import type { PolicyPackConfig } from "@pulumi/policy";
import { type ConfigureAnalyzerRequest, EnforcementLevel } from "@pulumi/pulumi/proto/analyzer_pb";
import type { Level, PackConfig } from "./config";
import { levelOf } from "./levels";
import type { Policy } from "./policy";

type SentConfig = ReturnType<ConfigureAnalyzerRequest["getPolicyconfigMap"]>;

const engineLevels: Record<Level, EnforcementLevel> = {
  advisory: EnforcementLevel.ADVISORY,
  mandatory: EnforcementLevel.MANDATORY,
  disabled: EnforcementLevel.DISABLED,
};

const levels = Object.keys(engineLevels) as Level[];

export const unsetLevels = (policies: readonly Policy[]): PolicyPackConfig =>
  Object.fromEntries(policies.map(({ metadata }) => [metadata.name, "remediate"]));

/** The settings, and the levels that the user has set. */
export function configIn(sent: SentConfig): PackConfig {
  const config: PackConfig = {};
  sent.forEach((entry, name) => {
    const level = levels.find((each) => engineLevels[each] === entry.getEnforcementlevel());
    // `all` replaces each initial level, so a `remediate` beside it is the user's. Without a remediation it means mandatory.
    const enforcementLevel = sent.has("all") ? (level ?? "mandatory") : level;
    config[name] = { ...entry.getProperties()?.toJavaScript(), enforcementLevel };
  });
  return config;
}

/** Gives each policy the level with which the SDK will run it. */
export function setLevels(sent: SentConfig, config: PackConfig, policies: readonly Policy[]): void {
  for (const { metadata } of policies) {
    sent.get(metadata.name)?.setEnforcementlevel(engineLevels[levelOf(config, metadata)]);
  }
}
