import { setTimeout as sleep } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import { ofKind } from "../kubernetes/live";
import { imageProblemOf, isStarting, reasonOf } from "../kubernetes/reasons";
import { ClusterAccess, providerOf } from "./cluster-access";
import type { DeclaredObject } from "./declared-object";
import { currentRun, errorHook, hookOwner, infoHook, reportProgress, supportsHooks, valuesOf, warnAt } from "./engine";
import { detailsOf, evidenceOf, headlineOf, troubledPods } from "./explanations";
import { handOverFields } from "./field-ownership";

// With `pulumi.com/waitFor` the provider says only "timed out waiting for the condition". These hooks add the reasons.

/** Pods are examined after the first pause, and then less often. A failed pull must still show within a minute. */
const pauseSeconds = { first: 10, longest: 30 };

/** The hooks that all objects of one provider share. */
class ClusterHooks {
  readonly started: pulumi.ResourceHook;
  readonly ended: pulumi.ResourceHook;
  readonly failed: pulumi.ErrorHook;
  /** URNs of the workloads that the provider is waiting for. */
  private readonly awaited = new Set<string>();

  constructor(
    name: string,
    options: pulumi.CustomResourceOptions,
    private readonly cluster: ClusterAccess,
  ) {
    // Progress is optional. If the cluster can't be read, the explanation of a failure says so.
    this.started = infoHook(`${name}-started`, options, (args) => void this.follow(args).catch(() => undefined));
    this.ended = infoHook(`${name}-ended`, options, ({ urn }) => void this.awaited.delete(urn));
    this.failed = errorHook(`${name}-failed`, options, (args) => this.handleFailure(args));
  }

  /** Reports each new reason why a workload's pods aren't ready, until the wait ends. */
  private async follow({ urn, newInputs }: pulumi.ResourceHookArgs): Promise<void> {
    this.awaited.add(urn);
    const reported = new Set<string>();
    for (let seconds = pauseSeconds.first; ; seconds = Math.min(2 * seconds, pauseSeconds.longest)) {
      await sleep(1000 * seconds, undefined, { ref: false });
      if (!this.awaited.has(urn)) return;
      const object = await valuesOf<DeclaredObject>(newInputs);
      if (object === undefined) return;
      const found = await troubledPods(this.cluster, object);
      const events = ofKind("Event", found);
      for (const pod of ofKind("Pod", found)) {
        const reason = reasonOf(pod, events);
        const ofImage = imageProblemOf(pod, events);
        // A failed pull takes turns between two reasons.
        const topic = ofImage?.summary ?? reason;
        if (isStarting(reason) || reported.has(topic) || !this.awaited.has(urn)) continue;
        reported.add(topic);
        await reportProgress(`${object.metadata.name} isn't ready yet: ${reason}`);
        // The fix must outlast Ctrl-C, and a Job's deadline, which deletes its pod. The wait goes on, because the node tries again.
        if (ofImage !== undefined) await warnAt(urn, `${ofImage.summary}. ${ofImage.fix}`);
      }
    }
  }

  /** @returns whether the engine should retry */
  private async handleFailure({ urn, newInputs, oldOutputs, errors }: pulumi.ErrorHookArgs): Promise<boolean> {
    this.awaited.delete(urn);
    const object = await valuesOf<DeclaredObject>(newInputs);
    if (object?.metadata?.name === undefined) return false;
    const [error = ""] = errors;
    if (object.kind === "Job" && /jobs\.batch "[^"]*" not found/.test(error)) {
      await pulumi.log.error(`The Job ${object.metadata.name} was deleted. To run it again: pulumi up --refresh`);
      return false;
    }
    if (pulumi.runtime.isDryRun()) {
      const manager: unknown = oldOutputs?.__fieldManager;
      const isRefused = / is invalid|denied the request/.test(error);
      return isRefused && typeof manager === "string" && handOverFields(this.cluster, object, manager);
    }
    await this.explain(object, error);
    return false;
  }

  private async explain(object: DeclaredObject, error: string): Promise<void> {
    const headline = headlineOf(object, error);
    if (headline === undefined) return;
    const details = await evidenceOf(this.cluster, object).then(
      (evidence) => detailsOf(object, evidence),
      ({ message }: Error) => [`The reason can't be read: ${message}`, ...detailsOf(object, [])],
    );
    await pulumi.log.error([headline, ...details].join("\n  "));
  }
}

type HooksByProvider = Map<pulumi.ProviderResource | undefined, ClusterHooks>;

/** Hooks with an owner wait for its URN. Only its children share them, because those wait for it anyway. */
const hooksByScope = new WeakMap<object, HooksByProvider>();

function hooksFor(name: string, options: pulumi.CustomResourceOptions): ClusterHooks {
  const scope = hookOwner(options) ?? currentRun();
  const byProvider: HooksByProvider = hooksByScope.get(scope) ?? new Map();
  hooksByScope.set(scope, byProvider);
  const provider = providerOf(options);
  const hooks = byProvider.get(provider) ?? new ClusterHooks(name, options, new ClusterAccess(provider));
  byProvider.set(provider, hooks);
  return hooks;
}

/** Options of a Kubernetes object, with the hook that explains a failed wait and lets the preview of its first update pass. */
export function withErrorHook(name: string, options: pulumi.CustomResourceOptions): pulumi.CustomResourceOptions {
  if (!supportsHooks()) return options;
  const { failed } = hooksFor(name, options);
  const onError = new Set([...(options.hooks?.onError ?? []), failed]);
  return { ...options, hooks: { ...options.hooks, onError: [...onError] } };
}

/** `withErrorHook` for an object with pods. Their errors also show while the update waits. */
export function withWorkloadHooks(name: string, options: pulumi.CustomResourceOptions): pulumi.CustomResourceOptions {
  if (!supportsHooks()) return options;
  const { started, ended } = hooksFor(name, options);
  const { beforeCreate = [], beforeUpdate = [], afterCreate = [], afterUpdate = [] } = options.hooks ?? {};
  const hooks = {
    ...options.hooks,
    beforeCreate: [...beforeCreate, started],
    beforeUpdate: [...beforeUpdate, started],
    afterCreate: [...afterCreate, ended],
    afterUpdate: [...afterUpdate, ended],
  };
  return withErrorHook(name, { ...options, hooks });
}
