import * as pulumi from "@pulumi/pulumi";
import type { PlatformConfig } from "./configuration/platform-config";
import { buildEdge, type EdgeOutputs } from "./edge/edge";
import { buildGlobal, type GatewayAddresses } from "./global";
import { buildRegion, outputsVersion, type RegionOutputs } from "./region";
import { Scope } from "./schema";
import { affectedBy } from "./teams/affected";
import { buildTeamStack, type TeamOutputs } from "./team-stack";

type Outputs = (RegionOutputs & Partial<EdgeOutputs>) | EdgeOutputs | TeamOutputs;

/** Only in previews, which show it as a change of the outputs. */
interface PreviewOutputs {
  /** What changes here and is used by other stacks, each with its users. */
  affected?: string[];
}

export type PlatformOutputs = Outputs & PreviewOutputs;

/**
 * Builds a stack by its scope: a whole platform, one region, the shared stack, or a team's services.
 *
 * @param addresses of the regions' gateways, for the shared stack
 */
export function buildPlatform(config: PlatformConfig, addresses: GatewayAddresses = {}): PlatformOutputs {
  if (config.scope === Scope.Global) return buildGlobal(config, addresses);
  const affected = pulumi.runtime.isDryRun() ? affectedBy(config, config.relatedStacks) : [];
  return { ...buildInRegion(config), ...(affected.length === 0 ? {} : { affected }) };
}

function buildInRegion(config: PlatformConfig): Outputs {
  const { joined } = config.relatedStacks;
  if (joined !== undefined) return buildTeamStack(config, joined, outputsVersion);
  const isOneOfSeveral = config.scope === Scope.Region;
  const region = isOneOfSeveral ? config.regions.find(({ name }) => name === config.region) : config.regions[0];
  if (region === undefined) throw new pulumi.RunError(`region: ${String(config.region)} is not one of the regions`);
  const built = buildRegion(config, region);
  const { edge, cloudflareAccountId: accountId } = config;
  if (isOneOfSeveral || edge === undefined || accountId === undefined) return built;
  const { gateway } = built;
  if (gateway === undefined)
    throw new pulumi.RunError("gateway: is missing: the edge sends requests to the gateways, so it needs this section");
  return { ...built, ...buildEdge(edge, config, accountId, () => gateway) };
}
