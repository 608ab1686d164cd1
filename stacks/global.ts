import * as pulumi from "@pulumi/pulumi";
import { buildAssets, buildEdge } from "../components/builder/edge";
import { runError } from "../components/shared/run-error";
import type { PlatformConfig } from "./configuration/platform-config";
import { accountOf, buildHyperdrives, edgeModel, type EdgeOutputs, edgePlace, finishEdge } from "./edge/edge";
import { fullName } from "./references";
import { Scope } from "./schema";

/** DNS names or IP addresses of gateways, by region. */
export type GatewayAddresses = Readonly<Record<string, string>>;

/**
 * Addresses of the gateways, from the outputs of the regions' stacks `<this stack>-<region>`. Empty if this stack needs none.
 *
 * @throws pulumi.RunError that names every stack without a gateway
 */
export async function gatewayAddresses({ scope, edge, regions }: PlatformConfig): Promise<GatewayAddresses> {
  if (scope !== Scope.Global || edge === undefined) return {};
  const stackOf = (region: string) => `${pulumi.getStack()}-${region}`;
  const found = await Promise.all(
    regions.map(async ({ name }) => {
      const { value } = await new pulumi.StackReference(fullName(stackOf(name))).getOutputDetails("gateway");
      return [name, typeof value === "string" && value !== "" ? value : undefined] as const;
    }),
  );
  const missing = found.filter(([, address]) => address === undefined).map(([name]) => stackOf(name));
  if (missing.length > 0) {
    throw runError(`without an output "gateway", so update them first: ${missing.join(", ")}`);
  }
  return Object.fromEntries(found.flatMap(([name, address]) => (address === undefined ? [] : [[name, address]])));
}

/** Creates what the regions share: the edge. */
export function buildGlobal(config: PlatformConfig, addresses: GatewayAddresses): EdgeOutputs {
  const { cloudflareAccountId: accountId, edge, scope } = config;
  if (accountId === undefined) throw runError(`cloudflareAccountId: is missing where scope is ${scope}`);
  const place = edgePlace();
  if (edge === undefined) return { assets: buildAssets(accountOf(config, accountId), place).bucketName };
  const model = edgeModel(edge, config, accountId);
  const worker = { ...model.worker, ...buildHyperdrives(edge, config, accountId, place) };
  const built = buildEdge({ ...model, worker }, place, (region) => addresses[region] ?? "");
  return finishEdge(built, edge, config, accountId);
}
