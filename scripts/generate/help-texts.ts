import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as ts from "typescript";
import { z } from "zod";
import { datedDefaults } from "../../components/shared/dated-defaults";
import { isRecord } from "../../components/shared/records";
import { argumentTypes, servicesDefaults } from "../../stacks/schema/common";

/** JSON Schema of a section. The help texts of its keys are the doc comments of the components' arguments. */
export function describedSchema(name: string, section: z.ZodType): object {
  const schema = z.toJSONSchema(section, {
    io: "input",
    override: ({ zodSchema, jsonSchema }) => {
      Object.assign(jsonSchema, argumentTypes.get(zodSchema), servicesDefaults.get(zodSchema));
    },
  });
  addHelp(schema);
  addDatedDefaults(name, schema);
  return schema;
}

/** Ends the help of each key that has a dated default with that default. */
function addDatedDefaults(path: string, node: unknown): void {
  if (!isRecord(node)) return;
  const dated = Object.values(datedDefaults).find(({ key }) => key === path);
  if (dated !== undefined) {
    const sentence = `From defaultsVersion ${dated.since} the default is ${String(dated.value)}`;
    node.description = `${String(node.description)}. ${sentence}, as docs/reference/defaults.md describes`;
  }
  addDatedDefaults(`${path}[]`, node.items);
  for (const [key, property] of Object.entries(node.properties ?? {})) addDatedDefaults(`${path}.${key}`, property);
}

function addHelp(node: unknown): void {
  if (typeof node !== "object" || node === null) return;
  Object.values(node).forEach(addHelp);
  if (!isRecord(node)) return;
  const { argumentTypes: types, inServices, properties } = node;
  if (typeof inServices === "string") {
    const usual = node.default === undefined ? "" : `. Default: ${written(node.default)}`;
    node.description = `${String(node.description)}${usual}. With scope services ${inServices}`;
    delete node.default;
    delete node.inServices;
  }
  if (!Array.isArray(types) || !isRecord(properties)) return;
  for (const type of types.map(String)) {
    for (const [key, comment] of commentsOf(type)) {
      const property = properties[key];
      if (!isRecord(property) || property.description !== undefined) continue;
      properties[key] = { description: helpText(`${type}.${key}`, comment, property), ...property };
    }
  }
  delete node.argumentTypes;
}

/**
 * The comment without the bounds and the default that the schema has too.
 *
 * @throws if the comment and the schema differ in them
 */
function helpText(place: string, { text, stated, isOptional }: Comment, schema: Record<string, unknown>): string {
  const end = boundsOf(schema);
  if (!text.endsWith(end)) throw new Error(`The comment of ${place} must end in "${end.trim()}"`);
  const help = text.slice(0, text.length - end.length).replace(/\.$/, "");
  const hasValue = isOptional && schema.default !== undefined && !isRecord(schema.default);
  if (!hasValue) return stated === undefined ? help : withDefault(help, stated);
  const tag = written(schema.default);
  if (stated !== tag) throw new Error(`The comment of ${place} must have "@default ${tag}"`);
  return help;
}

/** A sentence with a space before it, or nothing. */
function boundsOf({ minimum, maximum }: Record<string, unknown>): string {
  // A whole number without bounds has JavaScript's own in its schema.
  const bounds = [
    ...(typeof minimum === "number" && minimum > Number.MIN_SAFE_INTEGER ? [`from ${written(minimum)}`] : []),
    ...(typeof maximum === "number" && maximum < Number.MAX_SAFE_INTEGER ? [`to ${written(maximum)}`] : []),
  ].join(" ");
  return bounds === "" ? "" : ` ${bounds.charAt(0).toUpperCase()}${bounds.slice(1)}.`;
}

const withDefault = (help: string, stated: string): string => `${help === "" ? "" : `${help}. `}Default: ${stated}`;

function written(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? "none" : value.join(", ");
  // Bounds of an autoscaler.
  if (isRecord(value)) return Object.values(value).join(" to ");
  return typeof value === "number" && value >= 10_000 ? value.toLocaleString("en-US") : String(value);
}

interface Comment {
  text: string;
  /** What its tag `@default` says. */
  stated: string | undefined;
  isOptional: boolean;
}

const folder = join(__dirname, "../../components");
const sources = readdirSync(folder, { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".ts"))
  .map((file) => readFileSync(join(folder, file), "utf8"));

/** Doc comments of an interface's members, also of inherited ones. */
function commentsOf(type: string): Map<string, Comment> {
  const source = sources.find((text) => text.includes(`export interface ${type} `));
  const found = ts
    .createSourceFile(type, source ?? "", ts.ScriptTarget.Latest, true)
    .statements.filter(ts.isInterfaceDeclaration)
    .find(({ name }) => name.text === type);
  if (found === undefined) throw new Error(`No interface in components/ is called ${type}`);
  const parents = (found.heritageClauses ?? []).flatMap(({ types }) => types.map((each) => each.getText()));
  const own = found.members.flatMap((member): [string, Comment][] => {
    const comment = ts.getJSDocCommentsAndTags(member).find(ts.isJSDoc);
    if (comment === undefined) return [];
    const tag = comment.tags?.find(({ tagName }) => tagName.text === "default");
    const said = { text: textOf(comment), stated: tag && textOf(tag), isOptional: !!member.questionToken };
    return [[String(member.name?.getText()), said]];
  });
  return new Map([...parents.filter((name) => /^\w+$/.test(name)).flatMap((name) => [...commentsOf(name)]), ...own]);
}

const textOf = ({ comment }: ts.JSDoc | ts.JSDocTag): string =>
  (ts.getTextOfJSDocComment(comment) ?? "").replace(/\s+/g, " ").trim();
