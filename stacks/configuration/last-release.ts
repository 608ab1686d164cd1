import { createRequire } from "node:module";
import * as pulumi from "@pulumi/pulumi";
import { ResourceInvokeRequest } from "@pulumi/pulumi/proto/resource_pb";
import type * as structs from "google-protobuf/google/protobuf/struct_pb";
import { z } from "zod";
import { ownName } from "../references";

/** Outputs of resources, by their URNs. */
export type StoredResources = Record<string, Record<string, unknown>>;

const answerSchema = z.object({
  outputs: z.record(z.string(), z.object({ outputs: z.record(z.string(), z.unknown()).catch({}) })).default({}),
});

/**
 * The resources in this stack's state. It doesn't use `pulumi.runtime.invoke`, which would look up each resource that a user's component
 * has as an output, and fail because none is registered yet.
 */
export async function storedResources(): Promise<StoredResources> {
  // Messages take only those of the SDK's own copy of the library.
  const ofSdk = createRequire(require.resolve("@pulumi/pulumi"));
  // eslint-disable-next-line typescript/consistent-type-assertions -- `require` has no types
  const { Struct } = ofSdk("google-protobuf/google/protobuf/struct_pb") as typeof structs;
  const request = new ResourceInvokeRequest()
    .setTok("pulumi:pulumi:readStackResourceOutputs")
    .setArgs(Struct.fromJavaScript({ stackName: ownName() }));
  const answer = await new Promise((resolve, reject) => {
    const monitor = pulumi.runtime.getMonitor();
    if (monitor === undefined) resolve({});
    else monitor.invoke(request, (error, got) => (error ? reject(error) : resolve(got.getReturn()?.toJavaScript())));
  });
  const { outputs } = answerSchema.parse(answer ?? {});
  return Object.fromEntries(Object.entries(outputs).map(([urn, resource]) => [urn, resource.outputs]));
}

/**
 * Whether a release before 0.2.0 made the last update. No release stored its version, and the stacks' outputs didn't change with 0.2.0.
 * Two resources did: the cluster's provider got `enableSecretMutable`, and the edge got its live settings.
 *
 * @param hasEdge whether the stack's files have one. A shared stack without it is only a bucket, which all releases make alike
 */
export function isBefore020(resources: StoredResources, hasEdge: boolean): boolean {
  const find = (end: string) => Object.entries(resources).find(([urn]) => urn.endsWith(end))?.[1];
  const provider = find("::pulumi:providers:kubernetes::kubernetes");
  if (provider !== undefined) return provider.enableSecretMutable === undefined;
  return hasEdge && find(":R2Bucket::assets-bucket") !== undefined && find("::edge-live-settings") === undefined;
}
