/**
 * A URN has the types of a resource's parents, but not their names. So the children of two meshes would collide if they are named after
 * the same namespace or store. One mesh keeps these URNs. The other gets a parent between its component and the children, whose type
 * has the mesh's name.
 */

import * as pulumi from "@pulumi/pulumi";
import { perRun } from "../shared/run-state";
import type { StoredState } from "../shared/stored-state";
import { typesOf } from "../updates/resource-tree";
import type { Declarations, Declared } from "./declarations";

export const scopePrefix = "omega:mesh:";

/** A component whose children are named after something else than the component itself. */
interface Claimant {
  member: Declared;
  scopeType: string;
  /** Those children, as keys that are equal if their URNs are. */
  claims: string[];
  /** If the state has one of these, it has those children too. */
  evidence: Declared[];
}

const allClaimants = perRun((): Claimant[] => []);

export class Scopes {
  private readonly all = allClaimants();
  private readonly own: Claimant[];
  private readonly parents = new Map<pulumi.Resource, pulumi.Resource>();

  /** All meshes that a program declares together must be known before the first one decides. */
  constructor(declared: Declarations) {
    const { mesh, databases, cache, events, gateway } = declared;
    const scopeType = `${scopePrefix}${mesh.resourceName.replace(/[^\w-]/g, "-")}`;
    const claimant = (member: Declared, names: string[], evidence = [member]): Claimant => {
      const claims = names.map((name) => `${typesOf(member.resource)} ${name}`);
      return { member, scopeType, claims, evidence };
    };
    const stores = [...databases, cache, events].filter((store) => store !== undefined);
    // The gateway's end of the connection to its counters is named after the cache.
    const ofCounters = cache === undefined ? [] : [`counters ${cache.name}`];
    this.own = [
      ...stores.map((store) => claimant(store, [`name ${store.name}`, `namespace ${store.namespace}`])),
      ...(gateway === undefined ? [] : [claimant(gateway, [`namespace ${gateway.namespace}`, ...ofCounters])]),
      ...(stores.length === 0 ? [] : [claimant(mesh, [`authority ${mesh.namespace}`], stores)]),
    ];
    this.all.push(...this.own);
  }

  /** Undefined if the member's children are directly below it. The state decides first, so that no URN ever changes. */
  typeOf({ resource }: Declared, state: StoredState): string | undefined {
    const claimant = this.own.find(({ member }) => member.resource === resource);
    if (claimant === undefined) return undefined;
    if (hasScope(claimant, state)) return claimant.scopeType;
    const rivals = this.all.filter(
      (other) => other.claims.some((claim) => claimant.claims.includes(claim)) && !hasScope(other, state),
    );
    const isStored = ({ resource: each, resourceName }: Declared): boolean =>
      state.get(typesOf(each), resourceName) !== undefined;
    const keeper = rivals.find(({ evidence }) => evidence.some(isStored)) ?? rivals[0];
    return keeper === claimant ? undefined : claimant.scopeType;
  }

  /** The parent of a member's children. Creates it at the first call. */
  parentOf(member: Declared, state: StoredState): pulumi.Resource {
    const { resource, resourceName } = member;
    const type = this.typeOf(member, state);
    if (type === undefined) return resource;
    const parent =
      this.parents.get(resource) ?? new pulumi.ComponentResource(type, resourceName, {}, { parent: resource });
    this.parents.set(resource, parent);
    return parent;
  }
}

const hasScope = ({ member: { resource, resourceName }, scopeType }: Claimant, state: StoredState): boolean =>
  state.get(`${typesOf(resource)}$${scopeType}`, resourceName) !== undefined;
