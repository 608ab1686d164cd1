import { z } from "zod";
import type { Bounds } from "../../components/shared/arguments";
import { imageReason, imageReference } from "../../components/kubernetes/image-reference";
import { dataKey, dataKeyReason, dnsLabel as dnsLabelPattern, subdomain } from "../../components/kubernetes/names";
import { portBounds } from "../../components/service/ports";
import { eventPatternForm } from "../../components/events/event-types";

export const whole = ([least, most]: Bounds) => z.int().min(least).max(most);
export const within = ([least, most]: Bounds) => z.number().min(least).max(most);

/** Interfaces of components that have the same keys as an object. Their doc comments are its help texts. */
export const argumentTypes = z.registry<{ argumentTypes: readonly string[] }>();

/** An object with keys of components' arguments. A key whose meaning differs in the stack file has a description of its own. */
export const argumentsOf = <Shape extends z.core.$ZodLooseShape>(types: string | readonly string[], shape: Shape) =>
  z.strictObject(shape).register(argumentTypes, { argumentTypes: [types].flat() });

/** Settings whose default is another one in stacks with the scope `services`, see `configuration/small-stack.ts`. */
export const servicesDefaults = z.registry<{ inServices: string }>();

export const dnsLabel = z.string().regex(dnsLabelPattern, "must be a DNS label: lower-case letters, digits and dashes");

/** The namespace that each section creates. With the scope `services` the stack's own one comes before it. */
export const sectionNamespaces = {
  gateway: "gateway",
  events: "kafka",
  database: "database",
  cache: "cache",
  chaos: "chaos",
} as const;

export const namespaceFor = (section: keyof typeof sectionNamespaces, what: string) =>
  dnsLabel
    .default(sectionNamespaces[section])
    .describe(
      `Namespace that is created for ${what} only${["gateway", "chaos"].includes(section) ? "" : ". Changing it replaces the data in it"}`,
    )
    .register(servicesDefaults, { inServices: `\`<namespace>-${sectionNamespaces[section]}\`` });

export const hostName = z.string().regex(/^[a-z0-9.-]+\.[a-z0-9-]+$/, "must be a host name such as shop.example");
export const eventType = z
  .string()
  .regex(eventPatternForm, 'must be an event type such as "product.created" or "product.*"');
export const path = z.string().regex(/^\//, 'must start with "/"');
export const percent = z.int().min(1).max(100);
export const portNumber = whole(portBounds);

export const keyInSecret = z.string().regex(dataKey, dataKeyReason);
export const objectName = z.string().max(253).regex(subdomain, "must be lower-case letters, digits, dashes and dots");

const secretName = objectName.describe("Name of the Secret");
const key = keyInSecret.describe("Key in the Secret");
export const secretKey = z.strictObject({ secretName, key });
/** A Secret whose keys are fixed. */
export const wholeSecret = z.strictObject({ secretName });

/** The key by which releases up to 0.2.0 named a Secret. */
export const olderForm = (ofToday: string) =>
  objectName.exactOptional().meta({ deprecated: true, description: `Deprecated: use ${ofToday}` });

/** Refuses a map that names a Secret in both forms. */
export const inOneForm = (ofToday: string, older = `${ofToday}SecretName`) =>
  z.refine<object>((map) => !(ofToday in map && older in map), {
    path: [older],
    error: `is the older form of ${ofToday}, which is set too: remove it`,
  });

/** Components of stores take `name` for `secretName`. */
export const storeSecretKey = z
  .strictObject({ secretName: secretName.exactOptional(), key, name: olderForm("secretName") })
  .check(inOneForm("secretName", "name"))
  .refine((map) => "secretName" in map || "name" in map, { path: ["secretName"], error: "is missing: name the Secret" })
  .transform((map) => ({ name: map.secretName ?? map.name ?? "", key: map.key }));

export const storageClassName = objectName.exactOptional();
export const image = z.string().refine((text) => imageReference.test(text), imageReason);
export const snsTopics = z.record(dnsLabel, z.string().regex(/^arn:[\w-]+:sns:/, "must be the ARN of an SNS topic"));
