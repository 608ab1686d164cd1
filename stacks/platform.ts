import * as pulumi from "@pulumi/pulumi";
import type { PlatformConfig } from "./configuration/platform-config";
import { buildEdge, type EdgeOutputs } from "./edge/edge";
import { cachedPathsOf } from "./edge/plan";
import { buildPurges } from "./edge/purges";
import { buildGlobal, type GatewayAddresses } from "./global";
import type { LinkContext, PlatformArgs, PlatformProviders } from "./links/link";
import { addErrorHooks } from "./error-hooks";
import { withPatches } from "./patches/patches";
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

/** Outputs of every stack that has a cluster. */
type InCluster = keyof RegionOutputs & keyof TeamOutputs;

/**
 * The stack's outputs, and its providers for your own resources, which are no output. `namespace`, `services` and `providers` can be
 * read without narrowing the type. Only a stack with the scope `global` lacks them.
 */
export type Platform = (
  | (RegionOutputs & Partial<EdgeOutputs>)
  | TeamOutputs
  | (EdgeOutputs & Record<InCluster, never>)
) &
  PreviewOutputs & { readonly providers: PlatformProviders };

/**
 * Builds a stack by its scope: a whole platform, one region, the shared stack, or a team's services.
 *
 * @param addresses of the regions' gateways, for the shared stack
 */
export function buildPlatform(
  config: PlatformConfig,
  addresses: GatewayAddresses = {},
  args: PlatformArgs = {},
): Platform {
  // Its file has the patches for the regions that inherit from it.
  if (config.scope === Scope.Global) return withProviders(buildGlobal(config, addresses), {});
  let providers: Partial<PlatformProviders> = {};
  const links = (context: LinkContext) => {
    ({ providers } = context);
    return typeof args.links === "function" ? args.links(context) : (args.links ?? {});
  };
  const affected = pulumi.runtime.isDryRun() ? affectedBy(config, config.relatedStacks) : [];
  addErrorHooks();
  const outputs = withPatches(config, () => buildInRegion(config, { links }));
  return withProviders({ ...outputs, ...(affected.length === 0 ? {} : { affected }) }, providers);
}

/** Pulumi takes only enumerable properties as outputs. */
function withProviders(outputs: PlatformOutputs, providers: Partial<PlatformProviders>): Platform;
function withProviders(outputs: PlatformOutputs, providers: Partial<PlatformProviders>): PlatformOutputs {
  return Object.defineProperty(outputs, "providers", { value: providers });
}

function buildInRegion(config: PlatformConfig, args: PlatformArgs): Outputs {
  const { joined } = config.relatedStacks;
  if (joined !== undefined) return buildTeamStack(config, joined, outputsVersion, args);
  const isOneOfSeveral = config.scope === Scope.Region;
  const region = isOneOfSeveral ? config.regions.find(({ name }) => name === config.region) : config.regions[0];
  if (region === undefined) throw new pulumi.RunError(`region: ${String(config.region)} is not one of the regions`);
  const { outputs, services } = buildRegion(config, region, args);
  const ofEdge: Partial<EdgeOutputs> = isOneOfSeveral ? {} : buildOwnEdge(config, outputs);
  const releaseStore = ofEdge.releaseStore ?? config.relatedStacks.releaseStore;
  if (releaseStore === undefined) return { ...outputs, ...ofEdge };
  buildPurges(config, services, releaseStore, { region: region.name, cachedPaths: cachedPathsOf(config) });
  return { ...outputs, ...ofEdge, releaseStore };
}

function buildOwnEdge(config: PlatformConfig, { gateway }: RegionOutputs): Partial<EdgeOutputs> {
  const { edge, cloudflareAccountId: accountId } = config;
  if (edge === undefined || accountId === undefined) return {};
  if (gateway === undefined)
    throw new pulumi.RunError("gateway: is missing: the edge sends requests to the gateways, so it needs this section");
  return buildEdge(edge, config, accountId, () => gateway);
}
