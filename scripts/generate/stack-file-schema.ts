import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describedSchema } from "./help-texts";
import { secretKeys, sections } from "../../stacks/schema";

export const stackFileSchemaPath = join(__dirname, "../../stacks/stack-file.schema.json");

const encrypted = {
  type: "object",
  properties: { secure: { type: "string" } },
  required: ["secure"],
  additionalProperties: false,
};
const oneByOne = { type: "object", additionalProperties: { type: "object", additionalProperties: encrypted } };
const secretForms: Record<string, object> = { secrets: oneByOne, serviceSecrets: { anyOf: [encrypted, oneByOne] } };

/** JSON Schema of a whole `Pulumi.<stack>.yaml`, with which editors complete and check it. */
export function stackFileSchema(): object {
  const own = Object.entries(sections).map(([key, schema]) => {
    // The dialect is named once for the whole file, below.
    return [`omega:${key}`, { ...describedSchema(key, schema), $schema: undefined }] as const;
  });
  const secrets = Object.entries(secretKeys).map(([key, description]) => {
    const form = secretForms[key] ?? encrypted;
    return [`omega:${key}`, { description: `${description}. Encrypted: pulumi config set --secret`, ...form }] as const;
  });
  const properties = Object.fromEntries([...own, ...secrets]);
  return {
    $schema: "https://json-schema.org/draft/2020-12/schema",
    title: "Stack of the Omega Platform",
    type: "object",
    properties: {
      config: {
        type: "object",
        properties,
        // Other packages may have keys of their own, but an unknown one with our prefix is a mistake.
        propertyNames: { anyOf: [{ enum: Object.keys(properties) }, { not: { pattern: "^omega:" } }] },
      },
    },
    required: ["config"],
  };
}

if (require.main === module) writeFileSync(stackFileSchemaPath, `${JSON.stringify(stackFileSchema(), null, 2)}\n`);
