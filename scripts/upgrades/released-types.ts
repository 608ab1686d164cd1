import ts from "typescript";

/** Whether the platform declares it, and not a dependency. */
export const isOwn = (symbol: ts.Symbol | undefined): boolean =>
  symbol?.declarations?.some((each) => !each.getSourceFile().fileName.includes("node_modules")) === true;

export const isPublic = (declaration: ts.Declaration | undefined): boolean =>
  declaration === undefined ||
  (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0;

const ownMembers = (type: ts.Type): ts.Symbol[] =>
  type.getProperties().filter((each) => isOwn(each) && isPublic(each.valueDeclaration) && !/^(#|__)/.test(each.name));

const isReference = (type: ts.Type): type is ts.TypeReference =>
  (type.flags & ts.TypeFlags.Object) !== 0 && ((type as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference) !== 0;

/** The types that these exports take as arguments, at any depth. */
export function argumentTypes(checker: ts.TypeChecker, exports: readonly ts.Symbol[]): Set<ts.Type> {
  const typesOf = (symbols: readonly ts.Symbol[]) => symbols.map((each) => checker.getTypeOfSymbol(each));
  const callables = exports.flatMap((symbol) => [
    checker.getTypeOfSymbol(symbol),
    ...typesOf(ownMembers(checker.getDeclaredTypeOfSymbol(symbol))),
  ]);
  const signatures = callables.flatMap((type) => [...type.getCallSignatures(), ...type.getConstructSignatures()]);
  const taken = new Set(signatures.flatMap(({ parameters }) => typesOf(parameters)));
  for (const type of taken) {
    if (type.symbol?.flags & ts.SymbolFlags.Class) continue;
    const parts = [
      ...(type.isUnionOrIntersection() ? type.types : []),
      ...(isReference(type) && (!isOwn(type.symbol) || checker.isArrayType(type))
        ? checker.getTypeArguments(type)
        : []),
      ...(type.isClassOrInterface() ? checker.getBaseTypes(type) : []),
      ...checker.getIndexInfosOfType(type).map((index) => index.type),
      ...typesOf(ownMembers(type)),
      checker.getNonNullableType(type),
    ];
    for (const part of parts) taken.add(part);
  }
  return taken;
}

/** Writes out a release's types. Its interfaces are written field by field, because their names now stand for today's types. */
export class TypeWriter {
  /** Names of the object types, by their text. */
  readonly aliases = new Map<string, string>();
  private readonly texts = new Map<ts.Type, string>();

  /** @param named exports by their names in the generated file */
  constructor(
    private readonly checker: ts.TypeChecker,
    private readonly named: ReadonlyMap<ts.Symbol, string>,
  ) {}

  textOf(type: ts.Type): string {
    const known = this.texts.get(type);
    if (known !== undefined) return known;
    // For a type that contains itself.
    this.texts.set(type, "unknown");
    const text = this.write(type);
    this.texts.set(type, text);
    return text;
  }

  /** The name of an object type with the public members of this one. */
  membersOf(type: ts.Type): string {
    const { checker } = this;
    const members = ownMembers(type).map((member) => {
      const key = /^\w+$/.test(member.name) ? member.name : JSON.stringify(member.name);
      const own = checker.getTypeOfSymbol(member);
      return member.flags & ts.SymbolFlags.Optional
        ? `${key}?: ${this.textOf(own).replace(/ \| undefined$/, "")}`
        : `${key}: ${this.textOf(own)}`;
    });
    const entry = type.getStringIndexType();
    if (entry !== undefined && members.length === 0) return `Record<string, ${this.textOf(entry)}>`;
    if (members.length === 0) return "{}";
    const text = `{ ${members.join("; ")} }`;
    const base = (type.aliasSymbol ?? type.symbol)?.name.replace(/^__.*/, "") || "Fields";
    const earlier = [...this.aliases.values()].filter((name) => name.startsWith(`${base}_`));
    if (!this.aliases.has(text)) this.aliases.set(text, `${base}_${earlier.length + 1}`);
    return this.aliases.get(text) as string;
  }

  private write(type: ts.Type): string {
    const { checker } = this;
    const { TypeFlags: Flags } = ts;
    if (type.flags & (Flags.Any | Flags.Unknown | Flags.Void | Flags.Instantiable)) return "unknown";
    if (type.flags & Flags.EnumLike) {
      const whole = checker.getBaseTypeOfLiteralType(type);
      return this.named.get(whole.symbol) ?? "string";
    }
    if (type.isUnion()) return this.unionOf(type.types);
    // A constant's value isn't part of the promise.
    if (!(type.flags & (Flags.Object | Flags.Intersection))) {
      return checker.typeToString(checker.getBaseTypeOfLiteralType(type));
    }
    const instance = (type.isIntersection() ? type.types : []).find(({ symbol }) => symbol?.name === "OutputInstance");
    if (instance !== undefined) return `Output<${this.argumentsOf(instance)}>`;
    if (checker.isTupleType(type)) {
      const { readonly, hasRestElement } = (type as ts.TupleTypeReference).target;
      const prefix = readonly ? "readonly " : "";
      return hasRestElement ? `${prefix}unknown[]` : `${prefix}[${this.argumentsOf(type)}]`;
    }
    const [signature] = type.getCallSignatures();
    if (signature !== undefined) return `((...given: never) => ${this.textOf(signature.getReturnType())})`;
    const { symbol } = type;
    const isNamed = (symbol?.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface)) !== 0;
    if (isNamed && !isOwn(symbol)) return this.foreign(type);
    const exported = symbol?.flags & ts.SymbolFlags.Class ? this.named.get(symbol) : undefined;
    return exported !== undefined && this.argumentsOf(type) === "" ? exported : this.membersOf(type);
  }

  private unionOf(members: readonly ts.Type[]): string {
    const isPlainLiteral = (each: ts.Type) => each.isLiteral() && !(each.flags & ts.TypeFlags.EnumLike);
    const texts = members.map((each) => (isPlainLiteral(each) ? this.checker.typeToString(each) : this.textOf(each)));
    const rank = (text: string) => (text === "undefined" ? "~" : text);
    return [...new Set(texts)]
      .sort((one, other) => (rank(one) < rank(other) ? -1 : 1))
      .join(" | ")
      .replace("OutputInstance<string> | Promise<string> | string", "Input<string>");
  }

  private argumentsOf(type: ts.Type): string {
    if (!isReference(type)) return "";
    const given = this.checker.getTypeArguments(type).slice(0, type.target.typeParameters?.length ?? 0);
    return given.map((each) => this.textOf(each)).join(", ");
  }

  /** Types of JavaScript and of Pulumi's packages have their names. Of other packages' types it only says that they are objects. */
  private foreign(type: ts.Type): string {
    const given = this.argumentsOf(type);
    const suffix = given === "" ? "" : `<${given}>`;
    const { symbol } = type;
    const file = symbol.declarations?.[0]?.getSourceFile().fileName ?? "";
    if (symbol.name === "OutputInstance" || /\/typescript\/lib\/lib\.es/.test(file)) return `${symbol.name}${suffix}`;
    const [, module, name] =
      /node_modules\/(@pulumi\/.*)"\.(.*)$/.exec(this.checker.getFullyQualifiedName(symbol)) ?? [];
    return module === undefined ? "object" : `import("${module}").${name}${suffix}`;
  }
}
