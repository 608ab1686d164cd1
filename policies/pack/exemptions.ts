import type { Excuse } from "../resources/chart-excuses";
import { count } from "../resources/values";
import type { Exemption, PackConfig } from "./config";
import { withoutExtent } from "./fingerprint";
import { settingsOf } from "./levels";
import { isOutsidePreset, type PackSettings } from "./pack-settings";
import { type OnExempt, stackOf, type Violation } from "./policy";

export function exemptionsOf(config: PackConfig, policy: string): Exemption[] {
  const exemptions: unknown = Reflect.get(settingsOf(config, policy), "exemptions");
  return Array.isArray(exemptions) ? exemptions : [];
}

/** Whether version 0.1.0 wrote it for a baseline of this stack: it has a URN and a path, but no fingerprint. */
export function isStale({ resource, path, fingerprint }: Exemption, stack: string): boolean {
  return (
    fingerprint === undefined && path !== undefined && !resource.includes("*") && stackOf({ urn: resource }) === stack
  );
}

export function staleBaselineWarnings(config: PackConfig, stack: string): string[] {
  const stale = Object.keys(config).flatMap((policy) =>
    exemptionsOf(config, policy).filter((each) => isStale(each, stack)),
  );
  if (stale.length === 0) return [];
  return [
    `The baseline has ${count(stale.length, "exemption")} without a fingerprint, which would also hide worse violations ` +
      "at the same path. Fix: run omega-policies renew",
  ];
}

/** A violation that isn't reported, and why. */
export interface Exempt extends Violation {
  exemption: Exemption;
}

/** A violation that is left to somebody else's chart, and why. */
export interface Excused extends Violation {
  excuse: Excuse;
}

/** The violations that aren't reported. */
export interface Unreported {
  exempt: readonly Exempt[];
  excused?: readonly Excused[];
}

/** Collects them. Several rules or runs may find the same one. */
export function exemptCollector(pack: PackSettings): {
  onExempt: OnExempt;
  all: () => { exempt: Exempt[]; excused: Excused[] };
} {
  const exempt = new Map<string, Exempt>();
  const excused = new Map<string, Excused>();
  return {
    onExempt: (violation, why) => {
      if (isOutsidePreset(violation, pack)) return;
      const key = `${violation.urn} ${violation.message} ${withoutExtent(violation.fingerprint)}`;
      if (typeof why === "string") excused.set(key, { ...violation, excuse: why });
      else exempt.set(key, { ...violation, exemption: why });
    },
    all: () => ({ exempt: [...exempt.values()], excused: [...excused.values()] }),
  };
}

/** One line for the project's exemptions, and one for what charts decide. None without such violations. */
export function describeExempt({ exempt, excused = [] }: Unreported): string[] {
  const [firstEnd] = exempt.map(({ exemption }) => exemption.expires).sort();
  const ofOwn = `${count(exempt.length, "exempt violation")}: ${byPolicy(exempt)}. The first exemption ends on ${firstEnd}.`;
  const ofCharts = `${count(excused.length, "violation")} left to charts: ${byPolicy(excused)}. ${editableHint}`;
  return [...(exempt.length === 0 ? [] : [ofOwn]), ...(excused.length === 0 ? [] : [ofCharts])];
}

const editableHint =
  "They seem to have no value for it, to need it, or to gain little. If you can edit a chart, list its release in pack.helm.editable.";

function byPolicy(exempt: readonly Violation[]): string {
  const names = [...new Set(exempt.map(({ policy }) => policy))].sort();
  return names.map((name) => `${name} (${exempt.filter(({ policy }) => policy === name).length})`).join(", ");
}

/** Whether the exemption's fingerprint lacks the extent that its violation has. */
export const lacksExtent = ({ fingerprint: given }: Exemption, { fingerprint }: Violation): boolean =>
  given !== fingerprint && given === withoutExtent(fingerprint);

export function shortFingerprintWarnings(exempt: readonly Exempt[]): string[] {
  const short = exempt.filter((each) => lacksExtent(each.exemption, each));
  if (short.length === 0) return [];
  return [
    `The baseline would still hide ${count(short.length, "violation")} that reached further, e.g. to more networks or pods. ` +
      "Fix: run omega-policies renew",
  ];
}
