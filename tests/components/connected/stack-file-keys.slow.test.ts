import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { projectRoot } from "../../../cli/shared/paths";
import { places, reasons } from "./stack-file-keys";

interface Schema {
  properties?: Record<string, Schema>;
  items?: Schema;
  anyOf?: Schema[];
}

const keysOf = ({ properties, items, anyOf = [] }: Schema): Record<string, Schema> =>
  properties ?? (items === undefined ? Object.assign({}, ...anyOf.map(keysOf)) : keysOf(items));

const entryPoint = join(projectRoot, "components/connected/index.ts");
const options = { strict: true, module: ts.ModuleKind.NodeNext, lib: ["lib.es2023.d.ts"], types: [] };
// The clouds' SDKs would take most of the time, and no key of a stack file stands in their types.
const fileExists = (path: string) => !/@pulumi\/(aws|cloudflare)\//.test(path) && ts.sys.fileExists(path);
const host = { ...ts.createCompilerHost(options), fileExists, jsDocParsingMode: ts.JSDocParsingMode.ParseNone };
const program = ts.createProgram([entryPoint], options, host);
const checker = program.getTypeChecker();
const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entryPoint)!)!);

function typeNamed(name: string): ts.Type {
  const symbol = exported.find((each) => each.name === name);
  if (symbol === undefined) throw new Error(`The classes export no type ${name}.`);
  return checker.getDeclaredTypeOfSymbol(checker.getAliasedSymbol(symbol));
}

/** The type of a field, also through unions and lists. */
function fieldOf(type: ts.Type, name: string): ts.Type | undefined {
  if (type.isUnion()) return type.types.map((member) => fieldOf(member, name)).find(Boolean);
  const entry = checker.isArrayType(type) ? type.getNumberIndexType() : undefined;
  if (entry !== undefined) return fieldOf(entry, name);
  const field = type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection) ? type.getProperty(name) : undefined;
  return field === undefined ? type.getStringIndexType() : checker.getTypeOfSymbol(field);
}

const excused = new Set(Object.values(reasons).flat());
const visited = new Set<string>();

/** Paths of the keys at and below this one that have neither an argument nor a reason. */
function unsaid(path: string, schema: Schema, sameName: ts.Type | undefined): string[] {
  visited.add(path);
  if (excused.has(path)) return [];
  const [owner, argument] = places[path]?.split(".") ?? [];
  if (owner !== undefined && argument !== undefined) return fieldOf(typeNamed(owner), argument) ? [] : [path];
  const type = owner === undefined ? sameName : typeNamed(owner);
  const keys = Object.entries(keysOf(schema));
  if (keys.length === 0) return type === undefined ? [path] : [];
  return keys.flatMap(([key, below]) => unsaid(`${path}.${key}`, below, type && fieldOf(type, key)));
}

test("each key of a stack file has its argument, or a reason", () => {
  const schema = JSON.parse(readFileSync(join(projectRoot, "stacks/stack-file.schema.json"), "utf8"));
  const found = Object.entries(keysOf(schema.properties.config)).flatMap(([key, section]) => {
    const name = key.replace("omega:", "");
    return unsaid(name, section, fieldOf(typeNamed("MeshArgs"), name));
  });
  expect(found).toEqual([]);
  expect([...excused, ...Object.keys(places)].filter((path) => !visited.has(path))).toEqual([]);
});
