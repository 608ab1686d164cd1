import * as pulumi from "@pulumi/pulumi";
import type { Operators, OperatorsArgs } from "../foundation/operators";
import type { Operator } from "../foundation/operators/charts";
import type { MeshNamespace, MeshNamespaceArgs } from "../mesh/mesh-namespace";
import { type ArgumentProblem, placed } from "../shared/arguments";
import { isDefaultsVersion, unknownVersionReason } from "../shared/dated-defaults";
import { picked, withEntries } from "../shared/inputs";
import { refuseReading, runError } from "../shared/run-error";
import { perRun } from "../shared/run-state";
import type { Declared, DeclaredMesh } from "./declarations";
import { MeshComponent } from "./member";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { present } from "./present";
import { nameProblems, Relations, relationsOf } from "./relations";
import type { AwsArgs } from "../builder/aws/settings";
import type { ChartChange } from "../builder/charts";
import { regionLabels } from "../builder/namespaces";
import { assertPlain } from "./plain";
import type { WithLiterals } from "../shared/literals";
import { platformOutput } from "../builder/platform-output";
import { outputsVersion } from "../builder/teams/outputs";
import type { FoundRegion } from "../builder/teams/related-stacks";
import { monitoringNamespace } from "../foundation/operators/monitoring";
import { defaultSamplingPercent } from "../mesh/telemetry";
import type { ObservabilityArgs } from "../observability/observability";
import { type JoinedPlatform, regionOf } from "./platform";
import { ResourcesPreset } from "../builder/presets";
import { meshFootprint } from "./mesh-defaults";

/** What a `Mesh` takes. */
export interface MeshArgs
  extends
    Pick<MeshNamespaceArgs, "labels" | "imageRegistry" | "createNamespace" | "networkPolicy">,
    Pick<OperatorsArgs, "metrics" | "vitessSource"> {
  /** The release whose defaults its components get, e.g. "0.6.0". An argument that is set wins. See docs/reference/defaults.md. @default "0.5.0" */
  defaultsVersion?: string;
  /** The version that decides the defaults for new stacks. See docs/reference/defaults.md#new-stacks. @default `defaultsVersion` of the first update */
  initialDefaultsVersion?: string;
  /**
   * Default sizes of the gateway, the cache, Istio and their operators. Changing it restarts them.
   * @default small, unless the stack's name or its `aws` says production. Before `defaultsVersion` 0.7.0: production
   */
  resourcesPreset?: ResourcesPreset;
  /** Namespace that is created for the services. Changing it replaces the stores, and with them their data. @default the component's name */
  namespace?: string;
  /**
   * What the cluster has already, and the mesh must not install, e.g. `{ certManager: false }`. `{ install: false }` installs nothing, for a second
   * mesh in a cluster.
   * @default it installs what its components need, and Vitess' operator only from `defaultsVersion` 0.6.0
   */
  operators?: Partial<Record<Operator | "istio" | "priorityClasses" | "install", boolean>>;
  /** Versions and values of the Helm charts that it installs, by name, e.g. `istio-cni` or `cert-manager`. @default none */
  charts?: Record<string, ChartChange>;
  /**
   * false: no Istio. Services may then call everybody, and a gateway, teams and external hosts are refused.
   * @default true. From `defaultsVersion` 0.7.0 false for a mesh with only stores, unless it is deployed with Istio
   */
  sidecars?: boolean;
  /**
   * true: its pods outrank all ordinary pods, evict them from full nodes, and need nodes with zones. false: others use the cluster too.
   * @default only with `aws`. Before `defaultsVersion` 0.7.0: true
   */
  ownsCluster?: boolean;
  /** With `ownsCluster: false`: true spreads the pods over zones all the same. @default the cluster may have no zones */
  hasZones?: boolean;
  /** Creates a VPC and an EKS cluster with their providers. A stack can have one such mesh. @default the cluster exists */
  aws?: AwsArgs;
  /** Its name among the platform's regions. @default that of the only one in `aws.regions`, otherwise the namespace */
  region?: string;
  /**
   * Joins the mesh of another stack, as `await readPlatform(…)` returns it. Then the services run in the namespace that the platform has made for
   * this stack, and nothing is installed.
   * @default the mesh is this stack's own
   */
  platform?: JoinedPlatform;
  /**
   * Prometheus with alerts. With sidecars also SLOs and dashboards, and with a `backend` a collector for traces and logs. Without `ownsCluster` it
   * watches only the mesh's own namespaces.
   * @default none
   */
  observability?: MeshObservability;
  /** manual: the program may await between components, and must call `connect()` after the last one. @default automatic */
  connect?: "automatic" | "manual";
  /** true: the program takes over what a stack file has deployed in this stack. Leave it set afterwards. @default false */
  fromStackFile?: boolean;
  /** Whether each operator has two replicas or more. @default true */
  highlyAvailable?: pulumi.Input<boolean>;
  /** Whether Prometheus watches the stores, with alerts. @default only with Vitess outside AWS, which needs it anyway */
  isMonitored?: boolean;
  /** Whether an update that would delete a database, a topic, a volume or a store of the edge is refused. @default true */
  protectData?: boolean;
  /**
   * false: refuses an update that changes a name by which data is found, such as that of a keyspace, a namespace, a topic or a consumer. true: allows
   * it.
   * @default false from `defaultsVersion` 0.6.0. Before, it gets a warning, and is refused only if it would delete dead letters while data is protected
   */
  allowDataRenames?: boolean;
  /**
   * Whether rights and network paths are revoked only when the old pods are gone. The update waits for that. false: they are revoked at once, e.g.
   * from a compromised service.
   * @default true
   */
  revokeAfterRollout?: boolean;
}

/** A mesh's monitoring. The SLOs are its services' `objective`. */
export interface MeshObservability extends Omit<
  ObservabilityArgs,
  "namespace" | "objectives" | "stack" | "inMesh" | "hasPlainCallers" | "traceSamplingPercent" | "runbooksUrl"
> {
  /** Percentage of requests that are traced. @default 1 */
  traceSamplingPercent?: number;
  /** URL at which you serve the runbooks. Alerts link to it. @default alerts name only the page's path */
  runbooksUrl?: string;
}

/** Stack outputs by which a platform's stack and its teams' stacks know each other. They must keep these names. */
export interface MeshOutputs {
  /** Version of their format. */
  outputsVersion: number;
  /** Name of the services' namespace. */
  namespace: string;
  /** What a platform gives its teams. In a team's stack, the name of the platform's stack. */
  platform: pulumi.Input<object | string>;
  /** The services with their calls to and from other stacks, and the routes. */
  contracts: pulumi.Output<object>;
  /** With `aws`: the cluster's kubeconfig, without credentials. */
  kubeconfig?: pulumi.Output<string | undefined>;
}

/** Arguments of a component that belongs to a mesh. */
export interface MemberArgs {
  /** The mesh whose services it connects to. */
  mesh: Mesh;
}

/** Arguments of a store in a mesh. */
export interface StoreArgs extends MemberArgs {
  /** Start of its objects' names in Kubernetes, e.g. for the same name in two meshes. Changing it replaces the data. @default the component's name */
  nameOverride?: string;
  /** Namespace that is created for it. Changing it replaces the data. @default `<the mesh's namespace>-<name>` */
  namespace?: string;
}

/**
 * The service mesh, which all other connected components belong to. Its services talk by mutual TLS, and only where the program states
 * a relation.
 *
 * Creates the services' namespace, Istio unless it has only stores, the operators that its components need, and the stores' certificate
 * authority. In a cluster that it owns, it also creates priority classes.
 *
 * @example
 * import { Mesh, Service } from "omega-platform";
 *
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
 * const stock = new Service("stock", { mesh, image: "registry.example.com/stock:1.0.0" });
 * new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [stock] });
 */
export class Mesh extends MeshComponent {
  /** Name of the services' namespace, for resources of your own. */
  readonly namespaceName: pulumi.Output<string>;
  /** The namespace, with the policies that deny everything else. Not with `platform`. */
  readonly namespace!: pulumi.Output<MeshNamespace>;
  /** The Helm releases. Not with `platform`. */
  readonly operators!: pulumi.Output<Operators>;
  /** With `aws`: the cluster's kubeconfig, without credentials, for a provider of your own. */
  readonly kubeconfig: pulumi.Output<string | undefined>;

  constructor(name: string, args?: WithLiterals<MeshArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: MeshArgs = {}, options?: pulumi.ComponentResourceOptions) {
    const title = `Mesh "${name}"`;
    const region = args.platform === undefined ? undefined : regionOf(title, args.platform);
    assertPlain(title, args, plainKeys);
    if (args.aws !== undefined && region === undefined) {
      assertAwsShape(title, args.aws);
      refuseSecondAws(title);
    }
    const { defaultsVersion } = args;
    // A plan reads the version from the inputs.
    super("omega:index:Mesh", name, { defaultsVersion }, options);
    const own =
      region === undefined
        ? meshModel(name, ownArguments(title, args, argumentNames.Mesh))
        : joinedModel(name, args, region);
    const { namespace } = own;
    const relations = new Relations({ ...own, resource: this, resourceName: name }, args.connect === "manual");
    const output = relations.join(this, {
      title,
      args,
      problems: () => [
        ...nameProblems({ namespace }),
        ...footprintProblems(own),
        ...awsProblems(own),
        ...(region === undefined ? [] : joiningProblems(args)),
      ],
    });
    this.namespaceName = output(({ namespaces }) => namespaces.shared.namespaceName).apply((known) =>
      pulumi.output(known),
    );
    if (region === undefined) {
      this.namespace = output(({ namespaces }) => present(namespaces.created));
      this.operators = output(({ operators }) => present(operators.component));
    } else {
      for (const key of ["namespace", "operators"])
        refuseReading(this, key, `${title}: ${key} belongs to "${region.joined.stack}"`);
      relations.expectOutputs();
    }
    this.kubeconfig = output(
      ({ placement }) =>
        () =>
          placement.cluster.kubeconfig,
    ).apply((get) => pulumi.output(get()));
    this.registerOutputs({ namespaceName: this.namespaceName });
  }

  /** With a `Team` or with `platform`: what the stack must export, e.g. by `export = mesh.outputs`. */
  get outputs(): MeshOutputs {
    const relations = relationsOf(this);
    const { namespace, region, platform: joining, aws } = relations.mesh;
    const output = relations.partOutput();
    const facts = {
      environment: aws?.environment ?? pulumi.getStack(),
      region,
      needsDigests: false,
      clusterCidrs: aws?.regions.map(({ cidrBlock }) => cidrBlock) ?? [],
      isProgram: true,
    };
    return {
      outputsVersion,
      namespace,
      platform: joining?.joined.stack ?? output(({ model, stores }) => platformOutput(model, stores, facts)),
      contracts: output(({ others }) => others.contracts()),
      ...(aws === undefined ? {} : { kubeconfig: this.kubeconfig }),
    };
  }

  // A subclass may have a field of this name.
  set outputs(value: MeshOutputs) {
    Object.defineProperty(this, "outputs", { value, writable: true, enumerable: true, configurable: true });
  }

  /** With `connect: "manual"`: connects the components, after the last one. A program that ends without this call fails. */
  connect(): void {
    relationsOf(this).connect();
  }
}

/** A spread object may have a key `aws` of its own. Ignoring it could delete the cluster of a program that has only misspelt a key. */
function assertAwsShape(title: string, aws: MeshArgs["aws"]): void {
  if (Array.isArray(aws?.regions)) return;
  const fix = "If the mesh should create no cluster on AWS, leave aws out of its arguments";
  throw runError(`${title}: aws.regions: must be a list of regions. ${fix}.`);
}

/** The title of the first mesh with `aws` in each run of a program. */
const meshWithAws = perRun((): { title?: string } => ({}));

/** The VPC, the cluster and their providers have one name each in a stack. Unit tests may create the same mesh again in one run. */
function refuseSecondAws(title: string): void {
  const first = meshWithAws();
  first.title ??= title;
  if (first.title === title) return;
  const fix =
    "give each region a stack of its own, or let this mesh use that cluster by a provider with its kubeconfig";
  throw runError(`${title}: aws: ${first.title} has it already, and a stack can have one such mesh: ${fix}.`);
}

const plainKeys = [
  "defaultsVersion",
  "initialDefaultsVersion",
  "resourcesPreset",
  "observability.traceSamplingPercent",
  "observability.runbooksUrl",
  "observability.receivers.name",
  "namespace",
  "createNamespace",
  "operators",
  "isMonitored",
  "protectData",
  "sidecars",
  "region",
  "aws.environment",
  "aws.regions.name",
  "aws.regions.aws",
  "aws.regions.cidrBlock",
  "aws.regions.location",
  "aws.foundation.dataKeys",
  "aws.foundation.backups",
  "aws.foundation.trail",
];

type MeshSettings = Omit<DeclaredMesh, keyof Declared>;

function meshModel(name: string, args: MeshArgs): MeshSettings {
  const { namespace = name, protectData = true, highlyAvailable, metrics, aws } = args;
  const { operators: choices = {}, charts = {}, fromStackFile = false, labels: further } = args;
  const { region = (aws?.regions.length === 1 ? aws.regions[0]?.name : undefined) ?? namespace } = args;
  const labels = aws && regionLabels(aws.environment, region);
  const observability = args.observability && { traceSamplingPercent: defaultSamplingPercent, ...args.observability };
  const isMonitored = args.isMonitored === true || observability !== undefined;
  const { defaults, ownsCluster } = meshFootprint(args);
  const isInstalledByDefault = (key: string): boolean =>
    choices.install !== false && (key !== "vitess" || defaults.vitessOperator);
  return {
    given: picked(args, "defaultsVersion", "initialDefaultsVersion", "ownsCluster", "resourcesPreset", "sidecars"),
    defaults,
    namespace,
    labels,
    namespaceSettings: {
      ...picked(args, "imageRegistry", "createNamespace", "networkPolicy"),
      labels: labels === undefined ? further : withEntries(further, labels),
    },
    inMesh: args.sidecars ?? true,
    isMonitored: aws === undefined ? undefined : isMonitored,
    observability,
    runbooksUrl: observability?.runbooksUrl,
    region,
    aws,
    ownsCluster,
    hasZones: args.hasZones,
    charts,
    fromStackFile,
    protectData,
    allowDataRenames: args.allowDataRenames,
    revokeAfterRollout: args.revokeAfterRollout,
    operators: {
      highlyAvailable,
      metrics,
      vitessSource: args.vitessSource,
      insistsOnVitess: choices.vitess ?? (choices.install === false ? false : undefined),
      mayInstall: (key) => choices[key] ?? isInstalledByDefault(key),
      // Aurora's and MSK's alerts are Prometheus' rules.
      further: isMonitored || aws !== undefined ? ["prometheus"] : [],
      existsEmpty: true,
      hasPriorities: ownsCluster,
      // Other applications may use the Istio of a cluster that exists, so there each namespace closes only itself.
      closesCluster: aws !== undefined,
      observabilityNamespace: observability && monitoringNamespace,
    },
  };
}

/** What a mesh that joins a platform says itself. */
const ownKeys = [
  "defaultsVersion",
  "initialDefaultsVersion",
  "platform",
  "connect",
  "fromStackFile",
  "hasZones",
  "protectData",
  "allowDataRenames",
  "revokeAfterRollout",
] as const;

function joinedModel(name: string, args: MeshArgs, region: FoundRegion): MeshSettings {
  const { platform, team } = region.joined;
  const own = meshModel(name, {
    ...picked(args, ...ownKeys),
    namespace: platform.teams[team]?.namespace,
    region: platform.region,
    ownsCluster: platform.sharesCluster !== true,
    operators: { install: false },
  });
  const operators = { ...own.operators, isGuest: true, existsEmpty: false, hasPriorities: false };
  return { ...own, platform: region, operators };
}

function footprintProblems({ given, defaults }: MeshSettings): ArgumentProblem[] {
  const versions = (["defaultsVersion", "initialDefaultsVersion"] as const)
    .filter((key) => given[key] !== undefined && !isDefaultsVersion(given[key]))
    .map((path) => ({ path, reason: unknownVersionReason }));
  const presets = Object.values(ResourcesPreset);
  const isPreset = given.resourcesPreset === undefined || presets.includes(given.resourcesPreset);
  // The text "false" from a stack's configuration would count as true.
  const isFlag = typeof (given.ownsCluster ?? false) === "boolean" || !defaults.strictPrograms;
  return [
    ...versions,
    ...(isPreset ? [] : [{ path: "resourcesPreset", reason: `must be one of ${presets.join(", ")}` }]),
    ...(isFlag ? [] : [{ path: "ownsCluster", reason: "must be true or false, without quotes" }]),
  ];
}

function joiningProblems(args: MeshArgs): ArgumentProblem[] {
  const foreign = Object.entries(args).filter(
    ([key, value]) => value !== undefined && !ownKeys.some((own) => own === key),
  );
  return foreign.map(([path]) => ({ path, reason: "comes from the platform's stack: leave it out" }));
}

function awsProblems({ aws }: MeshSettings): ArgumentProblem[] {
  if (aws === undefined) return [];
  const ofRegions = Object.fromEntries(aws.regions.map(({ name }, index) => [`regions[${index}].name`, name]));
  return placed("aws", nameProblems({ environment: aws.environment, ...ofRegions }));
}
