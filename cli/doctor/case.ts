import { valueAtPath as at } from "../shared/property-path";
import type { NamedImage } from "../../stack-file/images";
import { isRecord, itemsOf, type Settings, textOf } from "../../stack-file/values";

/** `set` has the keys of the stack file that mend it, with their values. */
export type Finding = { level: "error" | "warning" | "unknown"; reason: string; set?: Settings | undefined };

/** A stack, and the version of its cluster. Each planned object has its `urn`, and Helm's have the kind `Release`. */
export interface Case {
  namespace: string;
  region: string;
  version: string;
  sections: Settings;
  objects: Settings[];
  /** Those that a stack file names. Default none. */
  images?: NamedImage[];
  /** Whether it is a program with the classes, which has no sections. Default false. */
  isProgram?: boolean;
}

/** Gives the API server's answer for a path. It is empty where there is nothing. */
export type Read = (path: string) => Settings;

export type Rule = (given: Case, read: Read) => Finding[];

export const paths = {
  nodes: "/api/v1/nodes",
  namespaces: "/api/v1/namespaces",
  balancers: "/api/v1/services?fieldSelector=spec.type%3DLoadBalancer",
  apiServer: "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes",
  storageClasses: "/apis/storage.k8s.io/v1/storageclasses",
  ingressClasses: "/apis/networking.k8s.io/v1/ingressclasses",
  ingresses: "/apis/networking.k8s.io/v1/ingresses",
  clusterIssuers: "/apis/cert-manager.io/v1/clusterissuers",
  gatewayClasses: "/apis/gateway.networking.k8s.io/v1/gatewayclasses",
  httpRoutes: "/apis/gateway.networking.k8s.io/v1/httproutes",
  gateways: "/apis/gateway.networking.k8s.io/v1/gateways",
};

export { at };
export const error = (reason: string, set?: Settings): Finding[] => [{ level: "error", reason, set }];
export const textAt = (value: unknown, path: string): string => textOf(at(value, path)) ?? "";
export const listAt = (value: unknown, path = "items"): Settings[] => itemsOf(at(value, path)).filter(isRecord);
export const nameOf = (object: unknown): string => textAt(object, "metadata.name");
export const namespaceOf = (object: unknown): string => textAt(object, "metadata.namespace");
export const titleOf = (object: unknown): string => `${namespaceOf(object)}/${nameOf(object)}`;
export const ofKind = ({ objects }: Case, kind: string): Settings[] => objects.filter((each) => each.kind === kind);
export const distinct = (texts: string[]): string[] => [...new Set(texts)].filter((text) => text !== "").sort();
/** Each map in a value, at any depth. */
export const mapsIn = (value: unknown): Settings[] =>
  isRecord(value) ? [value, ...Object.values(value).flatMap(mapsIn)] : itemsOf(value).flatMap(mapsIn);
