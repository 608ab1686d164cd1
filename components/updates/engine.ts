import { AsyncResource } from "node:async_hooks";
import * as pulumi from "@pulumi/pulumi";
import * as runtimeState from "@pulumi/pulumi/runtime/state";

/** The SDK's state of the current preview or update. Its types leave this function out. */
export function currentRun(): object {
  return Reflect.get(runtimeState, "getStore")();
}

/** A key for what is remembered for one run of a program. Plans in one process share the SDK's state, but each has its own monitor. */
export const runKey = (): object => pulumi.runtime.getMonitor() ?? currentRun();

/** False in a plan and in unit tests, which have no engine and must reach no cluster. */
export const hasEngine = (): boolean => pulumi.runtime.getEngine() !== undefined;

/** An older CLI refuses a program that registers hooks. */
export const supportsHooks = (): boolean => hasEngine() && Reflect.get(currentRun(), "supportsErrorHooks") === true;

/** The values of Inputs, secrets included. Unlike `apply`, it also ends if one is unknown: the result is then undefined. */
export async function valuesOf<Values>(inputs: unknown): Promise<Values | undefined> {
  const revealed = pulumi.unsecret(pulumi.output(inputs));
  const { values } = await pulumi.runtime.serializeProperties("hook", { values: revealed });
  return values === pulumi.runtime.unknownValue ? undefined : values;
}

/**
 * In a preview, the SDK's public functions take a resource's unset property for an unknown one. This gives undefined for the first,
 * and a placeholder object for the second.
 */
export async function rawValueOf(property: unknown): Promise<unknown> {
  const withUnknowns = true;
  return pulumi.Output.isInstance(property) ? Reflect.get(property, "promise").call(property, withUnknowns) : property;
}

const hookCounts = new WeakMap<object, number>();

/** Hooks need unique names, while resources below different parents may share one. */
function hookName(name: string): string {
  const count = (hookCounts.get(currentRun()) ?? 0) + 1;
  hookCounts.set(currentRun(), count);
  return `${name}-${count}`;
}

// The engine calls hooks from outside the program's async context, where they couldn't log. So both kinds are bound to it.

/** A hook that only informs, and so never fails an update. */
export function infoHook(name: string, run: pulumi.ResourceHookFunction): pulumi.ResourceHook {
  return new pulumi.ResourceHook(hookName(name), AsyncResource.bind(run), { ignoreErrors: true });
}

/** @param run returns whether the engine should retry. If it throws, the user still gets the provider's error */
export function errorHook(name: string, run: (args: pulumi.ErrorHookArgs) => Promise<boolean>): pulumi.ErrorHook {
  const guarded = (args: pulumi.ErrorHookArgs): Promise<boolean> =>
    run(args).catch(async (error: unknown) => {
      await pulumi.log.warn(`Can't examine the failure of ${args.name}: ${String(error)}`);
      return false;
    });
  return new pulumi.ErrorHook(hookName(name), AsyncResource.bind(guarded));
}

/** Shows why an update waits. The message isn't repeated in the update's summary. */
export function reportProgress(message: string): Promise<void> {
  const isEphemeral = true;
  return pulumi.log.warn(message, undefined, undefined, isEphemeral);
}
