/** Reads the routes that the last update left at the gateway. */

import { type Access, lookupHeader, ownerHeader } from "../../gateway/access-rules";
import type { DeployedRoute } from "../../gateway/early-rules";
import { PathModifierType, type RouteFilter, RouteFilterType } from "../../gateway/filters";
import { versionHeader } from "../../gateway/headers";
import type { RouteBackend } from "../../gateway/routes";
import { listAt, revealed, textAt, valueAt } from "../../shared/stored-state";
import type { RegionModel } from "../model";
import type { History } from "./history";

/** A deployed route, with the parts of its HTTPRoute that attach it to the gateway. */
export interface AttachedRoute extends DeployedRoute {
  objectName: string;
  parentRefs: { name: string; namespace: string; sectionName: string }[];
}

const accesses: readonly Access[] = ["public", "token", "forbidden"];

/** Lists the routes that have access rules and lead to services. */
export function listDeployedRoutes(model: RegionModel, history: History): AttachedRoute[] {
  if (model.routes.length === 0) return [];
  const part = model.joined === undefined ? "gateway" : "routes";
  const resources = history.of(part).ofKind("HTTPRoute");
  return resources
    .map(({ outputs }) => revealed(outputs))
    .filter((object) => textAt(object, "metadata", "namespace") === model.namespace)
    .flatMap((object) => parseRoute(object) ?? []);
}

function parseRoute(object: unknown): AttachedRoute | undefined {
  const rules = listAt(object, "spec", "rules");
  const backends = rules.flatMap((rule) => listAt(rule, "backendRefs")).map(parseBackend);
  const accessRules = rules.flatMap(parseAccessRule);
  if (backends.length === 0 || accessRules.length === 0) return undefined;
  const lastRule = rules.at(-1);
  const match = valueAt(lastRule, "matches", 0);
  return {
    objectName: textAt(object, "metadata", "name") ?? "",
    parentRefs: listAt(object, "spec", "parentRefs").map(parseParent),
    name: textAt(lastRule, "name")?.split(".")[0] ?? "",
    hosts: listAt(object, "spec", "hostnames").map(String),
    path: textAt(match, "path", "value") ?? "/",
    version: findHeaderValue(match, versionHeader),
    owner: findHeaderValue(match, ownerHeader) ?? "",
    backends,
    filters: listAt(rules[0], "filters").flatMap(parseRewrite),
    accessRules,
  };
}

const parseParent = (parent: unknown): AttachedRoute["parentRefs"][number] => ({
  name: textAt(parent, "name") ?? "",
  namespace: textAt(parent, "namespace") ?? "",
  sectionName: textAt(parent, "sectionName") ?? "",
});

const parseBackend = (reference: unknown): RouteBackend => ({
  service: textAt(reference, "name") ?? "",
  port: Number(valueAt(reference, "port")),
});

function parseAccessRule(rule: unknown): DeployedRoute["accessRules"] {
  const access = accesses.find((each) => textAt(rule, "name")?.includes(`.access.${each}`));
  const patterns = listAt(rule, "matches").flatMap((match) => findHeaderValue(match, lookupHeader) ?? []);
  return access === undefined || patterns.length === 0 ? [] : [{ access, patterns }];
}

/** Returns the filter if it rewrites the path. No other filter matters to access. */
function parseRewrite(filter: unknown): RouteFilter[] {
  const replaceFullPath = textAt(filter, "urlRewrite", "path", "replaceFullPath");
  const replacePrefixMatch = textAt(filter, "urlRewrite", "path", "replacePrefixMatch");
  if (replaceFullPath === undefined && replacePrefixMatch === undefined) return [];
  const type = replaceFullPath === undefined ? PathModifierType.ReplacePrefixMatch : PathModifierType.ReplaceFullPath;
  return [{ type: RouteFilterType.UrlRewrite, urlRewrite: { path: { type, replaceFullPath, replacePrefixMatch } } }];
}

function findHeaderValue(match: unknown, name: string): string | undefined {
  const header = listAt(match, "headers").find((each) => textAt(each, "name") === name);
  return textAt(header, "value");
}
