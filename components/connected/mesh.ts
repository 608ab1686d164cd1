import * as pulumi from "@pulumi/pulumi";
import type { RegionModel } from "../builder/model";
import type { Operators } from "../foundation/operators";
import type { Operator } from "../foundation/operators/charts";
import type { MeshNamespace, MeshNamespaceArgs } from "../mesh/mesh-namespace";
import { calledServices, contractGraphProblems } from "../service/contract-graph";
import { type ArgumentProblem, listPlaces, placed } from "../shared/arguments";
import { copied } from "../shared/inputs";
import type { MeshModel } from "./declarations";
import { MeshComponent } from "./member";
import { present } from "./present";
import { nameProblems, Relations } from "./relations";

/** What a `Mesh` takes. */
export interface MeshArgs extends Pick<MeshNamespaceArgs, "labels" | "imageRegistry"> {
  /** Namespace that is created for the services. Changing it replaces the stores, and with them their data. Default: the component's name. */
  namespace?: string;
  /**
   * What the cluster has already, and the mesh must not install, e.g. `{ certManager: false }`. `{ install: false }` installs nothing,
   * for a second mesh in a cluster. Default: it installs what its components need.
   */
  operators?: Partial<Record<Operator | "istio" | "priorityClasses" | "install", boolean>>;
  /** Whether each operator has two replicas or more. Default true. */
  highlyAvailable?: pulumi.Input<boolean>;
  /** Whether Prometheus watches the stores, with alerts. Default: only with Vitess, which needs it anyway. */
  isMonitored?: boolean;
  /** Whether an update that would delete a database, a topic, a volume or a store of the edge is refused. Default true. */
  protectData?: boolean;
  /**
   * false: refuses an update that changes a name by which data is found, such as that of a keyspace, a namespace, a topic or a
   * consumer. true: allows it. Default: it gets a warning, and is refused only if it would delete dead letters while data is protected.
   */
  allowDataRenames?: boolean;
  /**
   * Whether rights and network paths are revoked only when the old pods are gone. The update waits for that. false: they are revoked at
   * once, e.g. from a compromised service. Default true.
   */
  revokeAfterRollout?: boolean;
}

/** Arguments of a component that belongs to a mesh. */
export interface MemberArgs {
  /** The mesh whose services it connects to. */
  mesh: Mesh;
}

/** Arguments of a store in a mesh. */
export interface StoreArgs extends MemberArgs {
  /** Start of its objects' names in Kubernetes, e.g. for the same name in two meshes. Changing it replaces the data. Default: the component's name. */
  name?: string;
  /** Namespace that is created for it. Changing it replaces the data. Default: `<the mesh's namespace>-<name>`. */
  namespace?: string;
}

/**
 * The service mesh, which all other connected components belong to. Its services talk by mutual TLS, and only where the program states
 * a relation.
 *
 * Creates the services' namespace, Istio, priority classes, the operators that its components need, and the stores' certificate
 * authority. The cluster's nodes need the label `topology.kubernetes.io/zone`.
 *
 * @example
 * import { Mesh, Service } from "omega-platform";
 *
 * const mesh = new Mesh("books");
 * const stock = new Service("stock", { mesh, image: "registry.example.com/stock:1.0.0" });
 * new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [stock] });
 */
export class Mesh extends MeshComponent {
  /** Name of the services' namespace, for resources of your own. */
  readonly namespaceName: pulumi.Output<string>;
  /** The namespace, with the policies that deny everything else. */
  readonly namespace: pulumi.Output<MeshNamespace>;
  /** The Helm releases. */
  readonly operators: pulumi.Output<Operators>;

  constructor(name: string, args: MeshArgs = {}, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:Mesh", name, {}, options);
    const own = meshModel(name, copied(args));
    const { namespace } = own;
    const relations = new Relations({ ...own, resource: this, resourceName: name });
    const output = relations.join(this, {
      title: `Mesh "${name}"`,
      // The namespace has policies of these names.
      claims: [`the namespace ${namespace}`, "the name default", "the name default-deny"],
      problems: (model) => [...nameProblems({ namespace }), ...callProblems(model)],
    });
    this.namespace = output(({ namespaces }) => present(namespaces.created));
    this.namespaceName = this.namespace.namespaceName;
    this.operators = output(({ operators }) => present(operators.component));
    this.registerOutputs({ namespaceName: this.namespaceName });
  }
}

function meshModel(name: string, args: MeshArgs): MeshModel {
  const { namespace = name, protectData = true, highlyAvailable, labels, imageRegistry } = args;
  const { operators: choices = {} } = args;
  return {
    namespace,
    namespaceSettings: { labels, imageRegistry },
    inMesh: true,
    protectData,
    allowDataRenames: args.allowDataRenames,
    revokeAfterRollout: args.revokeAfterRollout,
    operators: {
      highlyAvailable,
      mayInstall: (key) => choices[key] ?? choices.install ?? true,
      further: args.isMonitored === true ? ["prometheus"] : [],
      existsEmpty: true,
      hasPriorities: true,
      // Other applications may use this Istio too, so each namespace closes only itself.
      closesCluster: false,
    },
  };
}

function callProblems({ workloads }: RegionModel): ArgumentProblem[] {
  const names = workloads.map(({ name }) => name);
  // A service reports a callee of another mesh itself.
  if (workloads.flatMap(calledServices).some((called) => !names.includes(called))) return [];
  return placed(listPlaces("", names), contractGraphProblems(workloads));
}
