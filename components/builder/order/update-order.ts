/** An update never takes away what the running release needs. docs/operations/updates.md has the order as users see it. */

import * as pulumi from "@pulumi/pulumi";
import type { Gateway } from "../../gateway/gateway";
import { defaultGatewayName } from "../../gateway/proxy";
import { calledServices } from "../../service/contract-graph";
import { textAt } from "../../shared/stored-state";
import { typesBelow } from "../../updates/resource-tree";
import { type Reporter, riskyChange } from "../guards/guards";
import type { History } from "../history/history";
import { namespacesOf, type RegionModel, type Workload } from "../model";
import type { Placement } from "../placement";
import { movedAccounts, withFormerClients } from "./former-clients";
import { RenamedObjects } from "./renamed-objects";
import { Revocations } from "./revocations";
import { afterBackends, detachFormerRoutes } from "./routes";

export class UpdateOrder {
  /** The wanted model, with the clients that leave its stores. */
  readonly model: RegionModel;
  /** What stays until the next update. */
  private readonly kept: string[] = [];
  private readonly revocations: Revocations | undefined;
  /** Names of the mesh's policies that admit one caller each. */
  private readonly admissions: Set<string | undefined>;
  private isBuilding = true;

  constructor(
    wanted: RegionModel,
    private readonly history: History,
    placement: Placement,
    private readonly reporter: Reporter,
  ) {
    this.model = wanted;
    this.admissions = new Set(
      history.workloads.ofKind("AuthorizationPolicy").map(({ outputs }) => textAt(outputs, "metadata", "name")),
    );
    if (history.stack.resources.length === 0) return;
    if (wanted.revokeAfterRollout !== false) {
      const services = wanted.workloads.filter(({ job }) => job === undefined);
      const byComponent = new Map(services.map(({ name }) => [placement.ofWorkload(name).name, name]));
      const former = withFormerClients(wanted, history);
      this.model = former.model;
      this.kept.push(...former.kept);
      this.revocations = new Revocations(this.model, history, (component) => byComponent.get(component));
    }
    const renamed = new RenamedObjects(history, namespacesOf(wanted));
    placement.intercept((registration) => {
      const types = typesBelow(registration.opts.parent, registration.type);
      const stored = history.stack.get(types, registration.name);
      const opts = renamed.apply(registration, types, stored !== undefined);
      const ordered = this.isBuilding ? this.revocations?.apply({ ...registration, opts }, stored) : undefined;
      return ordered ?? { props: registration.props, opts };
    });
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
    return afterBackends(name, this.model, services, this.history);
  }

  afterGateway(name: string, gateway: Gateway): void {
    if (this.revocations === undefined) return;
    const detached = detachFormerRoutes(name, gateway, this.model, this.history);
    if (detached.length > 0) this.revocations.delayDeletions([defaultGatewayName]);
    this.kept.push(...detached);
  }

  /** Says what takes a second update. */
  finish(): void {
    this.isBuilding = false;
    const moved = movedAccounts(this.model, this.history);
    if (moved.length > 0) this.reporter.warn(moved, riskyChange);
    if (this.revocations === undefined) return;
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
