import { getStack } from "@pulumi/pulumi";
import { fromHere } from "./project";
import { declaredOutputs } from "./sdk-declarations";
import { messageOf } from "../shared/errors";
import { mapFields, type Properties, UNKNOWN } from "../shared/properties";
import { mockCall, mockResource, namedObject, tableOf } from "./tables/mocks";
import { areTablesStrict, refusals } from "./tables/resource";

export interface AnswerOptions {
  /** In a preview no resource has an id yet. */
  isPreview: boolean;
  /** False: what only a cloud knows, such as an address, is unknown, as in a preview of the engine. */
  areAnswersMadeUp: boolean;
  /** Whether the stack is the one that regions share. */
  isShared: boolean;
  /** Outputs of another stack. Undefined if it has none. */
  outputsOf(stack: string): Properties | undefined;
}

interface NewResource {
  urn: string;
  type: string;
  name: string;
  inputs: Properties;
  /** Empty if nothing is imported. */
  importId: string;
}

/** A part of the program that a plan can't check. */
export interface Unchecked {
  kind: "type" | "inputs" | "children" | "existing" | "function";
  /** Of the resource's type, or of the function. */
  token: string;
  /** Of the resource. Empty for a function. */
  name: string;
  /** Inputs that the tables don't have, or whose values they don't expect. */
  inputs?: string[];
}

/** What providers would answer, by the tables. What these don't have passes with unknown outputs, and is listed. */
export class Answers {
  readonly unchecked: Unchecked[] = [];

  constructor(private readonly options: AnswerOptions) {}

  /** @param refuse gets each reason for which the provider would refuse it */
  ofResource(
    { urn, type, name, inputs, importId }: NewResource,
    refuse: (reason: string) => void,
  ): { id: string; outputs: Properties } {
    const { id, outputs, failures, isListed } = mockResource(type, name, inputs);
    for (const { property, reason } of refusals(urn, failures))
      refuse(property === "" ? reason : `${property}: ${reason}`);
    if (!isListed) this.unchecked.push({ kind: "type", token: type, name });
    else if (failures.length > 0) {
      this.unchecked.push({ kind: "inputs", token: type, name, inputs: failures.map(({ property }) => property) });
    }
    const { isPreview, areAnswersMadeUp } = this.options;
    if (areAnswersMadeUp) return { id: importId || (isPreview ? "" : id), outputs };
    return { id: importId, outputs: type.startsWith("kubernetes:") ? namedObject(name, inputs) : inputs };
  }

  ofExisting(type: string, name: string, given: Properties): Properties {
    const isStack = type === "pulumi:pulumi:StackReference";
    const outputs = isStack ? this.ofStack(fromHere(String(given.name))) : undefined;
    if (outputs !== undefined) return { ...given, outputs };
    this.unchecked.push({ kind: "existing", token: type, name });
    return isStack ? { ...given, outputs: UNKNOWN } : given;
  }

  /** Outputs for a StackReference. Undefined: they are unknown. */
  private ofStack(stack: string): Properties | undefined {
    // A plan takes its own stack never to have been updated.
    if (stack === getStack()) return {};
    // The stack that regions share can't be planned without their addresses.
    const isRegion = this.options.isShared && stack.startsWith(`${getStack()}-`);
    return isRegion ? { gateway: `gateway.${stack}.example` } : undefined;
  }

  ofFunction(token: string, given: Properties): Properties {
    if (token === "pulumi:pulumi:readStackOutputs") {
      const outputs = this.options.outputsOf(fromHere(String(given.name)));
      // The same error as the engine's, by gRPC.
      if (outputs === undefined) throw Object.assign(new Error(), { details: "unknown stack" });
      return { outputs };
    }
    // A plan takes its own stack never to have been updated.
    if (token === "pulumi:pulumi:readStackResourceOutputs") return { outputs: {} };
    try {
      const results = mockCall(token, given);
      return this.options.areAnswersMadeUp ? results : { ...mapFields(results, () => UNKNOWN), ...given };
    } catch (error) {
      if (areTablesStrict() && tableOf(token)) throw Object.assign(new Error(), { details: messageOf(error) });
    }
    this.unchecked.push({ kind: "function", token, name: "" });
    return { ...Object.fromEntries([...declaredOutputs(token).keys()].map((field) => [field, UNKNOWN])), ...given };
  }

  /** A component in a provider's plug-in, which a plan doesn't start. */
  skipChildren(token: string, name: string): void {
    this.unchecked.push({ kind: "children", token, name });
  }
}

/**
 * One line for each type or function, with the names of its resources.
 *
 * @param consequence what to say of a part. Undefined leaves it out
 */
export function uncheckedLines(
  unchecked: readonly Unchecked[],
  consequence: (part: Unchecked) => string | undefined,
): string[] {
  const groups = new Map<string, { token: string; text: string; names: Set<string> }>();
  for (const part of unchecked) {
    const text = consequence(part);
    if (text === undefined) continue;
    const group = groups.get(part.token + text) ?? { token: part.token, text, names: new Set() };
    groups.set(part.token + text, group);
    if (part.name !== "") group.names.add(part.name);
  }
  const listed = (names: string[]): string =>
    names.length === 0
      ? ""
      : ` ${names.slice(0, 3).join(", ")}${names.length > 3 ? ` and ${names.length - 3} more` : ""}`;
  return [...groups.values()].map(({ token, text, names }) => `${token}${listed([...names].sort())}: ${text}`).sort();
}

/** What a plan leaves open about a part. */
export function leftOpen({ kind, inputs = [] }: Unchecked): string {
  return {
    type: "its provider's rules aren't checked, and its outputs are unknown",
    inputs: `only its provider can check ${inputs.join(", ")}`,
    children: "its plug-in creates its children, which are missing here",
    existing: "it isn't read, so its outputs are unknown",
    function: "it isn't called, so its results are unknown",
  }[kind];
}
