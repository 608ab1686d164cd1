import type { PackConfig } from "../pack/config";
import { levelOf, packSettingsIn, settingsOf } from "../pack/levels";
import { isDropped, isEnforced } from "../pack/pack-settings";
import { type ResourceUnderTest, stackOf, type Violation, withoutDuplicates } from "../pack/policy";
import { type Environments, inProduction, productionOf, withEnvironmentsOf } from "../pack/production";
import { repeatsReplicas } from "../pack/shared-causes";
import { policies } from "../rules";

/** Gets the resources of one stack in their order, and returns what stops each of them. */
export type Gate = (resource: ResourceUnderTest) => Violation[];

/**
 * Runs only the rules for single resources, as the engine does before it creates one. No later resource can excuse what they find.
 *
 * @param environment `omega:environment`
 */
export function gateFor(config: PackConfig, environment: string | undefined): Gate {
  const pack = packSettingsIn(config);
  const mandatory = policies
    .filter(({ metadata }) => levelOf(config, metadata) === "mandatory")
    .map((policy) => ({ policy, settings: settingsOf(config, policy.metadata.name) }));
  let environments: Environments | undefined;
  return (resource) => {
    environments = withEnvironmentsOf(resource, environments);
    const production = productionOf(stackOf(resource), environment, pack, environments);
    const today = new Date();
    const found = mandatory.flatMap(({ policy, settings }) => {
      const run = inProduction(policy, settings, [production], pack);
      return run((given) => policy.resource?.(resource, given, today, undefined, pack) ?? []);
    });
    const stopping = withoutDuplicates(found).filter((each) => isEnforced(each.since, pack) && !isDropped(each, pack));
    return stopping.filter((each) => !repeatsReplicas(each, stopping));
  };
}
