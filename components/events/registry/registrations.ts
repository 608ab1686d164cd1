import { readFileSync } from "node:fs";
import { join } from "node:path";
import { shellScript } from "../../shared/script-files";
import { shortened } from "../../kubernetes/names";
import { sourceFolder } from "../../shared/sources";
import { envelopeName, type EventSchema } from "../event-schemas";

/** The registry's group for all schemas. register.sh has it in its paths. */
const registryGroup = "omega";

/** Bodies of requests by file name. They are sent in the order of the names. */
export type Registrations = Record<string, string>;

/**
 * Bodies of the `POST`s that fill the registry: the group, the rule that refuses what isn't JSON, and each schema as
 * the version that the envelope names. It gets no rule of compatibility: its own one can't read JSON Schema 2020-12 and
 * answers with an error. The stack checks that before it creates anything.
 */
export function registrations(schemas: readonly EventSchema[]): Registrations {
  const all = [...envelopes(), ...schemas.map(artifact)];
  const ofSchemas = all.map(({ type, version, content }, index): [string, unknown] => [
    // A ConfigMap's key has 253 characters at most.
    `${String(index + 1).padStart(4, "0")}-${shortened(`${type}-${version}`, 234)}.artifact.json`,
    {
      artifactId: type,
      artifactType: "JSON",
      firstVersion: { version: String(version), content: { content, contentType: "application/json" } },
    },
  ]);
  const files: [string, unknown][] = [
    [
      "0000-group.json",
      { groupId: registryGroup, description: "Events of the platform: their envelope and their data" },
    ],
    ["0000-rule.json", { ruleType: "VALIDITY", config: "FULL" }],
    ...ofSchemas,
  ];
  return Object.fromEntries(files.map(([name, body]) => [name, JSON.stringify(body)]));
}

/** The schema contains its name, because the registry takes two versions of the same content for one. */
export const schemaDocument = ({ type, version, schema }: EventSchema): object => ({
  $id: `urn:omega:event:${type}:${version}`,
  ...schema,
});

const artifact = (schema: EventSchema) => ({
  type: schema.type,
  version: schema.version,
  content: JSON.stringify(schemaDocument(schema)),
});

/** A registered version can't change. Version 2 allows more names of types. */
const envelopeFiles = ["events/registry/envelope-1.json", "events/schemas/envelope.json"];

const envelopes = (): ReturnType<typeof artifact>[] =>
  envelopeFiles.map((file, index) => ({
    type: envelopeName,
    version: index + 1,
    content: readFileSync(join(sourceFolder, file), "utf8"),
  }));

/**
 * Sends them, as a POSIX shell script with curl. It may run at any time: what is already there stays as it is, and a version that
 * is there with other content ends it.
 *
 * @param folder with the bodies
 */
export const registrationScript = (folder: string): string =>
  shellScript("events/registry/register.sh").replaceAll("/content/", `${folder}/`);
