import { execPath } from "node:process";
import { join } from "node:path";
import type { PlannedResource } from "../../plan/plan";
import { startInside } from "../cluster/nodes/inside";
import { nodeAddress } from "../cluster/nodes/network";
import { commandFile } from "../../shared/paths";
import { provideTools } from "../toolchain";
import { etcdImage, kafkaImage, redisImage, vitessImage } from "../cluster/nodes/engine-images";

/** Images of the engines that a stack needs by an operator's custom resource, by its type. */
const operated: [type: RegExp, images: string[]][] = [
  [/^kubernetes:kafka\.strimzi\.io\//, [kafkaImage]],
  [/^kubernetes:dragonflydb\.io\//, [redisImage]],
  [/^kubernetes:planetscale\.com\//, [etcdImage, vitessImage]],
];

/** Empty: the stack has nothing for the stand-ins. */
export const imagesOfOperators = (plan: readonly PlannedResource[]): string[] =>
  operated.flatMap(([type, images]) => (plan.some((resource) => type.test(resource.type)) ? images : []));

/** What the stand-ins keep, in a cluster's folder. */
export const operatorsFolder = (cluster: string): string => join(cluster, "operators");

/** Starts the stand-ins for operators in the network of a cluster's first node, unless they run. They end with the nodes. */
export async function startOperators(folder: string): Promise<void> {
  const { vtctldclient } = await provideTools(["vtctldclient"]);
  const program = [execPath, commandFile, "rehearse", "emulate", `${nodeAddress(0)}/32`];
  await startInside(folder, { name: "operators", program, variables: { VTCTLDCLIENT: vtctldclient } });
}
