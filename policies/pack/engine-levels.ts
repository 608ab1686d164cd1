/**
 * The engine fills in each policy's default level before the pack sees the configuration. A preset must know which levels the user has set.
 * So a mandatory policy starts with the level `remediate`, which means the same in a pack without remediations. An advisory policy has no
 * second name for its level, so a preset takes its `advisory` for unset.
 */

import type { PolicyPackConfig } from "@pulumi/policy";
import { type ConfigureAnalyzerRequest, EnforcementLevel } from "@pulumi/pulumi/proto/analyzer_pb";
import type { Level, PackConfig } from "./config";
import { levelOf, packSettingsIn } from "./levels";
import type { Metadata, Policy } from "./policy";

type SentConfig = ReturnType<ConfigureAnalyzerRequest["getPolicyconfigMap"]>;

const engineLevels: Record<Level, EnforcementLevel> = {
  advisory: EnforcementLevel.ADVISORY,
  mandatory: EnforcementLevel.MANDATORY,
  disabled: EnforcementLevel.DISABLED,
};

const levels = Object.keys(engineLevels) as Level[];

const isAdvisory = ({ level }: Metadata): boolean => level === "advisory";

export const unsetLevels = (policies: readonly Policy[]): PolicyPackConfig =>
  Object.fromEntries(policies.map(({ metadata }) => [metadata.name, isAdvisory(metadata) ? "advisory" : "remediate"]));

/** The settings, and the levels that the user has set. */
export function configIn(sent: SentConfig, policies: readonly Policy[]): PackConfig {
  const config: PackConfig = {};
  sent.forEach((entry, name) => {
    const enforcementLevel = levels.find((each) => engineLevels[each] === entry.getEnforcementlevel()) ?? "mandatory";
    config[name] = { ...entry.getProperties()?.toJavaScript(), enforcementLevel };
  });
  const { preset, enforceVersion } = packSettingsIn(config);
  // `all` replaces each initial level. `latest` is older than presets, and must not overrule an `advisory` that may be the user's.
  if (sent.has("all") || (preset === undefined && enforceVersion === "latest")) return config;
  for (const { metadata } of policies) {
    const entry = sent.get(metadata.name);
    const initial = isAdvisory(metadata) ? EnforcementLevel.ADVISORY : EnforcementLevel.REMEDIATE;
    if (entry?.getEnforcementlevel() === initial) config[metadata.name] = { ...entry.getProperties()?.toJavaScript() };
  }
  return config;
}

/** Gives each policy the level with which the SDK will run it. */
export function setLevels(sent: SentConfig, config: PackConfig, policies: readonly Policy[]): void {
  for (const { metadata } of policies) {
    sent.get(metadata.name)?.setEnforcementlevel(engineLevels[levelOf(config, metadata)]);
  }
}
