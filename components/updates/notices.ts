import * as pulumi from "@pulumi/pulumi";
import { infoHook, supportsHooks, valuesOf } from "./engine";

/**
 * A hook for a change that the update can't wait for. It says so, and names the command that waits.
 *
 * @param options of the resource that gets it
 * @param noticeOf gets the object's new `spec`. Undefined: the update has waited
 * @returns nothing where hooks aren't supported
 */
export function notAwaited(
  name: string,
  options: pulumi.ResourceOptions,
  noticeOf: (spec: { replicas?: number }) => string | undefined,
): pulumi.ResourceHook[] {
  if (!supportsHooks()) return [];
  const warn = async ({ newOutputs }: pulumi.ResourceHookArgs): Promise<void> => {
    const notice = noticeOf((await valuesOf<object>(newOutputs?.spec)) ?? {});
    if (notice !== undefined)
      await pulumi.log.warn(`${notice}: npx omega-platform status --wait --stack ${pulumi.getStack()}`);
  };
  return [infoHook(`${name}-not-awaited`, options, warn)];
}
