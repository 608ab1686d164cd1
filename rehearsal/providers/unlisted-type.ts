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
    ({ id, settings }: Described): string =>
      field === "arn" ? `arn:aws:${service}:${String(settings.region)}:000000000000:${id}` : `${id}-${field}`;
  const outputs: ResourceType["outputs"] = {};
  for (const [field, type] of declaredOutputs(token)) {
    if (type === "string") outputs[field] = textOf(field);
    else if (type.endsWith("[]")) outputs[field] = () => [];
  }
  return { inputs: {}, id: (_, hex) => `simulated-${hex(8)}`, outputs };
}
