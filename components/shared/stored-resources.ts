import { createRequire } from "node:module";
import * as pulumi from "@pulumi/pulumi";
import { ResourceInvokeRequest } from "@pulumi/pulumi/proto/resource_pb";
import type * as structs from "google-protobuf/google/protobuf/struct_pb";
import { isRecord } from "./records";
import { perRun } from "./run-state";

/** Outputs of resources, by their URNs. */
export type StoredResources = Record<string, Record<string, unknown>>;

type Monitor = NonNullable<ReturnType<typeof pulumi.runtime.getMonitor>>;

/** This stack with its organization and project. */
export const ownName = (): string => [organization(), pulumi.getProject(), pulumi.getStack()].join("/");

/** A unit test's mocks need not name one. Then it is that of a self-managed backend. */
function organization(): string {
  try {
    return pulumi.getOrganization();
  } catch {
    return "organization";
  }
}

/** The resources in this stack's state, as they were at the first call of this run. */
export const storedResources = perRun(async (): Promise<StoredResources> => {
  const monitor = pulumi.runtime.getMonitor();
  return monitor === undefined ? {} : readOwnState(monitor);
});

async function readOwnState(monitor: Monitor): Promise<StoredResources> {
  try {
    return await readState(monitor, ownName());
  } catch (error) {
    // A self-managed backend with the legacy layout has no organizations and no projects.
    if (String(error).includes("invalid character '/'")) return readState(monitor, pulumi.getStack());
    throw error;
  }
}

/**
 * It doesn't use `pulumi.runtime.invoke`, which would look up each resource that a user's component has as an output, and fail because
 * none is registered yet.
 */
async function readState(monitor: Monitor, stackName: string): Promise<StoredResources> {
  // Messages take only those of the SDK's own copy of the library.
  const ofSdk = createRequire(require.resolve("@pulumi/pulumi"));
  // eslint-disable-next-line typescript/consistent-type-assertions -- `require` has no types
  const { Struct } = ofSdk("google-protobuf/google/protobuf/struct_pb") as typeof structs;
  const request = new ResourceInvokeRequest()
    .setTok("pulumi:pulumi:readStackResourceOutputs")
    .setArgs(Struct.fromJavaScript({ stackName }));
  const answer = await new Promise((resolve, reject) => {
    monitor.invoke(request, (error, got) => (error ? reject(error) : resolve(got.getReturn()?.toJavaScript())));
  });
  return Object.fromEntries(Object.entries(outputsOf(answer)).map(([urn, resource]) => [urn, outputsOf(resource)]));
}

const outputsOf = (holder: unknown): Record<string, unknown> =>
  isRecord(holder) && isRecord(holder.outputs) ? holder.outputs : {};
