import * as pulumi from "@pulumi/pulumi";
import { Calls } from "../builder/calls";
import { lastState } from "../builder/history/history";
import type { RegionModel } from "../builder/model";
import { buildRegion, type Region } from "../builder/region";
import { IssuerKind, type IssuerReference } from "../certificates/certificates";
import { dnsLabel } from "../kubernetes/names";
import type { ArgumentProblem } from "../shared/arguments";
import { Declarations } from "./declarations";
import { programHistory } from "./history";
import { connections } from "./member";
import { programPlacement } from "./placement";
import { programReporter, titleOf, unprefixedError } from "./reporter";
import { Scopes } from "./scopes";

export interface Member {
  /** E.g. `Service "web"`. */
  title: string;
  /** What no other member may have, e.g. `the namespace shop`. */
  claims?: string[];
  problems: (model: RegionModel, calls: Calls) => ArgumentProblem[];
}

/** A part of the built region, for the program. */
export type PartOutput = <Part>(pick: (region: Region) => Part) => pulumi.Output<Part>;

/**
 * The members of one mesh. A store's accounts and pools, and a callee's routes, depend on services that are declared after it. So the
 * builder creates the members' children only when the program's present statements have run.
 */
export class Relations extends Declarations {
  private readonly members = new Map<pulumi.Resource, Member>();
  private readonly built: Promise<Region> = Promise.resolve().then(() => this.connect());
  private isClosed = false;

  /** @throws pulumi.RunError if the others are connected already */
  join(resource: pulumi.Resource, member: Member): PartOutput {
    if (this.isClosed) {
      throw new pulumi.RunError(
        `${member.title} comes too late: its mesh connected its components at the program's next await. ` +
          "Await values before new Mesh(…), and create no component inside apply.",
      );
    }
    this.members.set(resource, member);
    memberships.set(resource, this);
    connections.set(
      resource,
      this.built.catch(() => undefined),
    );
    // An Output would look into the region's objects for further Outputs, but not into a function.
    const region = pulumi.output(this.built.then((built) => () => built));
    return (pick) => region.apply((get) => pick(get()));
  }

  /** Relations end at the mesh's border. */
  otherMeshProblems(path: string, resources: readonly pulumi.Resource[]): ArgumentProblem[] {
    const isOwn = resources.every((resource) => this.members.has(resource));
    return isOwn ? [] : [{ path, reason: "belongs to another Mesh: give both the same one" }];
  }

  private async connect(): Promise<Region> {
    this.isClosed = true;
    const model = this.model();
    const calls = new Calls(model);
    const members = [...this.members.values()];
    const problems = members.flatMap(({ title, problems: problemsOf }) =>
      problemsOf(model, calls).map(({ path, reason }) => `${title}: ${path}: ${reason}`),
    );
    const errors = [...conflictsOf(members), ...problems];
    if (errors.length > 0) throw unprefixedError("The components can't be connected:", errors);
    this.warnOfOtherProviders();
    const scopes = new Scopes(this);
    const state = await lastState();
    return buildRegion(model, {
      history: programHistory(this, scopes, state),
      reporter: programReporter(this),
      place: () => programPlacement(this, (member) => scopes.parentOf(member, state)),
    });
  }

  /** It is no error, because two providers may lead to one cluster. */
  private warnOfOtherProviders(): void {
    const own = clusterProviderOf(this.mesh.resource);
    const others = [...this.members].filter(
      ([resource]) => resource !== this.edge?.resource && clusterProviderOf(resource) !== own,
    );
    if (others.length === 0) return;
    const titles = others.map(([, { title }]) => title).join(", ");
    void pulumi.log.warn(
      `${titles}: the Kubernetes provider isn't that of ${titleOf(this.mesh)}, which creates the namespace and Istio. ` +
        "In another cluster these are missing: give the provider to the mesh, and its components get it too.",
    );
  }
}

/** Stands for a certificate's issuer in checks, which run before anything is created. */
export const futureIssuer: IssuerReference = { kind: IssuerKind.ClusterIssuer, name: "future" };

const memberships = new WeakMap<pulumi.Resource, Relations>();

/** @param member a mesh, or one of its components */
export function relationsOf(member: pulumi.Resource): Relations {
  const relations = memberships.get(member);
  if (relations === undefined)
    throw new pulumi.RunError("A component lacks its mesh, or an Edge its gateway: pass that object.");
  return relations;
}

/** Undefined for the default provider. */
const clusterProviderOf = (resource: pulumi.Resource): pulumi.ProviderResource | undefined =>
  resource.getProvider("kubernetes:core/v1:Namespace");

/** A member's options, with the Kubernetes provider of its mesh. */
export function inMesh(
  mesh: pulumi.Resource,
  options: pulumi.ComponentResourceOptions = {},
): pulumi.ComponentResourceOptions {
  relationsOf(mesh);
  const provider = clusterProviderOf(mesh);
  return provider === undefined ? options : pulumi.mergeOptions({ providers: [provider] }, options);
}

/** A member's name and its namespace become names of Kubernetes objects. */
export function nameProblems(names: Record<string, string>): ArgumentProblem[] {
  return Object.entries(names)
    .filter(([, name]) => !dnsLabel.test(name))
    .map(([path, name]) => ({ path, reason: `"${name}" must be up to 63 lower-case letters, digits and dashes` }));
}

function conflictsOf(members: readonly Member[]): string[] {
  const owners = new Map<string, string>();
  const conflicts: string[] = [];
  for (const { title, claims = [] } of members) {
    for (const claim of claims) {
      const owner = owners.get(claim);
      if (owner === undefined) owners.set(claim, title);
      else conflicts.push(`${title}: ${owner} already has ${claim}: change or remove one of them`);
    }
  }
  return conflicts;
}
