import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked, wholeNumberProblems } from "../shared/arguments";
import { isDnsLabel } from "../kubernetes/names";
import { Bulkhead, bulkheads, tierPriorityClassName } from "../mesh/bulkheads";
import { containerResources, Size } from "../service/size";
import { TenantTier } from "../shared/tenant-tier";
import { derived } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { quotaOf, tierPodPriority } from "./tiers";

export interface TierQuota {
  tier: TenantTier;
  /** Compute units of all pools of the tier together. A unit is 0.1 vCPU and 256 MiB. From 1 to 1 billion. */
  computeUnits: pulumi.Input<number>;
}

export interface TenantTiersArgs {
  /** Name of the services' namespace. */
  namespace: pulumi.Input<string>;
  /** Tiers with pools of their own: at least one, each once. With names of your own, list the lowest first. */
  tiers: TierQuota[];
}

/**
 * Separates tiers of tenants in a region's cluster. Pods that serve only one tier have that tier's PriorityClass, by which a
 * ResourceQuota counts their requested resources. So a tier that grows too much gets no more pods, and takes nothing from the
 * others. If nodes are lost, higher tiers are placed first.
 *
 * @see `omega:tenancy`, for which a stack file creates this part and connects it.
 *
 * @example
 * import { TenantTier, TenantTiers } from "omega-platform";
 *
 * new TenantTiers("tiers", { namespace: "shop", tiers: [{ tier: TenantTier.Pro, computeUnits: 100 }] });
 */
export class TenantTiers extends pulumi.ComponentResource {
  readonly quotas: Partial<Record<TenantTier, kubernetes.core.v1.ResourceQuota>> = {};

  constructor(name: string, args: WithLiterals<TenantTiersArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: TenantTiersArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:TenantTiers", name, {}, checked(`TenantTiers "${name}"`, args, tierProblems, options));
    const { namespace, tiers } = args;
    const child = { parent: this };
    const listed = tiers.map(({ tier }) => tier);
    for (const { tier, computeUnits } of tiers) {
      const labels = { "omega-platform/tier": tier };
      for (const bulkhead of bulkheads) {
        new kubernetes.scheduling.v1.PriorityClass(
          `${name}-${bulkhead}-${tier}`,
          {
            metadata: { name: tierPriorityClassName(bulkhead, tier), labels },
            description: `Pods that serve ${bulkhead} requests of ${tier} tenants alone`,
            value: tierPodPriority(bulkhead, tier, listed),
            preemptionPolicy: bulkhead === Bulkhead.Background ? "Never" : "PreemptLowerPriority",
          },
          child,
        );
      }
      this.quotas[tier] = new kubernetes.core.v1.ResourceQuota(
        `${name}-${tier}-quota`,
        {
          metadata: { name: `tier-${tier}`, namespace, labels },
          spec: {
            hard: derived(computeUnits, quotaOf),
            scopeSelector: {
              matchExpressions: [
                {
                  scopeName: "PriorityClass",
                  operator: "In",
                  values: bulkheads.map((bulkhead) => tierPriorityClassName(bulkhead, tier)),
                },
              ],
            },
          },
        },
        child,
      );
    }
    const { memory } = containerResources(Size.Large);
    new kubernetes.core.v1.LimitRange(
      `${name}-containers`,
      {
        metadata: { name: "containers", namespace },
        spec: {
          limits: [
            {
              type: "Container",
              // A quota refuses pods with a container that requests nothing, such as one that somebody's webhook adds.
              defaultRequest: { cpu: "100m", memory: "128Mi" },
              default: { memory: "256Mi" },
              // The largest size. Without this limit one pod could use the whole quota.
              max: { memory },
            },
          ],
        },
      },
      child,
    );
    this.registerOutputs({});
  }
}

const most = 1_000_000_000;

function tierProblems({ tiers }: TenantTiersArgs): ArgumentProblem[] {
  const names = tiers.map(({ tier }) => tier);
  return [
    ...(tiers.length === 0 ? [{ path: "tiers", reason: "must have at least one entry" }] : []),
    ...tiers.flatMap(({ tier, computeUnits }, index) => [
      ...(names.indexOf(tier) === index
        ? []
        : [{ path: `tiers[${index}].tier`, reason: `"${tier}" is already in the list` }]),
      ...(isDnsLabel(tier)
        ? []
        : [{ path: `tiers[${index}].tier`, reason: `"${tier}" must be a DNS label such as "team"` }]),
      ...wholeNumberProblems(`tiers[${index}].computeUnits`, computeUnits, 1, most),
    ]),
  ];
}
