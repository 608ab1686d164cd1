/** The one builder. Stack files (`stacks/platform.ts`) and the classes (`components/connected/`) both call `buildRegion`. */

import type { EdgeWorkerArgs } from "../edge/edge-worker";
import type { AgenticService } from "../service/agentic-service";
import { keepDeployedAuthority } from "./authority";
import { DefaultsRecord, isRecorded } from "./history/defaults";
import { buildEdge, type RegionEdge } from "./edge";
import { examined, type Examinee } from "./examination/before-update";
import { withoutFound } from "./examination/found-operators";
import { withExistingWorkloads } from "./existing/relations";
import { buildExistingWorkloads } from "./existing/workloads";
import { buildGateway, buildGuestRoutes, type RegionGateway } from "./gateway";
import { withLateGuards } from "./guards/guards";
import type { History } from "./history/history";
import { warnOfIgnoredRevision } from "./istio-revision";
import type { RegionModel } from "./model";
import { buildNamespaces } from "./namespaces";
import { buildObservability, confineStoreRules } from "./observability";
import { skipOnceJobs } from "./once-jobs";
import { buildOperators } from "./operators";
import { UpdateOrder } from "./order/update-order";
import { checkOwners } from "./owners/owners";
import { withoutOthersVitess } from "./owners/vitess";
import type { Placement } from "./placement";
import type { Reporter } from "./reporter";
import { warnOfAddresses } from "./rules/addresses";
import type { Site } from "./site";
import { withStoreDefaults } from "./store-defaults";
import { buildStores, type RegionStores, type StoreExtensions } from "./stores";
import { teamNamespaces } from "./team-spaces";
import { buildWorkloads, warnOfVariables, type WorkloadExtensions } from "./workloads";
import type { ServiceJob } from "../service/service-job";

/** Where a stack file adds what only it has: previews, tenants, links, secrets and the archive. */
export interface Extensions extends StoreExtensions {
  beforeWorkloads?: (site: Site, stores: RegionStores) => WorkloadExtensions;
  edgeWorker?: Pick<EdgeWorkerArgs, "databaseConfigurationId" | "regionDatabaseIds">;
}

export interface Region extends Site {
  stores: RegionStores;
  /** By name, without jobs. */
  services: Record<string, AgenticService>;
  jobs: Record<string, ServiceJob>;
  gateway?: RegionGateway;
  edge?: RegionEdge;
}

/** What a stack file or a program gives the builder beside the model. */
export interface FrontEnd<Placed> {
  history: History;
  reporter: Reporter;
  examinee: Examinee;
  /** It may create resources, such as the cluster. */
  place: () => Placed;
}

/**
 * Creates everything in one region, with both ends of each relation.
 *
 * @param wanted a model that has passed `check` of rules/check.ts
 */
export function buildRegion<Placed extends Placement & Extensions>(
  wanted: RegionModel,
  { history, reporter, examinee, place }: FrontEnd<Placed>,
): Region & { placement: Placed } {
  const complete = withExistingWorkloads(withStoreDefaults(wanted, history).model);
  const safe = withLateGuards(complete, history, reporter);
  const placement = place();
  const updateModel = skipOnceJobs({ model: safe, history, placement, reporter });
  const order = new UpdateOrder(updateModel, history, examined(placement, safe, history.stack, examinee), reporter);
  recordDefaults(safe, history, placement);
  const model = keepDeployedAuthority(order.model, placement, history.stack);
  const lacking = withoutFound(model, placement, examinee.operators.found);
  const installing = withoutOthersVitess(lacking, placement, history, reporter);
  checkOwners(installing, placement, history.stack, reporter);
  const operators = buildOperators(installing, placement);
  warnOfIgnoredRevision(model, reporter);
  const ofTeams = teamNamespaces(model, placement, operators.istio);
  const namespaces = buildNamespaces(model, placement, operators.istio, ofTeams);
  const site = { model, placement, operators, namespaces };
  confineStoreRules(site);
  const stores = buildStores(site, placement);
  const extensions = placement.beforeWorkloads?.(site, stores) ?? {};
  warnOfVariables(model, { stores, extensions }, reporter);
  warnOfAddresses(
    model,
    (name) => [...stores.connectionsOf(name), ...(extensions.connectionsOf?.(name) ?? [])],
    reporter,
  );
  buildExistingWorkloads(site, stores);
  order.protectRoutesFirst([namespaces.shared, ...operators.gatewayApi]);
  const { services, jobs } = buildWorkloads(site, stores, order, extensions);
  const gateway = model.gateway && buildGateway(model.gateway, site, { cache: stores.cache, services, order });
  const edge = gateway && buildOwnEdge(model, placement, gateway);
  order.finish();
  buildGuestRoutes(site, services);
  buildObservability(site, gateway?.namespace);
  return { ...site, stores, services: Object.fromEntries(services), jobs: Object.fromEntries(jobs), gateway, edge };
}

function recordDefaults(model: RegionModel, history: History, placement: Placement): void {
  if (!isRecorded(model.defaults.version, history.defaults)) return;
  const { name, options } = placement.of("defaults");
  new DefaultsRecord(name, model, options);
}

function buildOwnEdge(
  { edge }: RegionModel,
  placement: Placement & Extensions,
  { gateway }: RegionGateway,
): RegionEdge | undefined {
  if (edge === undefined) return undefined;
  const worker = { ...edge.worker, ...placement.edgeWorker };
  return buildEdge({ ...edge, worker }, placement.of("edge"), () => gateway.address);
}
