import type * as pulumi from "@pulumi/pulumi";
import { type ExistingWorkloadModel, hostOfExisting } from "../builder/model";
import { teamDefaults } from "../builder/teams/parties";
import { Bulkhead, Protocol } from "../mesh/bulkheads";
import { noPort } from "../service/ports";
import { type ArgumentProblem, wholeNumberProblems } from "../shared/arguments";
import type { WithLiterals } from "../shared/literals";
import type { Database } from "./database";
import { MeshComponent } from "./member";
import type { MemberArgs } from "./mesh";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { assertPlain } from "./plain";
import { inMesh, relationsOf } from "./relations";
import type { TieredCache } from "./tiered-cache";
import { type AnyUse, type CallSettings, dependencyOn, type Use } from "./uses";
import { assertUsable, declareWorkload, relationProblems, usesOf } from "./workload";

export interface ExistingWorkloadArgs
  extends
    MemberArgs,
    Pick<ExistingWorkloadModel, "namespace" | "matchLabels">,
    Partial<Pick<ExistingWorkloadModel, "port" | "protocol">> {
  /** Name of its logins, and of its Kubernetes Service if it is called. @default the component's name */
  nameOverride?: string;
  /** What it may reach: services of this stack, and at most one database, cache and event stream. @default nothing */
  uses?: (Database | TieredCache | Use | { with(settings: Record<string, never>): Use })[];
  /** Its most replicas, which share the stores' connections. From 1 to 10,000. @default 10 */
  replicas?: number;
}

/**
 * Pods that somebody else runs in the cluster, such as a Deployment of your own. They reach the stores and services in `uses`, and a
 * `Service` that has this object in its `uses` reaches them.
 *
 * Creates a NetworkPolicy beside each of those stores and services. Each store puts the Secret `<name>-<store>` into the workload's
 * namespace, with its address, a login and `ca.crt`. Nothing there is restricted.
 *
 * @example
 * import { EventStream, ExistingWorkload, Mesh } from "omega-platform";
 *
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
 * const events = new EventStream("events", { mesh, topics: [{ name: "invoices", events: ["invoice.*"] }] });
 * new ExistingWorkload("billing", {
 *   mesh,
 *   namespace: "legacy",
 *   matchLabels: { app: "billing" },
 *   uses: [events.with({ publishes: ["invoice.*"] })],
 * });
 */
export class ExistingWorkload extends MeshComponent {
  /** Its name among the mesh's services. */
  readonly serviceName: string;
  /** Fully qualified name of its Kubernetes Service. */
  readonly host: string;
  /** `http://<host>:<port>`, if it has a `port`. The mesh doesn't encrypt it. */
  readonly url: string;

  constructor(name: string, args: WithLiterals<ExistingWorkloadArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(resourceName: string, given: ExistingWorkloadArgs, options?: pulumi.ComponentResourceOptions) {
    const title = `ExistingWorkload "${resourceName}"`;
    assertPlain(title, given, ["nameOverride", "namespace", "matchLabels", "uses", "replicas", "port", "protocol"]);
    assertUsable(title, given);
    super("omega:index:ExistingWorkload", resourceName, {}, inMesh(given.mesh, options));
    const { nameOverride: name = resourceName, ...args } = ownArguments(title, given, argumentNames.ExistingWorkload);
    const { mesh, uses, namespace, matchLabels = {}, port = noPort, protocol = Protocol.Http1 } = args;
    const { replicas = teamDefaults.clientReplicas } = args;
    const relations = relationsOf(mesh);
    relations.join(this, {
      title,
      args,
      problems: () => [
        ...wholeNumberProblems("replicas", replicas, ...teamDefaults.clientReplicaBounds),
        ...usesOf(args).flatMap(settingProblems),
        ...relationProblems(name, args),
      ],
    });

    // Only the stores read this workload.
    const client = declareWorkload(name, { mesh, uses, image: "", port: noPort, replicas: { min: 1, max: replicas } });
    const calls = client.workload.dependencies.map(({ service }) => service);
    const model = { name, namespace, matchLabels, port, protocol, calls };
    relations.existingWorkloads.push({ ...client, resource: this, resourceName, model });

    this.serviceName = name;
    this.host = hostOfExisting(model);
    this.url = port === noPort ? `http://${this.host}` : `http://${this.host}:${port}`;
    this.registerOutputs({ host: this.host, mesh: relations.mesh.resourceName });
  }

  /** The workload with a caller's own settings, for the `uses` of a `Service` or a `Job`. */
  with(settings: WithLiterals<CallSettings>): Use;
  with(settings: CallSettings): Use {
    return { kind: "service", targets: [this], settings: dependencyOn(this.serviceName, settings) };
  }
}

function settingProblems(use: AnyUse, index: number): ArgumentProblem[] {
  const reason = (key: string): string => `has ${key}, which needs pods that this stack runs: leave it out`;
  return ofOwnPods(use).map((key) => ({ path: `uses[${index}]`, reason: reason(key) }));
}

/** The settings that only a sidecar, KEDA or the library could follow. */
function ofOwnPods(use: AnyUse): string[] {
  if (use.kind === "database") return use.settings.entities === undefined ? [] : ["entities"];
  if (use.kind === "events") return use.settings.consumerLag === undefined ? [] : ["consumerLag"];
  if (use.kind !== "service") return [];
  const { service: _service, bulkhead, fallbacks = [], ...call } = use.settings;
  const changed = { ...call, bulkhead: bulkhead === Bulkhead.Standard ? undefined : bulkhead, fallbacks: fallbacks[0] };
  return Object.entries(changed).flatMap(([key, value]) => (value === undefined ? [] : key));
}
