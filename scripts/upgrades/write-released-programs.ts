import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import ts from "typescript";
import { releases } from "./releases";

// Writes tests/upgrades/released-programs.ts: statements that use every export, argument and field of each release. `npm run types` compiles
// them with today's types. They never run.

const root = join(__dirname, "../..");
const folder = mkdtempSync(join(tmpdir(), "omega-releases-"));
symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));

/** Unpacks a release, and returns the source of each entry point. */
function entryPointsOf(release: string): { specifier: string; alias: string; file: string }[] {
  const tree = join(folder, release);
  mkdirSync(tree);
  const archive = execFileSync("git", ["archive", release], { cwd: root, maxBuffer: 2 ** 30 });
  execFileSync("tar", ["-x", "-C", tree], { input: archive });
  const { exports } = JSON.parse(readFileSync(join(tree, "package.json"), "utf8")) as {
    exports: Record<string, { types?: string }>;
  };
  return Object.entries(exports).flatMap(([path, { types }]) => {
    if (types === undefined) return [];
    const alias = path === "." ? "omega" : path.slice(2).replace("/", "_");
    const file = join(tree, types.replace("dist/", "").replace(".d.ts", ".ts"));
    return [{ specifier: `omega-platform${path.slice(1)}`, alias, file }];
  });
}

const entryPoints = new Map(releases.map((release) => [release, entryPointsOf(release)]));
const all = [...entryPoints.values()].flat();
const program = ts.createProgram(
  all.map(({ file }) => file),
  { strict: true, target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext, types: ["node"] },
);
const checker = program.getTypeChecker();

/** Exports by their first name, e.g. `omega.Gateway`. */
const named = new Map<ts.Symbol, string>();

const isOwn = (symbol: ts.Symbol | undefined): boolean =>
  symbol?.declarations?.some((each) => !each.getSourceFile().fileName.includes("node_modules")) === true;

/** `required`: only what must be given. A number: all fields, and that member of each union. */
type Variant = "required" | number;
const variants: Variant[] = ["required", 0, 1, 2];

/** An expression of a type. Exported types have statements of their own, and `any` stands for what isn't looked into. */
function valueOf(type: ts.Type, variant: Variant, path: ts.Type[] = [], isTop = false): string {
  const inner = (each: ts.Type) => valueOf(each, variant, [...path, type]);
  const symbol = type.aliasSymbol ?? type.symbol;
  const exported = named.get(symbol);
  const isGeneric = type.aliasTypeArguments ?? (type as ts.TypeReference).typeArguments;
  if (exported !== undefined && !isTop) return isGeneric?.length ? "any" : `some<${exported}>()`;
  if (path.includes(type) || type.flags & ts.TypeFlags.EnumLike) return "any";
  if (type.isUnion()) {
    const members = type.types.filter(({ flags }) => !(flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Null)));
    const isWrapped = (pattern: RegExp) => (each: ts.Type) => pattern.test(checker.typeToString(each));
    if (members.some(isWrapped(/^Promise<string>$/))) return "input";
    const plain = members.filter((each) => !isWrapped(/^(Promise|OutputInstance|Output)</)(each));
    if (plain.length === 0) return "any";
    if (plain.length === 2 && plain.every(({ flags }) => flags & ts.TypeFlags.BooleanLiteral)) return "flag";
    return inner(plain[(variant === "required" ? 0 : variant) % plain.length] as ts.Type);
  }
  if (type.flags & ts.TypeFlags.Never) return "some<never>()";
  if (type.flags & ts.TypeFlags.String) return "text";
  if (type.flags & ts.TypeFlags.Number) return "count";
  if (type.flags & ts.TypeFlags.Literal) return checker.typeToString(type);
  if (checker.isArrayType(type) || checker.isTupleType(type)) {
    return `[${checker
      .getTypeArguments(type as ts.TypeReference)
      .map(inner)
      .join(", ")}]`;
  }
  if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))) return "any";
  const fields = type.getProperties();
  const entry = type.getStringIndexType();
  if (entry !== undefined && fields.length === 0) return `{ key: ${inner(entry)} }`;
  if (symbol?.flags & ts.SymbolFlags.Class || fields.length === 0 || !fields.every(isOwn)) return "any";
  const given = fields.filter(({ flags }) => variant !== "required" || !(flags & ts.SymbolFlags.Optional));
  const key = ({ name }: ts.Symbol) => (/^\w+$/.test(name) ? name : JSON.stringify(name));
  return `{ ${given.map((field) => `${key(field)}: ${inner(checker.getTypeOfSymbol(field))}`).join(", ")} }`;
}

function callsOf(callee: string, signatures: readonly ts.Signature[]): string[] {
  return signatures.flatMap((signature) =>
    variants.map((variant) => {
      const given = signature.parameters.filter(({ valueDeclaration: declaration }) => {
        const parameter = declaration as ts.ParameterDeclaration;
        return !parameter.dotDotDotToken && (variant !== "required" || !checker.isOptionalParameter(parameter));
      });
      return `${callee}(${given.map((each) => valueOf(checker.getTypeOfSymbol(each), variant)).join(", ")});`;
    }),
  );
}

interface Export {
  name: string;
  symbol: ts.Symbol;
  /** False for interfaces, and for classes of which only the type is exported. */
  isValue: boolean;
}

const isHidden = (declaration: ts.Declaration | undefined): boolean =>
  declaration !== undefined &&
  (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier) !== 0;

function statementsOf({ symbol, name, isValue }: Export): string[] {
  const declared = checker.getDeclaredTypeOfSymbol(symbol);
  const parameters = (symbol.declarations?.[0] as ts.InterfaceDeclaration | undefined)?.typeParameters ?? [];
  const type = parameters.length === 0 ? name : `${name}<${parameters.map(() => "any").join(", ")}>`;
  const value = checker.getTypeOfSymbol(symbol);
  if (named.get(symbol) !== name) return [isValue ? `use(${name});` : `some<${type}>();`];
  if (symbol.flags & ts.SymbolFlags.Class) {
    const members = declared
      .getProperties()
      .filter((each) => isOwn(each) && !isHidden(each.valueDeclaration) && /^\w+$/.test(each.name));
    const constructors = value.getConstructSignatures().filter(({ declaration }) => !isHidden(declaration));
    return [
      ...callsOf(`new ${name}`, isValue ? constructors : []),
      ...members.flatMap((member) => {
        const read = `some<${type}>().${member.name}`;
        return member.flags & ts.SymbolFlags.Method
          ? callsOf(read, checker.getTypeOfSymbol(member).getCallSignatures())
          : [`use(${read});`];
      }),
    ];
  }
  if (symbol.flags & ts.SymbolFlags.Enum) return value.getProperties().map((member) => `use(${name}.${member.name});`);
  if (!isValue) {
    return variants.map((variant) => `use<${type}>(${valueOf(declared, variant, [], true)});`);
  }
  const calls = callsOf(name, value.getCallSignatures());
  return calls.length > 0 ? calls : [`use(${name});`];
}

const lines = new Set([
  "// `npm run released-programs` writes this file from the released commits. An error here is a break: mend the export, not this.",
  'import type { Input } from "@pulumi/pulumi";',
  ...all.map(({ specifier, alias }) => `import * as ${alias} from "${specifier}";`),
  "declare const text: string, count: number, flag: boolean, input: Input<string>, any: any;",
  "declare function some<Value>(): Value;",
  "declare function use<Value>(value: Value): void;",
]);
for (const [release, entries] of entryPoints) {
  const exports = entries.flatMap(({ alias, file }) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file) as ts.SourceFile) as ts.Symbol;
    return checker.getExportsOfModule(module).map((exported): Export => {
      const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
      const isTypeOnly = exported.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration) === true;
      return {
        name: `${alias}.${exported.name}`,
        symbol,
        isValue: !isTypeOnly && (symbol.flags & ts.SymbolFlags.Value) !== 0,
      };
    });
  });
  for (const { name, symbol } of exports) if (!named.has(symbol)) named.set(symbol, name);
  lines.add(`\n// Since ${release}`);
  for (const statement of exports.flatMap(statementsOf)) lines.add(statement);
}
writeFileSync(join(root, "tests/upgrades/released-programs.ts"), `${[...lines].join("\n")}\n`);
rmSync(folder, { recursive: true });
