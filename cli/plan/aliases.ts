import { typeOf } from "../shared/urn";

/** A former identity in the SDK's format: a whole URN, or only the parts that differ. */
export interface AliasRequest {
  hasUrn(): boolean;
  getUrn(): string;
  getSpec(): AliasSpec | undefined;
}

interface AliasSpec {
  /** Empty if it is the resource's own. The same is true for all parts. */
  getName(): string;
  getType(): string;
  getStack(): string;
  getProject(): string;
  getParenturn(): string;
  getNoparent(): boolean;
}

interface Identity {
  urn: string;
  type: string;
  name: string;
  /** URN; empty for the stack itself. */
  parent: string;
}

export const stackType = "pulumi:pulumi:Stack";

const partsOf = (urn: string) => {
  const [head = "", project = "", qualified = "", ...name] = urn.split("::");
  return { stack: head.slice("urn:pulumi:".length), project, qualified, name: name.join("::") };
};

/** URN as the engine makes it, with the types of all components above the resource. */
export function urnOf(stack: string, project: string, parent: string, type: string, name: string): string {
  const qualified = parent === "" ? stackType : partsOf(parent).qualified;
  const prefix = qualified === stackType ? "" : `${qualified}$`;
  return `urn:pulumi:${stack}::${project}::${prefix}${type}::${name}`;
}

function ownAlias({ urn, type, name, parent }: Identity, alias: AliasRequest): string {
  const spec = alias.getSpec();
  if (alias.hasUrn() || spec === undefined) return alias.getUrn();
  const own = partsOf(urn);
  const formerParent = spec.getNoparent() ? "" : spec.getParenturn() || parent;
  return urnOf(
    spec.getStack() || own.stack,
    spec.getProject() || own.project,
    formerParent,
    spec.getType() || type,
    spec.getName() || name,
  );
}

/** If a child's name begins with its parent's, its former name began with the parent's former name. */
function inherited(child: { stack: string; project: string; type: string; name: string }, parent: string, was: string) {
  const parentName = partsOf(parent).name;
  const name = child.name.startsWith(parentName) ? partsOf(was).name + child.name.slice(parentName.length) : child.name;
  return urnOf(child.stack, child.project, was, child.type, name);
}

/**
 * URNs under which the engine finds a resource in an older state: by its own aliases and by its parent's, as the engine combines
 * them (pulumi, pkg/resource/deploy/step_generator.go, generateAliases).
 *
 * @param parentAliases former URNs of the parent
 */
export function formerUrns(
  resource: Identity,
  aliases: readonly AliasRequest[],
  parentAliases: readonly string[],
): string[] {
  const { stack, project } = partsOf(resource.urn);
  const own = aliases.map((alias) => ownAlias(resource, alias));
  const identities = [resource.urn, ...own].map((urn) => {
    const { name } = partsOf(urn);
    return { stack, project, type: typeOf(urn), name };
  });
  const fromParent = parentAliases.flatMap((was) => identities.map((each) => inherited(each, resource.parent, was)));
  return [...new Set([...own, ...fromParent])].filter((urn) => urn !== resource.urn).sort();
}
