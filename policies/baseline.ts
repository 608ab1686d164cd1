import { evaluate, type Verdict } from "./rules";
import type { Exemption, PackConfig } from "./pack/config";
import { resourcesIn } from "./pack/input";
import { settingsOf } from "./pack/levels";

/**
 * All violations that the engine may report for a file of the CLI. The engine checks each resource by its inputs, and the whole stack by its
 * outputs, which include ids and defaults.
 */
export function violationsIn(content: unknown, config: PackConfig): Verdict[] {
  return (["inputs", "outputs"] as const).flatMap((from) => evaluate(resourcesIn(content, from), config));
}

/** The configuration with an exemption for each violation, so that only new ones are reported. */
export function withBaseline(
  config: PackConfig,
  verdicts: readonly Verdict[],
  { reason, expires }: Pick<Exemption, "reason" | "expires">,
): PackConfig {
  const result: PackConfig = { ...config };
  for (const policy of new Set(verdicts.map((verdict) => verdict.policy))) {
    const own = verdicts.filter((verdict) => verdict.policy === policy);
    const before: unknown = Reflect.get(settingsOf(config, policy), "exemptions");
    // A property may have several violations.
    const places = new Map(own.map(({ urn, path }) => [`${urn} ${path}`, { resource: urn, path, reason, expires }]));
    const given = config[policy];
    result[policy] = {
      ...(typeof given === "string" ? { enforcementLevel: given } : given),
      exemptions: [...(Array.isArray(before) ? before : []), ...places.values()],
    };
  }
  return result;
}
