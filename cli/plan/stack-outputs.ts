import * as pulumi from "@pulumi/pulumi";
import { isRecord } from "../shared/records";

type Fields = Record<string, unknown>;
type Read = (input: unknown) => Promise<unknown>;

/** Those of a program's exports that are known. */
export const knownOutputs = (exported: Fields): Promise<Fields> => resolve(exported, valueOf);

/** A program's exports with `[secret]` and `[unknown]`. */
export const shownOutputs = (exported: Fields): Promise<Fields> => resolve(exported, shown);

/** Each as secret as the whole. */
export async function fieldsOf(output: pulumi.Output<unknown>): Promise<Fields> {
  const fields = Object.entries((await valueOf(output)) ?? {});
  return Object.fromEntries(fields.map(([name, value]: [string, unknown]) => [name, output.apply(() => value)]));
}

const valueOf = (input: unknown): Promise<unknown> =>
  (pulumi.output(input) as unknown as { promise(): Promise<unknown> }).promise();

async function shown(input: unknown): Promise<unknown> {
  if (input === undefined) return undefined;
  const output = pulumi.output(input);
  if (await pulumi.isSecret(output)) return "[secret]";
  return (await (output as unknown as { isKnown: Promise<boolean> }).isKnown) ? valueOf(output) : "[unknown]";
}

/** One by one, because an unknown value would make all of them unknown. */
async function resolve(outputs: Fields, read: Read, ancestors: readonly unknown[] = []): Promise<Fields> {
  const known = Object.entries(outputs).map(async ([name, given]): Promise<[string, unknown]> => {
    const value = await given;
    const isPromised = given instanceof Promise && isRecord(value) && Object.getPrototypeOf(value) === Object.prototype;
    if (isPromised && !ancestors.includes(value)) return [name, await resolve(value, read, [...ancestors, value])];
    const isPlain = await isPlainData(value, ancestors);
    return [name, isPlain ? await read(value) : await asData(value, read, ancestors)];
  });
  return withoutUndefined(await Promise.all(known));
}

const withoutUndefined = (entries: [string, unknown][]): Fields =>
  Object.fromEntries(entries.filter(([, value]) => value !== undefined));

/** Whether it has neither a resource nor a cycle. */
async function isPlainData(input: unknown, ancestors: readonly unknown[]): Promise<boolean> {
  const value = await contentOf(input);
  if (typeof value !== "object" || value === null) return true;
  if (pulumi.Resource.isInstance(value) || ancestors.includes(value)) return false;
  const inner = [...ancestors, value];
  for (const each of Object.values(value)) {
    if (!(await isPlainData(each, inner))) return false;
  }
  return true;
}

/** The value of an Output or a promise, whose own fields may be Outputs. */
async function contentOf(input: unknown): Promise<unknown> {
  const value = await input;
  return pulumi.Output.isInstance(value) ? Reflect.get(value, "promise").call(value) : value;
}

/**
 * What Pulumi makes of an export (`massage` in its runtime/stack.ts): a resource or another object becomes its fields, without those
 * of the SDK. Where an object contains itself, a resource becomes its URN, and anything else is left out.
 */
async function asData(input: unknown, read: Read, ancestors: readonly unknown[]): Promise<unknown> {
  const given = await input;
  const value = await contentOf(given);
  const isSecret = pulumi.Output.isInstance(given) && (await pulumi.isSecret(given));
  if (typeof value === "function") return {};
  if (typeof value !== "object" || value === null) return read(given);
  if (isSecret) return read(pulumi.secret(await asData(value, valueOf, ancestors)));

  const isResource = pulumi.Resource.isInstance(value);
  if (ancestors.includes(value)) return isResource ? read(value.urn) : undefined;
  const inner = [...ancestors, value];
  if (Array.isArray(value)) return Promise.all(value.map((item: unknown) => asData(item, read, inner)));
  const fields: [string, unknown][] = [];
  for (const [key, field] of Object.entries(value)) {
    if (!isResource || !key.startsWith("__")) fields.push([key, await asData(field, read, inner)]);
  }
  return withoutUndefined(fields);
}
