/** Why the user of somebody else's chart can't put a finding right, or would gain little. Such a finding is exempt, and the report lists it. */

import { isChartHook, isController } from "./chart-roles";
import { kindOf } from "./kubernetes";
import { isFixedBy } from "./outline";
import type { Finding, Resource } from "./resource";
import { holdsData, isKnownStore, isStatefulSet } from "./single-stores";
import { at } from "./values";

/** For a table's cell, and for the report. */
export type Excuse = "fixed in its chart" | "needed by its chart" | "usual for its role";

/** @param paths the fields of which each could end the finding */
export function ifFixed({ props, foreignChart }: Resource, ...paths: string[]): Excuse | undefined {
  const isFixed = paths.every((path) => isFixedBy(foreignChart?.outlines ?? [], props, path));
  return isFixed ? "fixed in its chart" : undefined;
}

/** For a finding that ends only if its own field changes. */
export const ifPathIsFixed = ({ resource, path }: Finding): Excuse | undefined => ifFixed(resource, path);

/** An operator creates whatever its custom resources describe, so its authors decide which rights it has. */
export const ifOperator = ({ foreignChart }: Resource): Excuse | undefined =>
  foreignChart?.isOperator === true ? "needed by its chart" : undefined;

/** For what a chart asks for in so many words. */
export const ifOfChart = (resource: Resource): Excuse | undefined =>
  resource.foreignChart !== undefined ? "needed by its chart" : undefined;

/** A chart that stops its pod before it starts the next one says that two must never run at once. */
export function ifSingleton(resource: Resource): Excuse | undefined {
  const spec = at(resource.props, "spec");
  const isSingleton = at(spec, "strategy", "type") === "Recreate" && (at(spec, "replicas") ?? 1) === 1;
  return isSingleton ? ifOfChart(resource) : undefined;
}

/** To work on its node is the purpose of an agent. */
export const ifAgent = (resource: Resource): Excuse | undefined =>
  kindOf(resource).endsWith(":DaemonSet") ? ifOfChart(resource) : undefined;

/** All parts of a network plug-in must work before the pods' network does. */
export const ifNetworkPlugin = ({ foreignChart }: Resource): Excuse | undefined =>
  foreignChart?.isNetworkPlugin === true ? "needed by its chart" : undefined;

/** For what the user of somebody else's chart would gain little from. */
export const ifUsual = ({ foreignChart }: Resource): Excuse | undefined =>
  foreignChart !== undefined ? "usual for its role" : undefined;

/** A hook is a step of the installation, and then ends. */
export const ifHook = (resource: Resource): Excuse | undefined =>
  isChartHook(resource) ? ifUsual(resource) : undefined;

/** A hook that uses its node is reported only if a value can change that. */
export const ifFixedInHook = (finding: Finding): Excuse | undefined =>
  isChartHook(finding.resource) ? ifPathIsFixed(finding) : undefined;

/** While a controller restarts, its work only waits. */
export const ifController = (resource: Resource): Excuse | undefined =>
  isController(resource) ? "usual for its role" : undefined;

/** An application that keeps its data to itself can't have a second pod. A database can, so it is reported. */
export function ifAloneWithData(resource: Resource): Excuse | undefined {
  const isAlone = (at(resource.props, "spec", "replicas") ?? 1) === 1;
  const hasData = holdsData(resource) || isStatefulSet(resource);
  return isAlone && hasData && !isKnownStore(resource) ? ifOfChart(resource) : undefined;
}
