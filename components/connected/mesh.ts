import * as pulumi from "@pulumi/pulumi";
import { InternalAuthority } from "../data/internal-authority";
import { Operators } from "../foundation/operators";
import { byOperator, type Operator } from "../foundation/operators/charts";
import { Bulkhead, priorityClassName } from "../mesh/bulkheads";
import { MeshNamespace, type MeshNamespaceArgs } from "../mesh/mesh-namespace";
import { PriorityClasses } from "../mesh/priority-classes";
import { ServiceMesh } from "../mesh/service-mesh";
import { calledServices, contractGraphProblems } from "../service/contract-graph";
import { ContractRegistry } from "../service/contract-registry";
import { type ArgumentProblem, listPlaces, placed } from "../shared/arguments";
import { wireExternalHosts } from "../wiring/external-hosts";
import { type Foundation, nameProblems, once, Relations } from "./relations";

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
}

/** Arguments of a component that belongs to a mesh. */
export interface MemberArgs {
  /** The mesh whose services it connects to. */
  mesh: Mesh;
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
export class Mesh extends pulumi.ComponentResource {
  /** Name of the services' namespace, for resources of your own. */
  readonly namespaceName: pulumi.Output<string>;
  /** The namespace, with the policies that deny everything else. */
  readonly namespace: pulumi.Output<MeshNamespace>;
  /** The Helm releases. */
  readonly operators: pulumi.Output<Operators>;

  constructor(name: string, args: MeshArgs = {}, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:Mesh", name, {}, options);
    const { namespace = name, protectData = true } = args;
    const relations: Relations = new Relations(namespace, protectData, () =>
      createFoundation(name, args, relations, this),
    );
    const { output } = relations.join(this, {
      title: `Mesh "${name}"`,
      // The namespace has policies of these names.
      claims: [`the namespace ${namespace}`, "the name default", "the name default-deny"],
      problems: () => [...nameProblems({ namespace }), ...callProblems(relations)],
      create: (foundation) => {
        publishContracts(name, relations, foundation.namespace, this);
        return foundation;
      },
    });
    this.namespaceName = output((parts) => parts.namespace).namespaceName;
    this.namespace = output((parts) => parts.namespace);
    this.operators = output((parts) => parts.operators);
    this.registerOutputs({ namespaceName: this.namespaceName });
  }
}

function callProblems({ services }: Relations): ArgumentProblem[] {
  const names = services.map(({ name }) => name);
  // A service reports a callee of another mesh itself.
  if (services.flatMap(calledServices).some((called) => !names.includes(called))) return [];
  return placed(listPlaces("", names), contractGraphProblems(services));
}

function createFoundation(name: string, args: MeshArgs, relations: Relations, parent: Mesh): Foundation {
  const { highlyAvailable, labels, imageRegistry, operators: choices = {} } = args;
  const installs = (key: keyof typeof choices): boolean => choices[key] ?? choices.install ?? true;
  if (args.isMonitored === true) relations.operators.add("prometheus");
  const isMonitored = relations.operators.has("prometheus");
  const priorities = installs("priorityClasses") ? [new PriorityClasses(name, {}, { parent })] : [];
  const afterPriorities = { parent, dependsOn: priorities };
  const controllers = { highlyAvailable, priorityClassName: priorityClassName(Bulkhead.Critical) };
  const wanted = byOperator((operator) => relations.operators.has(operator) && installs(operator));
  const operators = new Operators(name, { ...wanted, ...controllers, isMonitored }, afterPriorities);
  // Other applications may use this Istio too, so each namespace closes only itself.
  const istio = installs("istio") ? [new ServiceMesh(name, { ...controllers, closed: false }, afterPriorities)] : [];
  const beforePods = [...priorities, ...istio];
  const retainOnDelete = relations.services.some(({ keepsVolumes }) => keepsVolumes);
  const namespaceArgs = { name: relations.namespace, labels, imageRegistry, retainOnDelete };
  const namespace = new MeshNamespace(name, namespaceArgs, { parent, dependsOn: beforePods });
  const authority = once(() => {
    // Issuers belong to the cluster, so two meshes in it need different names.
    const created = new InternalAuthority(
      `${relations.namespace}-stores`,
      {},
      { parent, dependsOn: operators.certManager },
    );
    created.trustIn(relations.namespace, namespace.namespaceName);
    return created;
  });
  return { namespace, operators, beforePods, isMonitored, authority };
}

/** The contracts, and the external hosts that they name. */
function publishContracts(name: string, { services }: Relations, home: MeshNamespace, parent: Mesh): void {
  const options = { parent, dependsOn: [home] };
  const contracts = services.map(({ contract }) => contract);
  wireExternalHosts(`${name}-`, home.namespaceName, contracts, options);
  new ContractRegistry(`${name}-registry`, { namespace: home.namespaceName, services }, options);
}
