import type { Unchecked } from "../../plan/answers";
import { tableOf } from "../../plan/tables/mocks";
import { declaredOutputs } from "../../plan/sdk-declarations";
import type { Described, ResourceType } from "../../plan/tables/table";

/**
 * A type that no table describes. It takes any input, and changes each in place. Texts and lists that its SDK promises are made
 * up, so that a program can pass them on.
 */
export function unlistedType(token: string): ResourceType {
  const service = token.split(":")[1]?.split("/")[0] ?? "";
  const textOf =
    (field: string) =>
    ({ id, inputs, settings }: Described): string =>
      field === "arn"
        ? `arn:aws:${service}:${String(settings.region)}:000000000000:${String(inputs.name ?? id)}`
        : `${id}-${field}`;
  const outputs: ResourceType["outputs"] = {};
  for (const [field, type] of declaredOutputs(token)) {
    if (type === "string") outputs[field] = textOf(field);
    else if (type.endsWith("[]")) outputs[field] = () => [];
  }
  return { inputs: {}, id: (_, hex) => `simulated-${hex(8)}`, outputs };
}

/** What a rehearsal does with a part that its plan couldn't check. Undefined: nothing to tell. */
export function inRehearsal({ kind, token, inputs = [] }: Unchecked): string | undefined {
  if (token === "pulumi:pulumi:StackReference") return undefined;
  if (token.startsWith("kubernetes:")) {
    return kind === "children"
      ? "the simulated provider can't create its children, so the preview will fail"
      : undefined;
  }
  if (tableOf(token) === undefined) {
    return "not simulated: Pulumi runs its real provider, which can change a real account if this shell has credentials";
  }
  return {
    type: "simulated without its provider's rules, with made-up outputs",
    inputs: `simulated, without checking ${inputs.join(", ")}`,
    children: "simulated without its children",
    existing: "is looked up in the simulated cloud, which has only what rehearsals made",
    function: "answered with made-up values",
  }[kind];
}
