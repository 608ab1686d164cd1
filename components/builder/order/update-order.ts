/** An update never takes away what the running release needs. docs/operations/updates.md has the order as users see it. */

import * as pulumi from "@pulumi/pulumi";
import type { Gateway } from "../../gateway/gateway";
import { defaultGatewayName } from "../../gateway/proxy";
import { calledServices } from "../../service/contract-graph";
import { textAt } from "../../shared/stored-state";
import { hideFromParent, typesBelow } from "../../updates/resource-tree";
import { waitingFor, withOutcome } from "../../updates/waits";
import { type Reporter, riskyChange } from "../reporter";
import { VersionChange } from "../defaults/version-change";
import type { History } from "../history/history";
import { joiningWorkloads, wasJoining } from "../history/sidecars";
import { namespacesOf, type RegionModel, type Workload } from "../model";
import { inCluster, type Placement } from "../placement";
import { createEarlyAccess } from "./early-access";
import { movedAccounts, withFormerClients } from "./former-clients";
import { MeshTransition, withPlaintextFrom } from "./mesh-transition";
import { RenamedObjects } from "./renamed-objects";
import { Revocations } from "./revocations";
import { afterBackends, detachFormerRoutes } from "./routes";

const serviceType = "omega:index:AgenticService";
const namespaceType = "omega:index:MeshNamespace";

export class UpdateOrder {
  /** The wanted model, with the clients that leave its stores. */
  readonly model: RegionModel;
  /** What stays until the next update. */
  private readonly kept: string[] = [];
  private readonly revocations: Revocations;
  private readonly versionChange: VersionChange;
  private readonly renamed: RenamedObjects;
  /** Whether anything is revoked only after the pods. */
  private readonly revokesLate: boolean;
  /** The resources that each service waits for, only in this update. The key is the name of its component. */
  private readonly starts = new Map<string, pulumi.Resource[]>();
  /** Names of the mesh's policies that admit one caller each. */
  private readonly admissions: Set<string | undefined>;
  /** Exists while running pods join the mesh. */
  private readonly transition: MeshTransition | undefined;
  /** Exists if this update protects a path that the running routes leave open. */
  private earlyAccess: pulumi.Resource | undefined;
  private isBuilding = true;

  constructor(
    wanted: RegionModel,
    private readonly history: History,
    private readonly placement: Placement,
    private readonly reporter: Reporter,
  ) {
    this.model = wanted;
    this.admissions = new Set(
      history.workloads.ofKind("AuthorizationPolicy").map(({ outputs }) => textAt(outputs, "metadata", "name")),
    );
    this.revokesLate = history.stack.resources.length > 0 && wanted.revokeAfterRollout !== false;
    const joining = this.revokesLate ? joiningWorkloads(wanted, history) : [];
    if (this.revokesLate) {
      const former = withFormerClients(wanted, history);
      this.model = withPlaintextFrom(joining, former.model);
      this.kept.push(...former.kept);
    }
    const services = wanted.workloads.filter(({ job }) => job === undefined);
    const byComponent = new Map(services.map(({ name }) => [placement.ofWorkload(name).name, name]));
    this.revocations = new Revocations(this.model, history, (component) => byComponent.get(component));
    this.renamed = new RenamedObjects(history, namespacesOf(wanted));
    this.versionChange = new VersionChange(wanted, history);
    placement.intercept((registration) => this.ordered(registration));
    this.transition = joining.length === 0 ? undefined : this.beginTransition(joining);
  }

  private beginTransition(joining: readonly Workload[]): MeshTransition {
    const place = this.placement.of("namespace");
    const args = { namespace: this.model.namespace, joining, history: this.history };
    this.kept.push("the network paths of the pods that have no sidecar yet");
    return new MeshTransition(`${place.name}-joining`, args, inCluster(this.placement, place));
  }

  /** What a component waits for, only in this update. */
  private awaitedBy(type: string, name: string): pulumi.Resource[] | undefined {
    if (type === namespaceType && this.transition !== undefined) return [this.transition];
    if (type !== serviceType) return undefined;
    const awaited = this.starts.get(name);
    return this.earlyAccess === undefined ? awaited : [...(awaited ?? []), this.earlyAccess];
  }

  private ordered(registration: pulumi.ResourceTransformationArgs): pulumi.ResourceTransformationResult {
    this.versionChange.compare(registration);
    const { resource, type, name } = registration;
    const types = typesBelow(registration.opts.parent, type);
    const stored = this.history.stack.get(types, name);
    const aliased = this.renamed.apply(registration, types, stored !== undefined);
    if (!this.isBuilding) {
      // A service creates the copies of its configuration later, so `dependsOn` would find them in some updates only.
      const isCopy = ["ConfigMap", "Secret"].some((kind) =>
        types.endsWith(`${serviceType}$kubernetes:core/v1:${kind}`),
      );
      if (isCopy) hideFromParent(resource, aliased.parent);
      return { props: registration.props, opts: aliased };
    }
    const compared = this.revokesLate ? stored : undefined;
    const { props, opts } = this.revocations.apply({ ...registration, opts: aliased }, compared);
    const awaited = this.awaitedBy(type, name);
    return {
      props: type.startsWith("omega:") ? props : withOutcome(props),
      opts: awaited === undefined ? opts : waitingFor({ resource, opts }, awaited),
    };
  }

  /**
   * Puts the routes' new protection in force before any service changes. Call it before the services are created.
   *
   * @param dependsOn the routes' namespace, and the Gateway API
   */
  protectRoutesFirst(dependsOn: pulumi.Resource[]): void {
    const place = this.placement.of("namespace");
    const options = inCluster(this.placement, place, dependsOn);
    this.earlyAccess = createEarlyAccess(`${place.name}-early-access`, this.model, this.history, options);
    if (this.earlyAccess === undefined) return;
    this.kept.push("the HTTPRoutes that protect the new code from its start. Access is the same after their removal");
  }

  /** Makes a service wait for these resources, only in this update. Call it before the service is created. */
  startAfter(service: string, resources: pulumi.Resource[]): void {
    if (resources.length > 0) this.starts.set(this.placement.ofWorkload(service).name, resources);
  }

  /** The services that it calls from this update on. They must admit it, and run, before its new pods start. */
  newCalleesOf(service: Workload): string[] {
    if (this.history.namespace === undefined) return [];
    return calledServices(service).filter((callee) => !this.admissions.has(`${callee}-from-${service.name}`));
  }

  /** Whether the region runs already. In its first update nothing has to wait for what it can start without. */
  get isRunning(): boolean {
    return this.history.namespace !== undefined;
  }

  /** For the children of the gateway of this name. */
  forGateway(name: string, services: ReadonlyMap<string, pulumi.Resource>): pulumi.ResourceTransformation {
    return afterBackends(name, this.model, services);
  }

  afterGateway(name: string, gateway: Gateway): void {
    if (!this.revokesLate) return;
    const detached = detachFormerRoutes(name, gateway, this.model, this.history);
    if (detached.length > 0) this.revocations.delayDeletions([defaultGatewayName]);
    this.kept.push(...detached);
  }

  /** Says what takes a second update. */
  finish(): void {
    this.isBuilding = false;
    this.versionChange.report();
    const moved = movedAccounts(this.model, this.history);
    if (moved.length > 0) this.reporter.warn(moved, riskyChange);
    if (!this.revokesLate) return;
    if (wasJoining(this.model, this.history)) {
      const services = this.model.workloads.filter(({ job }) => job === undefined);
      this.revocations.delayDeletions(services.map(({ name }) => name));
    }
    const done = pulumi.runtime.rpcKeepAlive();
    void this.revocations
      .keptObjects()
      .then((objects) => warnOfKept([...objects.map((object) => `the old rules of ${object}`), ...this.kept]))
      .finally(done);
  }
}

async function warnOfKept(kept: readonly string[]): Promise<void> {
  if (kept.length === 0) return;
  const headline = "This change takes two updates. The first keeps these for the running pods:";
  await pulumi.log.warn(
    [headline, ...kept.map((line) => `  ${line}`), "Run pulumi up again after it, which removes them."].join("\n"),
  );
}
