import { withPlaintexts } from "../resources/values";
import type { ResourceUnderTest } from "./policy";

/** A resource in the CLI's files. */
export interface Stored {
  urn?: unknown;
  type?: unknown;
  parent?: unknown;
  provider?: string;
  /** Only a running program has it: the option `version`, or else the version of the resource's SDK. */
  providerVersion?: string;
  inputs?: unknown;
  outputs?: unknown;
  protect?: unknown;
  ignoreChanges?: string[];
  propertyDependencies?: ResourceUnderTest["propertyDependencies"];
  /** Whether the stack only reads it. */
  external?: unknown;
  /** Whether it is replaced, and will be deleted. */
  delete?: unknown;
  sourcePosition?: unknown;
  stackTrace?: unknown;
}

/** Where a resource comes from. */
export interface Origin {
  parent?: string;
  /** The calls that created it, innermost first, e.g. `project:///index.ts#12,3`. */
  positions: string[];
}

/** A stack as the engine would give it to the pack. It leaves out resources that the stack only reads. */
export interface StackContent {
  /** With the properties that come from the program. */
  inputs: ResourceUnderTest[];
  /** With ids, and with the defaults of providers and API servers. */
  outputs: ResourceUnderTest[];
  /** What version 0.1.0 read of a file: also resources that the stack only reads, but no secrets. */
  formerly?: (from: "inputs" | "outputs") => ResourceUnderTest[];
  /** By URN. */
  origins: Map<string, Origin>;
  /** Resources that a preview left out because they don't change. */
  unchangedResources: number;
  /** Whether it is from a preview that ended with an error. */
  hasFailed?: boolean;
  /** `omega:environment` in a preview's configuration. */
  environment?: string;
}

/** Reads the parsed output of `pulumi stack export` or `pulumi preview --json`, or a list as for `evaluate`. */
export function stackIn(content: unknown): StackContent {
  if (Array.isArray(content)) {
    const inputs = content.flatMap(fromList);
    return { inputs, outputs: inputs, formerly: () => inputs, origins: new Map(), unchangedResources: 0 };
  }
  const deployment = fieldOf(content, "deployment");
  // A stack without resources has no list either.
  const stored = deployment === undefined ? undefined : (fieldOf(deployment, "resources") ?? []);
  if (Array.isArray(stored)) return { ...fromStates(stored), unchangedResources: 0 };
  const steps = fieldOf(content, "steps");
  if (!Array.isArray(steps)) {
    throw new Error(
      "has no resources of a stack. Fix: write it with pulumi stack export, or with pulumi preview --json --show-sames",
    );
  }
  const unchanged = Number(fieldOf(fieldOf(content, "changeSummary"), "same") ?? 0);
  const shown = steps.filter((step) => fieldOf(step, "op") === "same").length;
  const diagnostics = fieldOf(content, "diagnostics");
  return {
    hasFailed: Array.isArray(diagnostics) && diagnostics.some((each) => fieldOf(each, "severity") === "error"),
    ...fromStates(steps.map(plannedState)),
    unchangedResources: Math.max(0, unchanged - shown),
    environment: textIn(fieldOf(content, "config"), "omega:environment"),
  };
}

function fieldOf(value: unknown, key: string): unknown {
  return typeof value === "object" && value !== null ? Reflect.get(value, key) : undefined;
}

function textIn(value: unknown, key: string): string | undefined {
  const text = fieldOf(value, key);
  return typeof text === "string" ? text : undefined;
}

/** A preview has no new outputs. An unchanged resource keeps all of its old ones, and an updated one its identity. */
function plannedState(step: unknown): Stored {
  const state: Stored = Object(fieldOf(step, "newState"));
  const old = fieldOf(fieldOf(step, "oldState"), "outputs");
  switch (fieldOf(step, "op")) {
    case "same":
      return { ...state, outputs: old ?? state.outputs };
    case "update":
      return { ...state, outputs: { id: fieldOf(old, "id"), arn: fieldOf(old, "arn"), ...Object(state.inputs) } };
    default:
      return state;
  }
}

type Named = Stored & { urn: string; type: string };

const isNamed = (state: Stored | null): state is Named =>
  typeof state?.urn === "string" && typeof state.type === "string";

function fromStates(states: readonly Stored[]): Omit<StackContent, "unchangedResources"> {
  const kept = states.filter(isNamed).filter((state) => state.delete !== true);
  // A replaced resource has several steps.
  const byUrn = new Map(kept.map((state) => [state.urn, state]));
  const all = [...byUrn.values()].map((state) => ({ ...state, providerVersion: providerVersionOf(state, byUrn) }));
  const managed = all.filter(({ external }) => external !== true);
  return {
    inputs: managed.map((state) => toResource(state, withPlaintexts(state.inputs))),
    outputs: managed.map((state) => toResource(state, withPlaintexts(state.outputs ?? state.inputs))),
    formerly: (from) => all.map((state) => toResource(state, state[from] ?? state.inputs)),
    origins: new Map(managed.map((state) => [state.urn, originOf(state)])),
  };
}

/** A state names its provider as `<urn>::<id>`. The engine writes a provider's version into its inputs. */
function providerVersionOf(state: Stored, byUrn: ReadonlyMap<string, Stored>): string | undefined {
  const provider = byUrn.get(textIn(state, "provider")?.replace(/::[^:]*$/, "") ?? "");
  return textIn(provider?.inputs, "version") ?? state.providerVersion;
}

function toResource(state: Named, given: unknown): ResourceUnderTest & Pick<Stored, "provider"> {
  const { urn, type, protect, ignoreChanges, provider, providerVersion, propertyDependencies } = state;
  const props = typeof given === "object" && given !== null ? { ...given } : {};
  const name = urn.split("::").slice(3).join("::");
  const parent = textIn(state, "parent");
  return {
    type,
    name,
    urn,
    props,
    isProtected: protect === true,
    ignoreChanges,
    provider,
    providerVersion,
    propertyDependencies,
    parent,
  };
}

function originOf(state: Stored): Origin {
  const frames: unknown[] = Array.isArray(state.stackTrace) ? state.stackTrace : [];
  const positions = [state, ...frames].flatMap((frame) => textIn(frame, "sourcePosition") ?? []);
  return { parent: textIn(state, "parent"), positions };
}

function fromList(value: unknown): ResourceUnderTest[] {
  const { type, name, urn, props } = Object(value) as Partial<ResourceUnderTest>;
  return typeof type === "string" && typeof name === "string" && typeof urn === "string"
    ? [{ ...Object(value), props: props ?? {} }]
    : [];
}
