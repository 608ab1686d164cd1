import { setImmediate } from "node:timers/promises";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { z } from "zod";
import { defaultsOf } from "../../components/shared/dated-defaults";
import { runError } from "../../components/shared/run-error";
import { ClusterAccess } from "../../components/updates/cluster-access";
import { hasEngine } from "../../components/updates/engine";
import type { PlatformConfig } from "../configuration/platform-config";
import { ownName, readOutputs } from "../references";
import { ClusterSource, Scope } from "../schema";
import { existingCluster } from "./existing";

/**
 * Kubernetes has no name for a cluster. A context's name, an address and a CA can each be the same for two clusters, or differ for
 * one. The UID of a namespace that outlives the stack can't.
 */
const clusterIdSchema = z.object({ namespace: z.string(), uid: z.string() });
export type ClusterId = z.output<typeof clusterIdSchema>;

/**
 * Compares the cluster with that of the last update, before any object is registered. A new preview compares it with its parent's.
 *
 * @returns the output for the next update
 * @throws pulumi.RunError if it is another one, and the stack doesn't allow that
 */
export async function checkCluster(config: PlatformConfig): Promise<{ clusterId?: ClusterId }> {
  const { allowClusterChange = defaultsOf(config.defaultsVersion).allowClusterChange } = config;
  const { cluster, scope, platform, createNamespace, relatedStacks } = config;
  if (allowClusterChange === undefined || cluster.source !== ClusterSource.Existing || scope === Scope.Global)
    return {};
  // A stack that is given its namespace may have no right to read another one.
  const namespace = platform !== undefined || createNamespace === false ? config.namespace : "kube-system";
  const own = (await readOutputs(ownName()))?.clusterId;
  const { data: last } = clusterIdSchema.safeParse(own ?? relatedStacks.parent?.clusterId);
  if (last === undefined && pulumi.runtime.isDryRun()) return {};
  const uid = await uidOf(namespace, new kubernetes.Provider("cluster-identity", existingCluster(config)));
  if (uid === undefined) return last === undefined ? {} : { clusterId: last };
  if (allowClusterChange || last?.namespace !== namespace || last.uid === uid) return { clusterId: { namespace, uid } };
  const other = own === undefined ? `the stack ${String(relatedStacks.parent?.stack)}` : "the last one";
  throw runError(
    [
      `This update would go to another cluster than ${other}: the namespace ${namespace} has the UID ${uid}, and had ${last.uid}.`,
      "Check KUBECONFIG, the current context and omega:cluster.context.",
      "To move the stack, set omega:allowClusterChange to true for one `pulumi up --refresh`. What runs in the old cluster stays there.",
    ].join("\n  "),
  );
}

/** Undefined in a preview that can't read it yet, or may not. */
async function uidOf(namespace: string, provider: kubernetes.Provider): Promise<string | undefined> {
  const isPreview = hasEngine() && pulumi.runtime.isDryRun();
  if (isPreview && (await new ClusterAccess(provider).mayGet(namespace, `namespaces/${namespace}`)) === false)
    return undefined;
  const { urn, metadata } = kubernetes.core.v1.Namespace.get("cluster-identity", namespace, { provider });
  return new Promise((resolve) => {
    metadata.apply((found: { uid?: string } | undefined) => resolve(found?.uid));
    // An unknown value calls nothing. The URN is always known, and comes with the same answer.
    urn.apply(() => setImmediate().then(() => resolve(undefined)));
  });
}
