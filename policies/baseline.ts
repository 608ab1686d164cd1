import type { Exemption, PackConfig } from "./pack/config";
import { exemptionsOf, isStale, lacksExtent } from "./pack/exemptions";
import { withoutPositions } from "./pack/fingerprint";
import type { StackContent } from "./pack/input";
import { applies, stackOf } from "./pack/policy";
import { uncheckedIn } from "./pack/unchecked";
import { evaluate, policies, type Verdict } from "./rules";

/** All violations that the engine or `check` may report for a stack, by its inputs or by its outputs. */
export function violationsIn({ inputs, outputs, environment }: StackContent, config: PackConfig): Verdict[] {
  const today = new Date();
  return [
    ...evaluate(inputs, config, today, { environment }),
    ...evaluate(outputs, config, today, { environment }),
    ...evaluate(inputs, config, today, { environment, outputs }),
  ].flatMap(partsOf);
}

const partsOf = (verdict: Verdict): Verdict[] =>
  verdict.parts?.map((part) => ({ ...part, level: verdict.level })) ?? [verdict];

type Terms = Pick<Exemption, "reason" | "expires">;

/** The configuration with an exemption for each violation, so that only new ones are reported. */
export function withBaseline(config: PackConfig, verdicts: readonly Verdict[], terms: Terms): PackConfig {
  const result: PackConfig = { ...config };
  for (const policy of new Set(verdicts.map((verdict) => verdict.policy))) {
    const own = verdicts.filter((verdict) => verdict.policy === policy);
    result[policy] = {
      ...entryOf(config, policy),
      exemptions: [...exemptionsOf(config, policy), ...exempt(own, terms)],
    };
  }
  return result;
}

/**
 * Replaces each exemption without a fingerprint, or with one that lacks the extent, by those of the violations that it hides today, with its reason and its last day.
 * An exemption without a fingerprint that hides none is removed, unless its resource has values that the file doesn't show.
 */
export function renewBaseline(config: PackConfig, stack: StackContent): { config: PackConfig; renewed: Verdict[] } {
  const [first] = stack.inputs;
  const name = first === undefined ? "" : stackOf(first);
  const stale = policies
    .map(({ metadata }) => metadata.name)
    .filter((policy) =>
      exemptionsOf(config, policy).some((each) => isStale(each, name) || each.fingerprint !== undefined),
    );
  const bare = stale.map((policy): [string, PackConfig[string]] => [
    policy,
    { ...entryOf(config, policy), enforcementLevel: "mandatory", exemptions: [] },
  ]);
  const found = violationsIn(stack, { ...config, ...Object.fromEntries(bare) });
  const { secretValues, unknownValues } = uncheckedIn(stack.inputs, []);
  const partlySeen = new Set([...secretValues, ...unknownValues].map(({ urn }) => urn));
  const renewed = new Map<string, Verdict>();
  const result = { ...config };
  for (const policy of stale) {
    const own = found.filter((verdict) => verdict.policy === policy);
    const exemptions = exemptionsOf(config, policy).flatMap((exemption) => {
      const isPlace = isStale(exemption, name);
      const hidden = own
        .filter((verdict) => isPlace || lacksExtent(exemption, verdict))
        .filter(({ resource, urn, path }) => applies(exemption, { name: resource, urn }, path));
      for (const verdict of hidden) renewed.set(`${verdict.urn} ${verdict.message}`, verdict);
      return hidden.length === 0 && (!isPlace || partlySeen.has(exemption.resource))
        ? [exemption]
        : exempt(hidden, exemption);
    });
    result[policy] = { ...entryOf(config, policy), exemptions };
  }
  return { config: result, renewed: [...renewed.values()] };
}

function exempt(verdicts: readonly Verdict[], { reason, expires }: Terms): Exemption[] {
  const exemptions = verdicts
    .flatMap(partsOf)
    .map(({ urn, path, fingerprint }): [string, Exemption] => [
      `${urn} ${fingerprint}`,
      { resource: urn, path: withoutPositions(path), fingerprint, reason, expires },
    ]);
  return [...new Map(exemptions).values()];
}

function entryOf(config: PackConfig, policy: string): Exclude<PackConfig[string], string> {
  const given = config[policy];
  return typeof given === "string" ? { enforcementLevel: given } : { ...given };
}
