import { platformReleases } from "../resources/platform-charts";
import { type Finding, isLater, versions, type Version } from "../resources/resource";
import { assertConfig, defaultsOf, type Schema } from "./config";
import { helmSetting, type HelmSettings } from "./helm-settings";

/** The key of the configuration with the settings of the whole pack. */
export const packName = "pack";

const presets = ["recommended", "strict"] as const;

/** The first version with presets. From it on, neither a chart nor a failure to render one excuses a promise. */
export const presetsSince: Version = "0.6.0";

/** With the value `true`, one run takes `strict` in place of `recommended`. */
export const strictVariable = "OMEGA_STRICT_POLICIES";

/** Settings that apply to all policies. */
export interface PackSettings {
  preset?: (typeof presets)[number];
  enforceVersion: Version | "latest";
  production?: string[];
  helm?: Partial<HelmSettings>;
}

export const packSettings: Record<keyof PackSettings, Schema> = {
  preset: {
    type: "string",
    enum: [...presets],
    description: `Which policies stop a release. Either preset renders charts, and enforces at least the checks of ${presetsSince}.`,
  },
  enforceVersion: {
    type: "string",
    enum: [...versions, "latest"],
    default: "0.1.0",
    description: "Checks that were added after this version of the pack are advisory, whatever their policy's level.",
  },
  production: {
    type: "array",
    items: { type: "string", minLength: 1 },
    description:
      "Names of production stacks, or of the platform's environments. * matches any characters. Default: names with the word prod, production, prd or live.",
  },
  helm: helmSetting,
};

/** The given settings with defaults. Throws if they are invalid. */
export function parsePackSettings(given: object): PackSettings {
  const settings: unknown = { ...defaultsOf(packSettings), ...given };
  assertConfig<PackSettings>(packName, packSettings, settings);
  if (settings.preset === undefined) return settings;
  return {
    ...settings,
    preset: process.env[strictVariable] === "true" ? "strict" : settings.preset,
    enforceVersion: isEnforced(presetsSince, settings) ? settings.enforceVersion : presetsSince,
    helm: { render: true, skip: platformReleases, ...settings.helm },
  };
}

/** Explains the level of a violation whose check isn't enforced yet. */
export const advisoryUntil = (since: string): string => `Advisory until ${packName}.enforceVersion is ${since}.`;

/** Whether a check that was added in this version has its policy's level. Otherwise it is advisory. */
export function isEnforced(since: Version | undefined, { enforceVersion }: PackSettings): boolean {
  return enforceVersion === "latest" || !isLater(since, enforceVersion);
}

export const isOutsidePreset = ({ isDetail }: Pick<Finding, "isDetail">, { preset }: PackSettings): boolean =>
  isDetail === true && preset === "recommended";

/** Whether the project's preset lacks the violation's check, or the project has moved to a version that no longer has it. */
export const isDropped = (violation: Pick<Finding, "until" | "isDetail">, pack: PackSettings): boolean =>
  isOutsidePreset(violation, pack) || (violation.until !== undefined && isEnforced(violation.until, pack));
