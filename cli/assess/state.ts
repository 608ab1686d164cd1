import { option } from "../shared/command-line";
import { UserError } from "../shared/errors";
import { type Design, designOf, type RawResource } from "./design";
import { at, isRecord, recordAt, textAt, unique } from "./values";

const exportIt = "Export a state with: pulumi stack export --file state.json";

/**
 * Reads a state from `pulumi stack export`, of any program.
 *
 * @param where name of the file, for errors
 * @throws UserError if it isn't one
 */
export function readState(text: string, where: string): Design {
  let state: unknown;
  try {
    state = JSON.parse(text);
  } catch {
    throw new UserError(`${where} isn't valid JSON, or is cut off. ${exportIt}`);
  }
  const deployment = at(state, "deployment") ?? at(state, "checkpoint.latest");
  if (!isRecord(deployment)) {
    throw new UserError(`${where} isn't an exported state: it has no "deployment". ${exportIt}`);
  }
  const found = deployment.resources;
  const resources = Array.isArray(found) ? found.filter(isRecord) : [];
  if (resources.every(({ custom }) => custom !== true)) {
    throw new UserError(`${where} has no resources. Run pulumi up first, or assess the stack with ${option("stack")}`);
  }
  const stack = textAt(resources[0], "urn")?.split("::")[0]?.replace("urn:pulumi:", "") ?? "stack";
  const regions = new Map(
    resources.map((resource) => [textAt(resource, "urn") ?? "", textAt(resource, "inputs.region")]),
  );
  const raw = resources
    // Resources that are being deleted aren't billed, and data sources never are.
    .filter((resource) => resource.delete !== true && resource.external !== true)
    .map((resource) => rawResource(resource, regions));
  return designOf(stack, raw, undefined);
}

function rawResource(resource: Record<string, unknown>, regions: Map<string, string | undefined>): RawResource {
  const urn = textAt(resource, "urn") ?? "";
  const provider = (textAt(resource, "provider") ?? "").split("::").slice(0, -1).join("::");
  const byProperty = Object.values(recordAt(resource, "propertyDependencies")).flatMap((urns) => urns ?? []);
  const dependencies = Array.isArray(resource.dependencies) ? resource.dependencies : [];
  return {
    urn,
    type: textAt(resource, "type") ?? "",
    name: urn.split("::").slice(3).join("::"),
    parent: textAt(resource, "parent"),
    isComponent: resource.custom !== true,
    // Outputs have what the provider filled in, inputs what the program set.
    props: { id: resource.id, ...recordAt(resource, "outputs"), ...withoutEmpty(recordAt(resource, "inputs")) },
    uses: unique([...dependencies, ...byProperty].filter((each) => typeof each === "string")),
    providerRegion: regions.get(provider),
  };
}

const withoutEmpty = (inputs: Record<string, unknown>) =>
  Object.fromEntries(Object.entries(inputs).filter(([key, value]) => key !== "__defaults" && value !== undefined));
