import type { PackConfig, ResourceUnderTest } from "../../policies/rules";
import { evaluate } from "./evaluate";

export const is = (target: string) => (each: ResourceUnderTest) =>
  `${each.type.split(":").at(-1)}/${each.name}` === target;

export const places = (stack: readonly ResourceUnderTest[], policy: string, config: PackConfig = {}): string[] =>
  evaluate(stack, { all: "disabled", [policy]: { enforcementLevel: "mandatory", ...Object(config[policy]) } }).map(
    ({ type, resource, path }) => `${type.split(":").at(-1)}/${resource} ${path}`,
  );

export function deprecated(type: string): ResourceUnderTest[] {
  const token = `cloudflare:index/${type}`;
  return [{ type: token, name: "old", urn: `urn:pulumi:dev::shop::${token}::old`, props: { zoneId: "zone", ttl: 1 } }];
}
