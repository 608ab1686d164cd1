import type { NamedResource } from "./state";
import type { EngineEvent, OpType } from "@pulumi/pulumi/automation";
import { commandLine } from "../../shared/command-line";
import { fromHere } from "../../plan/project";
import type { StateResource } from "../../shared/pending-operations";
import { kindOf, nameOf, typeOf } from "../../shared/urn";

type StepMetadata = NonNullable<EngineEvent["resourcePreEvent"]>["metadata"];
type FailedOperation = NonNullable<EngineEvent["resOpFailedEvent"]>;

/** Changes and errors of one run, collected from the engine's events. */
export interface Observation {
  /** Steps that changed something, by operation. */
  changes: { operation: OpType; type: string; name: string; properties: string[]; isCounted: boolean }[];
  /** Errors of resources and of the engine, without repetitions. */
  errors: string[];
  /** What plug-ins and the policy pack wrote to standard error. It has the reason of a crash. */
  standardError: string[];
  violations: { policy: string; message: string; mandatory: boolean }[];
  /** Creates that may have been done, although the provider ended before it answered. */
  unanswered: StateResource[];
  /** Resources that were removed from the stack but not deleted, because they have data. */
  kept: NamedResource[];
  /** Whether the program has kept something for the running pods, which a second update removes. */
  takesTwoUpdates: boolean;
  /** Number of processed resources, including unchanged ones. */
  resources: number;
}

/** How to let an update delete resources with data. */
export const deletable =
  "To delete it, set omega:allowDataDeletion: true in the stack file (with the classes, protectData: false)";

/** Names for operations, if the engine's own word doesn't fit. */
export type Verbs = Partial<Record<OpType, string>>;

export interface Observer {
  observe(event: EngineEvent): void;
  observation: Observation;
  /** Number of finished resources, the total, and all that wait, otherwise the current step. */
  describe(): string;
}

/**
 * Follows the engine's events.
 *
 * @param log gets a line for each finished step, and for each reason why one waits. In a preview, steps are only counted
 * @param expected number of resources, if it is known before
 */
export function observer(log: (line: string) => void, preview: boolean, verbs: Verbs, expected: number): Observer {
  const observation: Observation = {
    changes: [],
    errors: [],
    standardError: [],
    violations: [],
    unanswered: [],
    kept: [],
    takesTwoUpdates: false,
    resources: 0,
  };
  const started = new Map<string, number>();
  const done = new Set<string>();
  let latest = "";
  /** What resources under way say, by URN. */
  const waiting = new Map<string, string>();
  /** Operations with a lost answer. The engine reports the reason before the failure. */
  const lost = new Set<string>();

  const observe = (event: EngineEvent): void => {
    const { resourcePreEvent, resOutputsEvent, resOpFailedEvent, diagnosticEvent, policyEvent } = event;
    if (resourcePreEvent) {
      const { urn } = resourcePreEvent.metadata;
      started.set(urn, Date.now());
      observation.resources = started.size;
      latest = nameOf(urn);
      // A component has no step of its own, and may have no outputs.
      if (resourcePreEvent.metadata.new?.custom === false) done.add(urn);
    }
    if (resOutputsEvent) {
      done.add(resOutputsEvent.metadata.urn);
      waiting.delete(resOutputsEvent.metadata.urn);
      // The resource that it waited for exists now.
      latest = nameOf(resOutputsEvent.metadata.urn);
    }
    const step = preview ? resourcePreEvent?.metadata : resOutputsEvent?.metadata;
    if (step && isChange(step)) {
      const change = {
        operation: step.op,
        type: kindOf(step.type),
        name: nameOf(step.urn),
        properties: changedProperties(step),
        // As in a plan, components and providers are no resources.
        isCounted: (step.new ?? step.old)?.custom !== false && !step.type.startsWith("pulumi:"),
      };
      observation.changes.push(change);
      const isKept = isRetained(step);
      if (isKept) observation.kept.push({ type: change.type, name: change.name });
      if (!preview && process.env.OMEGA_QUIET !== "true")
        log(
          `${isKept ? "retain" : (verbs[step.op] ?? step.op)} ${change.type} ${change.name}${secondsSince(started.get(step.urn))}${listed(change.properties)}`,
        );
    }
    if (resOpFailedEvent) {
      waiting.delete(resOpFailedEvent.metadata.urn);
      log(`failed ${kindOf(resOpFailedEvent.metadata.type)} ${nameOf(resOpFailedEvent.metadata.urn)}`);
      if (lost.has(resOpFailedEvent.metadata.urn)) observation.unanswered.push(...createIn(resOpFailedEvent));
    }
    if (diagnosticEvent && isOfUpdate(diagnosticEvent)) {
      for (const line of plain(diagnosticEvent.message).split("\n")) log(line);
      if (diagnosticEvent.message.includes("This change takes two updates")) observation.takesTwoUpdates = true;
    } else if (diagnosticEvent?.ephemeral) {
      const { urn = "" } = diagnosticEvent;
      const [line = ""] = plain(diagnosticEvent.message).split("\n");
      const message = line.replace(/^Waiting for jsonpath=.*/, "Waiting until it is ready");
      const of = urn === "" ? "" : `${nameOf(urn)}: `;
      // A message may come after the end of its step.
      if (urn === "" || done.has(urn)) latest = `${of}${message}`;
      else waiting.set(urn, `${of}${message}`);
    } else if (diagnosticEvent?.severity === "error") {
      note(observation.errors, diagnosticEvent.urn, diagnosticEvent.message);
      if (diagnosticEvent.urn && lostAnswer.test(diagnosticEvent.message)) lost.add(diagnosticEvent.urn);
    } else if (diagnosticEvent?.severity === "info#err") {
      observation.standardError.push(plain(diagnosticEvent.message));
    }
    if (policyEvent) {
      const mandatory = policyEvent.enforcementLevel === "mandatory";
      observation.violations.push({ policy: policyEvent.policyName, message: plain(policyEvent.message), mandatory });
    }
  };
  const describe = (): string => {
    if (started.size === 0) return "the program begins";
    const now = waiting.size === 0 ? latest : [...waiting.values()].join("; ");
    return `${done.size} of ${Math.max(expected, started.size)} resources, ${now}`;
  };
  return { observe, observation, describe };
}

/**
 * Why the update waits, what it doesn't wait for, and what only the state shows about this change. The program's other warnings were
 * printed with its plan.
 */
const isOfUpdate = ({ severity, ephemeral, message }: NonNullable<EngineEvent["diagnosticEvent"]>): boolean =>
  severity === "warning" && (ephemeral === true || /status --wait|This change /.test(message));

function note(errors: string[], urn: string | undefined, message: string): void {
  // The engine repeats the URN of the resource with which the entry begins.
  const text = plain(message).replace(/^resource "urn:[^"]*": /, "");
  if (/cannot be deleted\s+because it is protected/.test(text)) {
    // The engine's own advice would leave the resource protected in the program.
    const kind = kindOf(typeOf(urn ?? ""));
    const keep =
      kind === "PersistentVolumeClaim"
        ? "To keep it for a renamed service or a new path, give the volume its claimName (docs/guides/services.md, Volumes)"
        : "To keep it, put it back under its name";
    errors.push(
      `${kind} ${nameOf(urn ?? "")}: holds data, and is not deleted. ${keep}. ${deletable}, run ${commandLine("rehearse up")}, and then remove it`,
    );
    return;
  }
  const [, unknown] = /unknown stack "([^"]+)"/.exec(text) ?? [];
  if (unknown !== undefined) {
    const missing = fromHere(unknown);
    const first = missing.includes("/")
      ? "update it in its own folder"
      : commandLine("rehearse up", { stack: missing });
    errors.push(`the stack ${missing} is not there yet, and this one reads its outputs: ${first} first`);
    return;
  }
  // The engine ends with these messages after it has reported the real errors.
  if (/^(update|preview|refresh|destroy|delete) failed$|^Program failed/i.test(text)) return;
  const entry =
    urn === undefined || typeOf(urn) === "pulumi:pulumi:Stack"
      ? text
      : `${kindOf(typeOf(urn))} ${nameOf(urn)}: ${text}`;
  if (!errors.includes(entry)) errors.push(entry);
}

/**
 * Errors of a killed provider (by gRPC) and of an API server (by its stand-in). A refusal must not match, because somebody else's
 * object would be taken over. Neither must a refused connection, because nothing was sent. The status doesn't help: it is always
 * 0.
 */
const lostAnswer = /error reading from server|connection reset by peer|transport is closing|gone before it answered/;

function createIn({ metadata: { op, new: made } }: FailedOperation): StateResource[] {
  if (made === undefined || !/^create/.test(op)) return [];
  // Events contain masked secrets, which must not be used as values.
  const inputs = Object.entries(made.inputs).filter(([, value]) => !JSON.stringify(value).includes('"[secret]"'));
  const { urn, type, parent, provider } = made;
  return [{ urn, type, custom: true, parent, provider, inputs: Object.fromEntries(inputs) }];
}

/** The stack itself, and references to its own outputs, which change with each update. */
const bookkeeping = ["pulumi:pulumi:Stack", "pulumi:pulumi:StackReference"];

/** `discard` forgets an object that an earlier update only read. */
const withoutEffect = ["same", "read", "refresh", "discard"];

function isChange({ op, type }: StepMetadata): boolean {
  return !bookkeeping.includes(type) && !withoutEffect.includes(op);
}

/** Earlier versions of a Worker are kept too, for a return to them, but they have no data. */
const isRetained = ({ op, old, type }: StepMetadata): boolean =>
  /^delete/.test(op) && old?.retainOnDelete === true && kindOf(type) !== "WorkerVersion";

function changedProperties({ op, detailedDiff, diffs }: StepMetadata): string[] {
  if (op !== "update" && op !== "replace") return [];
  const detailed = Object.keys(detailedDiff ?? {});
  return detailed.length > 0 ? detailed : (diffs ?? []);
}

function listed(properties: string[]): string {
  return properties.length > 0 ? `: ${properties.join(", ")}` : "";
}

function secondsSince(start: number | undefined): string {
  return start === undefined ? "" : ` (${((Date.now() - start) / 1000).toFixed(1)} s)`;
}

/** Without the engine's colour directives, e.g. `<{%reset%}>`. */
function plain(message: string): string {
  return message.replace(/<\{%.*?%\}>/g, "").trim();
}
