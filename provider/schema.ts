import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Analyzer } from "@pulumi/pulumi/provider/experimental/analyzer";
import { ComponentProvider } from "@pulumi/pulumi/provider/experimental/provider";
import type ts from "typescript";
import "../scripts/generate/sdk-types";
import { components } from "./index";

export const schemaPath = join(__dirname, "schema.json");

/** The private part of Pulumi's analyzer that reads the members of a class or an interface. */
interface MemberReader {
  checker: ts.TypeChecker;
  analyzeComponent(node: ts.ClassDeclaration): unknown;
  analyzeSymbols(context: { component: string }, members: ts.Symbol[]): Record<string, { description?: string }>;
}

function isChild(checker: ts.TypeChecker, type: ts.Type): boolean {
  const own = checker.getNonNullableType(type);
  const entry = own.getStringIndexType() ?? own.getNumberIndexType();
  const isResource = (each: ts.Type | undefined) => each?.getProperty("getProvider") !== undefined;
  return isResource(own) || isResource(entry);
}

// Children are for TypeScript only: the analyzer refuses custom resources, and each other one would tie the SDKs to one version of
// its provider. `Cluster.cluster` is released.
const reader = Analyzer.prototype as unknown as MemberReader;
const { analyzeSymbols } = reader;
reader.analyzeSymbols = function (context, members) {
  const isOffered = (member: ts.Symbol) =>
    `${context.component}.${member.name}` === "Cluster.cluster" ||
    !isChild(this.checker, this.checker.getTypeOfSymbol(member));
  const properties = analyzeSymbols.call(this, context, members.filter(isOffered));
  for (const member of members) addDefault(properties[member.name], member);
  return properties;
};

/** The analyzer leaves out a comment's tags. */
function addDefault(property: { description?: string } | undefined, member: ts.Symbol): void {
  const tag = member.getJsDocTags().find(({ name }) => name === "default");
  if (property === undefined || tag?.text === undefined) return;
  const stated = tag.text.map(({ text }) => text).join("");
  property.description = `${property.description ?? ""} Default: ${stated}.`.trim();
}

/** The types of components/shared/results.ts are for TypeScript only. Other languages get their first type argument. */
function declared(node: ts.Node | undefined): ts.Node | undefined {
  const { typeName, typeArguments } = (node ?? {}) as Partial<ts.TypeReferenceNode>;
  return /^(Inferring|PlainAt|Result)$/.test(typeName?.getText() ?? "") ? typeArguments?.[0] : undefined;
}

const { analyzeComponent } = reader;
reader.analyzeComponent = function (node) {
  const { checker } = this;
  this.checker = {
    ...checker,
    getTypeAtLocation: (at) => checker.getTypeAtLocation(declared(at) ?? at),
    getTypeOfSymbolAtLocation: (symbol, at) => {
      const type = declared((at as ts.PropertyDeclaration | undefined)?.type);
      return type === undefined ? checker.getTypeOfSymbolAtLocation(symbol, at) : checker.getTypeAtLocation(type);
    },
  };
  // It refuses overloads. The last constructor is the one without literals.
  const [, ...overloads] = node.members.filter((member) => member.getText().startsWith("constructor")).reverse();
  const members = node.members.filter((member) => !overloads.includes(member));
  const component = analyzeComponent.call(this, Object.create(node, { members: { value: members } }));
  this.checker = checker;
  return component;
};

/** What other languages' SDKs are made from, read from the components' types. */
export async function providerSchema(): Promise<string> {
  const schema = await new ComponentProvider({ name: "omega", components, dirname: __dirname }).getSchema();
  // Other languages' programs name this type as it was released.
  const withReleasedNames = schema.replaceAll("omega:index:RegisteredServiceArgs", "omega:index:RegisteredService");
  return `${JSON.stringify(JSON.parse(withReleasedNames), undefined, 2)}\n`;
}

if (require.main === module) {
  void providerSchema().then((schema) => writeFileSync(schemaPath, schema));
}
