import { isObject, type Properties, UNKNOWN } from "../../../cli/shared/properties";
import type { Block } from "./plugin";

/** Modules of Pulumi's SDK that have another prefix in Terraform. */
const prefixes: Record<string, string[]> = { ec2: ["", "ec2_"], rds: ["rds_", "db_"], cloudtrail: [] };
const renamed: Record<string, string> = { alarm_name: "name", topic_arn: "topic" };

const snakeCase = (name: string): string => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
const camelCase = (name: string): string => name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());

/** `aws:ec2/vpcEndpoint:VpcEndpoint` → `aws_vpc_endpoint` */
export function terraformType(token: string, types: object): string {
  const [, module = "", name = ""] = token.split(/[:/]/);
  const candidates = (prefixes[module] ?? [`${module}_`]).map((prefix) => `aws_${prefix}${snakeCase(name)}`);
  if (name === "bucketObjectv2") return "aws_s3_object";
  const found = [...candidates, `aws_${module}`].find((candidate) => candidate in types);
  if (found === undefined) throw new Error(`The provider has no type for ${token}.`);
  return found;
}

/** Which of an object's keys is Pulumi's name of a field. Lists have their name in the plural. */
function keyOf(field: string, block: Block, given: Properties): string | undefined {
  const own = camelCase(field);
  const others = [...block.attributes, ...block.blocks].map(({ name }) => camelCase(name));
  const variants = [`${own}s`, `${own}es`, own.replace(/y$/, "ies"), renamed[field] ?? own];
  return [own, ...variants.filter((variant) => !others.includes(variant))].find((key) => key in given);
}

/** An attribute's type that is an object, as a block. */
const blockOf = (fields: Properties): Block => ({
  attributes: Object.entries(fields).map(([name, type]) => ({ name, type: JSON.stringify(type) })),
  blocks: [],
});

function converted(value: unknown, type: unknown, unmatched: string[]): unknown {
  if (value === undefined || value === null) return null;
  if (type === "string") return String(value as string | number | boolean);
  if (type === "number") return Number(value);
  if (!Array.isArray(type)) return value;
  const [kind, inner] = type as [string, Properties];
  if (kind === "object") return toTerraform(blockOf(inner), value as Properties, unmatched);
  if (kind !== "map") return [value].flat().map((each) => converted(each, inner, unmatched));
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, converted(each, inner, unmatched)]));
}

/**
 * Pulumi's inputs as a configuration of Terraform, which has every field: null if it isn't set, and an empty list for a block.
 *
 * @param unmatched gets the inputs for which the block has no field
 */
export function toTerraform(block: Block, given: Properties, unmatched: string[] = []): Properties {
  const left = new Set(Object.keys(given));
  const valueOf = (field: string): unknown => {
    const key = keyOf(field, block, given);
    if (key === undefined) return undefined;
    left.delete(key);
    return given[key];
  };
  const attributes = block.attributes.map(({ name, type }) => [
    name,
    converted(valueOf(name), JSON.parse(type), unmatched),
  ]);
  const blocks = block.blocks.map(({ name, block: inner, nesting }) => {
    const all = [valueOf(name) ?? []].flat().map((each) => toTerraform(inner, each as Properties, unmatched));
    // Nesting 1 is a single block. Lists with one element at most are single objects in Pulumi too.
    return [name, nesting === 1 ? (all[0] ?? null) : all];
  });
  unmatched.push(...left);
  return Object.fromEntries([...attributes, ...blocks]) as Properties;
}

/** What Terraform proposes to a provider: the configuration, with computed values from the state. */
export function proposal(block: Block, prior: unknown, config: unknown): unknown {
  if (!isObject(prior) || !isObject(config)) return config;
  const attributes = block.attributes.map(({ name, computed }) => [
    name,
    config[name] ?? (computed ? prior[name] : null),
  ]);
  const blocks = block.blocks.map(({ name, block: inner, nesting }) => {
    const [olds, news] = [prior[name], config[name]];
    if (!Array.isArray(news) || !Array.isArray(olds)) return [name, proposal(inner, olds, news)];
    // Nesting 2 is a list. Elements of a set pair if they are the same.
    const partner = (each: unknown, index: number): unknown =>
      nesting === 2 ? olds[index] : olds.find((old) => isSame(proposal(inner, old, each), old));
    return [name, news.map((each, index) => proposal(inner, partner(each, index), each))];
  });
  return Object.fromEntries([...attributes, ...blocks]);
}

/** A planned state, with its unknown values from another one. */
export function filled(planned: unknown, from: unknown): unknown {
  const at = (key: string | number): unknown => (from as Properties | undefined | null)?.[key];
  if (planned === UNKNOWN) return from ?? null;
  if (Array.isArray(planned)) return planned.map((each, index) => filled(each, at(index)));
  if (!isObject(planned)) return planned;
  return Object.fromEntries(Object.entries(planned).map(([key, each]) => [key, filled(each, at(key))]));
}

/** Providers don't tell absent from empty, and sets have no order. */
function canonical(value: unknown): string {
  if (!value) return "";
  if (typeof value !== "object") return JSON.stringify(value);
  const parts = Array.isArray(value)
    ? value.map((each) => `(${canonical(each)})`)
    : Object.entries(value).flatMap(([key, each]) => (canonical(each) === "" ? [] : [`${key}:${canonical(each)}`]));
  return parts.length === 0 ? "" : `[${parts.sort().join()}]`;
}

export const isSame = (left: unknown, right: unknown): boolean => canonical(left) === canonical(right);
