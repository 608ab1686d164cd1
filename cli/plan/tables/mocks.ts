import { createHash } from "node:crypto";
import {
  type CheckFailure,
  isSecret,
  mapFields,
  type Properties,
  containsSecret,
  isObject,
  secret,
  withoutMarks,
} from "../../shared/properties";
import { tables } from ".";
import { autoname, callFunction, checkResource, describes, outputsOf, typeOf, unlistedReason } from "./resource";
import type { PackageTable } from "./table";

const mockSettings: Properties = { region: "us-east-1" };

export const tableOf = (token: string): PackageTable | undefined =>
  tables.find((table) => token.startsWith(`${table.package}:`));

/** As server-side apply leaves it to the provider: a name made from the logical one. */
export function namedObject(name: string, inputs: Properties): Properties {
  const metadata = inputs.metadata ?? {};
  if (isSecret(metadata) || !isObject(metadata)) return inputs;
  return { ...inputs, metadata: { name: autoname(name, Buffer.from(name)), ...metadata } };
}

/** What is balanced has its address. */
function mockObject(token: string, name: string, inputs: Properties): Properties {
  if (!token.startsWith("kubernetes:")) return inputs;
  const object = namedObject(name, inputs);
  const isBalanced = isObject(inputs.spec) && inputs.spec.type === "LoadBalancer";
  return isBalanced ? { ...object, status: { loadBalancer: { ingress: [{ ip: "192.0.2.1" }] } } } : object;
}

export interface Mocked {
  id: string;
  outputs: Properties;
  /** Every reason against the inputs. */
  failures: CheckFailure[];
  /** False: nothing here knows the type. */
  isListed: boolean;
}

/** What a stand-in would make of a resource, without a process and the same every time. */
export function mockResource(token: string, name: string, news: Properties, settings = mockSettings): Mocked {
  const table = tableOf(token);
  const echo = { id: `${name}-id`, outputs: mockObject(token, name, news) };
  if (!table) return { ...echo, failures: [], isListed: /^(kubernetes|pulumi):/.test(token) };
  if (!Object.hasOwn(table.types, token)) {
    const failure = { property: "", reason: unlistedReason(table, token), isUnlisted: true };
    return { ...echo, failures: [failure], isListed: false };
  }
  const request = {
    token,
    name,
    olds: undefined,
    news: mapFields(news, withoutMarks),
    settings,
    randomSeed: Buffer.from(token + name),
  };
  const { inputs, failures } = checkResource(table, request);
  if (!describes(table, token, inputs)) return { ...echo, failures, isListed: true };
  const type = typeOf(table, token);
  const hex = (length: number) =>
    createHash("sha256")
      .update(token + name)
      .digest("hex")
      .slice(0, length);
  const id = type.id({ inputs, settings }, hex);
  const outputs = outputsOf(type, { inputs, settings, id }, () => []);
  // No password of anything that will be, and one that is the same every time.
  const lengthOf = (property: string) => String(withoutMarks(outputs[property])).length;
  const secrets = (type.secrets ?? []).map((property) => [property, secret(hex(lengthOf(property)))] as const);
  const given = Object.keys(news).filter((key) => key in outputs && containsSecret(news[key]));
  const marked = given.map((key) => [key, secret(outputs[key])] as const);
  return { id, outputs: { ...outputs, ...Object.fromEntries([...marked, ...secrets]) }, failures, isListed: true };
}

export function mockCall(token: string, arguments_: Properties, settings = mockSettings): Properties {
  const table = tableOf(token);
  if (!table) throw new Error(`the rehearsal does not know ${token}`);
  return callFunction(table, token, arguments_, settings, () => []);
}
