import type { EnforcementLevel } from "@pulumi/policy";

/** The part of JSON Schema that the pack's configuration needs. */
export type Schema = { description?: string } & (
  | { type: "boolean"; default?: boolean }
  | { type: "integer"; minimum: number; maximum?: number; default?: number }
  | { type: "string"; minLength?: number; enum?: string[]; format?: "date"; default?: string }
  | { type: "array"; items: Schema; minItems?: number; default?: object[] | string[] }
  | { type: "object"; properties: Record<string, Schema>; required: string[]; additionalProperties: false }
);

export type Settings = Record<string, Schema>;

export type Level = Exclude<EnforcementLevel, "remediate">;

/** The same shape as the file that `--policy-pack-config` takes. */
export type PackConfig = Record<string, Level | ({ enforcementLevel?: Level } & Record<string, unknown>)>;

/** Exempts the resources with a matching name or URN from a policy, up to and including the day on which it expires. */
export interface Exemption {
  resource: string;
  /** Exempts only this property. Without it, the whole resource is exempt. */
  path?: string;
  /** Exempts only the violation with this fingerprint. Baselines have one for each. */
  fingerprint?: string;
  reason: string;
  expires: string;
}

export const exemptionsSetting: Schema = {
  type: "array",
  description: "Resources that the policy doesn't check, each with a reason and a last day (UTC).",
  items: {
    type: "object",
    properties: {
      resource: { type: "string", minLength: 1, description: "Name or URN of the resource. * matches any characters." },
      path: {
        type: "string",
        minLength: 1,
        description: "The only property that is exempt, as the violation names it. * matches any characters.",
      },
      fingerprint: { type: "string", minLength: 1, description: "The only violation that is exempt." },
      reason: { type: "string", minLength: 1 },
      expires: { type: "string", format: "date", description: "Last day of the exemption, YYYY-MM-DD." },
    },
    required: ["resource", "reason", "expires"],
    additionalProperties: false,
  },
  default: [],
};

/** The names of production stacks in version 0.1.0, and for rules that are called without the pack's settings. */
export const formerProduction = "prod*";

/** A setting with the names of stacks, for requirements that apply only to production. Unless it is set, the pack's setting decides. */
export function stacksSetting(description: string): Schema {
  return {
    type: "array",
    items: { type: "string", minLength: 1 },
    default: [formerProduction],
    description: `${description}. * matches any characters.`,
  };
}

/** Throws an error with all invalid values. `C` is the type that the settings describe. */
export function assertConfig<C>(policy: string, settings: Settings, value: unknown): asserts value is C {
  const shape: Schema = {
    type: "object",
    properties: settings,
    required: [],
    additionalProperties: false,
  };
  const problems = checkValue(shape, value, "");
  if (problems.length > 0) {
    throw new Error(`invalid configuration of policy "${policy}": ${problems.join("; ")}`);
  }
}

export function defaultsOf(settings: Settings): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(settings).flatMap(([key, schema]) => ("default" in schema ? [[key, schema.default]] : [])),
  );
}

function checkValue(schema: Schema, value: unknown, path: string): string[] {
  switch (schema.type) {
    case "boolean":
      return typeof value === "boolean" ? [] : [`${path} must be true or false`];
    case "integer": {
      const { minimum, maximum } = schema;
      const fits = typeof value === "number" && Number.isSafeInteger(value) && value >= minimum;
      const range = maximum === undefined ? `of at least ${minimum}` : `from ${minimum} to ${maximum}`;
      return fits && value <= (maximum ?? value) ? [] : [`${path} must be an integer ${range}`];
    }
    case "string":
      return checkString(schema, value, path);
    case "array":
      if (!Array.isArray(value) || value.length < (schema.minItems ?? 0)) {
        return [`${path} must be a list${schema.minItems === undefined ? "" : ` of at least ${schema.minItems}`}`];
      }
      return value.flatMap((item, index) => checkValue(schema.items, item, `${path}[${index}]`));
    case "object":
      return checkObject(schema, value, path);
  }
}

function checkString(schema: Schema & { type: "string" }, value: unknown, path: string): string[] {
  if (schema.enum && !schema.enum.some((allowed) => allowed === value)) {
    return [`${path} must be one of ${schema.enum.join(", ")}`];
  }
  if (typeof value !== "string" || value.trim().length < (schema.minLength ?? 0)) {
    return [`${path} must be a text that isn't blank`];
  }
  return schema.format === "date" && !isDate(value) ? [`${path} must be a date such as 2030-01-31`] : [];
}

function checkObject(schema: Schema & { type: "object" }, value: unknown, path: string): string[] {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    return [`${path || "it"} must be an object`];
  }
  const child = (key: string): string => (path ? `${path}.${key}` : key);
  return [
    ...schema.required.filter((key) => !(key in value)).map((key) => `${child(key)} is missing`),
    ...Object.entries(value).flatMap(([key, item]) => {
      const property = Object.hasOwn(schema.properties, key) ? schema.properties[key] : undefined;
      return property ? checkValue(property, item, child(key)) : [`${child(key)} is not a setting`];
    }),
  ];
}

/** Whether a date exists. JavaScript would read 2030-02-31 as 3 March. */
export function isDate(text: string): boolean {
  const time = /^\d{4}-\d{2}-\d{2}$/.test(text) ? Date.parse(text) : Number.NaN;
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(text);
}

export const topologyKeySetting: Schema = {
  type: "string",
  minLength: 1,
  default: "topology.kubernetes.io/zone",
  description: "Node label that identifies the failure domain.",
};
