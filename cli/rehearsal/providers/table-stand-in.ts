import { randomBytes } from "node:crypto";
import { tables } from "../../plan/tables";
import { type Address, Cloud, conceal, reveal } from "./clouds/cloud";
import { differences } from "../../shared/property-path";
import { refusalOf } from "./refusals";
import { type CheckFailure, type Properties, secret } from "../../shared/properties";
import type { ExistingResource, Operation, ResourceReference, StandIn } from "./stand-in";
import {
  areTablesStrict,
  callFunction,
  checkResource,
  describes,
  diffResource,
  outputsOf,
  refusals,
  typeOf,
} from "../../plan/tables/resource";
import type { Described, ExistingResources, PackageTable, ResourceType } from "../../plan/tables/table";
import { unlistedType } from "./unlisted-type";

const randomHex = (length: number): string => randomBytes(length).toString("hex").slice(0, length);

/** `aws:ec2/vpc:Vpc` → `ec2/vpc` */
const kindOf = (token: string): string => token.split(":")[1] ?? token;

/** A provider that is described by a table and a folder of what exists. */
export class TableStandIn implements StandIn {
  readonly package: string;
  private settings: Properties = {};
  private readonly cloud: Cloud | undefined;

  constructor(private readonly table: PackageTable) {
    this.package = table.package;
    this.cloud = table.place && new Cloud(table.package);
  }

  async checkConfig(arguments_: Properties): Promise<CheckFailure[]> {
    if (!areTablesStrict()) return [];
    // Every provider resource also carries where its plug-in comes from.
    const known = [...this.table.arguments, "version", "pluginDownloadURL"];
    const unknown = Object.keys(arguments_).filter((property) => !known.includes(property));
    return unknown.map((property) => ({
      property,
      reason: `the rehearsal does not know this argument: add it to cli/plan/tables/${this.package}.ts`,
    }));
  }

  async diffConfig(olds: Properties, news: Properties) {
    return { changed: differences(olds, news), replaces: [] };
  }

  async configure(arguments_: Properties): Promise<void> {
    this.settings = this.table.settings(arguments_);
  }

  async check(
    { urn, type: token, name }: ResourceReference,
    olds: Properties | undefined,
    news: Properties,
    randomSeed: Uint8Array,
    proposedName?: string,
  ) {
    const { settings } = this;
    const isStrict = areTablesStrict();
    if (!isStrict && !Object.hasOwn(this.table.types, token)) return { inputs: news, failures: [] };
    const { inputs, failures } = checkResource(this.table, {
      token,
      name,
      olds,
      news,
      settings,
      randomSeed,
      proposedName,
    });
    return { inputs, failures: refusals(urn, failures) };
  }

  /** @param inputs empty at an import */
  private typeOf(token: string, inputs: Properties): ResourceType {
    const isImport = Object.keys(inputs).length === 0 && Object.hasOwn(this.table.types, token);
    const isDescribed = areTablesStrict() || isImport || describes(this.table, token, inputs);
    return isDescribed ? typeOf(this.table, token) : unlistedType(token);
  }

  async diff(resource: ExistingResource, news: Properties, ignoreChanges: string[]) {
    return diffResource(this.typeOf(resource.type, news), resource.name, resource.inputs, news, ignoreChanges);
  }

  private address(token: string, given: Properties, id: string): Address {
    // At an import nothing is given yet.
    const inputs = { ...this.table.types[token]?.defaults?.(this.settings), ...given };
    const place = this.table.place?.({ inputs, settings: this.settings }) ?? "";
    return { place, kind: kindOf(token), id };
  }

  private existingFor(inputs: Properties): ExistingResources {
    return (token, where) => {
      if (!this.cloud) return [];
      return where === "anywhere"
        ? this.cloud.listAnywhere(kindOf(token))
        : this.cloud.list(this.address(token, inputs, ""));
    };
  }

  private outputs(
    token: string,
    facts: Described,
    secrets: readonly string[] = [],
    preview?: { olds?: Properties },
  ): Properties {
    const outputs = outputsOf(this.typeOf(token, facts.inputs), facts, this.existingFor(facts.inputs), preview);
    for (const [output, input] of Object.entries(this.table.repeats ?? {})) {
      if (secrets.includes(input) && outputs[output] !== undefined) outputs[output] = secret(outputs[output]);
    }
    return outputs;
  }

  async create(
    { type: token }: ResourceReference,
    inputs: Properties,
    { preview, secrets, timeoutSeconds }: Operation,
  ) {
    const type = this.typeOf(token, inputs);
    const facts = { inputs, settings: this.settings, createSeconds: timeoutSeconds };
    if (preview) return { id: "", outputs: this.outputs(token, { ...facts, id: "" }, secrets, {}) };
    const existing = this.existingFor(inputs);
    const refusal = type.refuses?.(facts, existing) ?? refusalOf(token, facts, existing);
    if (refusal !== undefined) throw new Error(refusal);
    const id = type.id(facts, randomHex);
    const [address, stored] = [this.address(token, inputs, id), conceal(inputs, secrets)];
    if (type.overwrites === true) this.cloud?.replace(address, stored);
    else if (this.cloud?.create(address, stored) === false) {
      throw new Error(type.taken?.(id) ?? `${id} already exists`);
    }
    return { id, outputs: this.outputs(token, { ...facts, id }, secrets) };
  }

  /** Outputs that are secret in the state are marked again by the server. */
  async read({ type: token, id, inputs: known, outputs }: ExistingResource) {
    if (!this.cloud) {
      if (Object.keys(outputs).length === 0) throw new Error(`the rehearsal can't import ${token}`);
      return { id, inputs: known, outputs };
    }
    const stored = this.cloud.read(this.address(token, known, id));
    if (!stored) return undefined;
    const inputs = reveal(stored, known);
    return { id, inputs, outputs: this.outputs(token, { inputs, settings: this.settings, id }) };
  }

  async update({ type: token, id, outputs: olds }: ExistingResource, news: Properties, operation: Operation) {
    const { preview, secrets } = operation;
    const facts = { inputs: news, settings: this.settings, id };
    if (preview) return { outputs: this.outputs(token, facts, secrets, { olds }) };
    const refusal = refusalOf(token, facts, this.existingFor(news));
    if (refusal !== undefined) throw new Error(refusal);
    this.cloud?.replace(this.address(token, news, id), conceal(news, secrets));
    return { outputs: this.outputs(token, facts, secrets) };
  }

  async delete({ type: token, inputs, id }: ExistingResource): Promise<void> {
    const address = this.address(token, inputs, id);
    if (this.cloud?.read(address) === undefined) return;
    const left = this.typeOf(token, inputs).leaves?.({ inputs, settings: this.settings, id });
    if (left && !this.cloud.create(this.address(left.type, left.inputs, left.id), left.inputs)) {
      throw new Error(typeOf(this.table, left.type).taken?.(left.id) ?? `${left.id} already exists`);
    }
    this.cloud.delete(address);
  }

  async invoke(token: string, arguments_: Properties): Promise<Properties> {
    if (!areTablesStrict() && !Object.hasOwn(this.table.functions, token)) {
      const facts = { inputs: arguments_, settings: this.settings, id: "simulated" };
      return { id: facts.id, ...outputsOf(unlistedType(token), facts, () => []) };
    }
    return callFunction(this.table, token, arguments_, this.settings, this.existingFor(arguments_));
  }
}

export function createTableStandIn(packageName: string): StandIn {
  const table = tables.find((candidate) => candidate.package === packageName);
  if (!table) throw new Error(`the rehearsal can't simulate package ${packageName}`);
  return new TableStandIn(table);
}
