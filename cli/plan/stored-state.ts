import { join } from "node:path";
import { inProject } from "./project";
import { readFileIfExists } from "../shared/files";
import type { PendingOperation } from "../shared/pending-operations";

interface Backend {
  /** Folder of Pulumi's file backend. */
  state: string;
}

/** A resource in the backend's file. */
export interface StoredResource {
  urn: string;
  type: string;
  custom: boolean;
  /** Components have none. */
  id?: string;
  inputs?: Record<string, unknown>;
  outputs?: Record<string, unknown>;
  protect?: boolean;
  parent?: string;
  /** `<urn>::<id>` of the provider. */
  provider?: string;
  dependencies?: string[];
  deletedWith?: string;
}

interface StoredState {
  resources?: StoredResource[];
  /** Operations that an engine was killed in. */
  pending_operations?: PendingOperation[];
}

/**
 * A stack's state, read without an engine, even while one is using the stack: each start of the CLI takes a third of a second.
 * Undefined if there is no such stack.
 *
 * @param stack of this project, or `<project>/<stack>`
 */
export function storedState(paths: Backend, stack: string): StoredState | undefined {
  const text = readFileIfExists(join(paths.state, ".pulumi", "stacks", `${inProject(stack)}.json`));
  if (text === undefined) return undefined;
  const { checkpoint } = JSON.parse(text) as { checkpoint: { latest?: StoredState } };
  return checkpoint.latest ?? {};
}

/** Resources of a stack. Empty if there is no such stack. */
export const storedResources = (paths: Backend, stack: string): StoredResource[] =>
  storedState(paths, stack)?.resources ?? [];

/** Outputs of a stack's last complete update. Undefined if there is no such stack. */
export function storedOutputs(paths: Backend, stack: string): Record<string, unknown> | undefined {
  return storedResources(paths, stack).find(({ type }) => type === "pulumi:pulumi:Stack")?.outputs;
}

/** An output of a stack's last complete update that is a text. */
export function storedOutput(paths: Backend, stack: string, name: string): string | undefined {
  const value = storedOutputs(paths, stack)?.[name];
  return typeof value === "string" && value !== "" ? value : undefined;
}
