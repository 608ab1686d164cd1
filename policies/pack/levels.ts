import type { Level, PackConfig } from "./config";
import { packName, type PackSettings, parsePackSettings } from "./pack-settings";
import { families, type Metadata, type Policy } from "./policy";
import { presetLevel } from "./presets";

/** The policy that reports types without a policy. */
export const uncheckedTypesName = "unread-types";

const levels: unknown[] = ["advisory", "mandatory", "disabled"] satisfies Level[];

const severities = ["low", "medium", "high", "critical"];

/** Keys that set the level of several policies at once. */
const groupNames = [
  "all",
  ...families.map((family) => `family:${family}`),
  ...severities.map((severity) => `severity:${severity}`),
];

/** Throws an error for unknown names and levels. Otherwise a misspelt one would have no effect. */
export function assertLevels(config: object, policies: readonly Policy[]): void {
  const names = [...policies.map(({ metadata }) => metadata.name), uncheckedTypesName, packName, ...groupNames];
  const unknownNames = Object.keys(config).filter((name) => !names.includes(name));
  const errors = unknownNames.map((unknownName) => {
    const similar = names.filter((name) => wordsOf(name).some((word) => wordsOf(unknownName).includes(word)));
    return `no such policy: ${unknownName}${similar.length === 0 ? "" : ` (is it ${similar.join(" or ")}?)`}`;
  });
  for (const [name, value] of Object.entries(config)) {
    const level: unknown = isObject(value) ? (Reflect.get(value, "enforcementLevel") ?? "mandatory") : value;
    if (!levels.includes(level))
      errors.push(`${name}: no such level: ${JSON.stringify(level)}. Fix: use ${levels.join(", ")}`);
  }
  if (errors.length > 0) throw new Error(errors.join("\n"));
}

const wordsOf = (name: string): string[] => name.split(/[-:]/);

/** A policy's level: its own, otherwise that of its family, of its severity, of `all`, or of the preset. */
export const levelOf = (config: PackConfig, metadata: Metadata, pack?: PackSettings): Level =>
  givenLevel(config, metadata) ?? presetLevel(metadata, pack ?? packSettingsIn(config));

function givenLevel(config: PackConfig, { name, family, severity }: Metadata): Level | undefined {
  const keys = [name, `family:${family}`, `severity:${severity}`, "all"];
  return keys.map((key) => configuredLevel(config, key)).find((each) => each !== undefined);
}

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function configuredLevel(config: PackConfig, key: string): Level | undefined {
  const value = config[key];
  return typeof value === "object" ? value.enforcementLevel : value;
}

/** Always the same object, so that each policy parses its defaults once. */
const noSettings = Object.freeze({});

export function settingsOf(config: PackConfig, name: string): object {
  const value = config[name];
  if (typeof value !== "object") return noSettings;
  return Object.fromEntries(Object.entries(value).filter(([key]) => key !== "enforcementLevel"));
}

export const packSettingsIn = (config: PackConfig): PackSettings => parsePackSettings(settingsOf(config, packName));

export const unreadTypesLevel = (config: PackConfig): Level =>
  configuredLevel(config, uncheckedTypesName) ?? "advisory";

/** The same configuration with names of policies only, because the Pulumi CLI doesn't know families and severities. */
export function expandedConfig(config: PackConfig, policies: readonly Policy[]): PackConfig {
  assertLevels(config, policies);
  const hasPreset = packSettingsIn(config).preset !== undefined;
  const own = policies.flatMap(({ metadata }): [string, PackConfig[string]][] => {
    const settings = settingsOf(config, metadata.name);
    const hasSettings = Object.keys(settings).length > 0;
    // A level that is written out would count as the policy's own.
    const level = hasPreset ? givenLevel(config, metadata) : levelOf(config, metadata);
    if (level === undefined) return hasSettings ? [[metadata.name, { ...settings }]] : [];
    return [[metadata.name, hasSettings ? { enforcementLevel: level, ...settings } : level]];
  });
  const others = Object.entries(config).filter(([name]) => [uncheckedTypesName, packName].includes(name));
  return Object.fromEntries([...own, ...others]);
}
