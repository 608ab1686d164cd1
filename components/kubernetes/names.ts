/** Kubernetes' rules for names, labels, annotations, and the data of ConfigMaps and Secrets. */

import { createHash } from "node:crypto";
import type { ArgumentProblem } from "../shared/arguments";

const part = "[a-z0-9]([a-z0-9-]*[a-z0-9])?";
export const subdomain = new RegExp(`^${part}(\\.${part})*$`);
const labelValue = /^[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$/;
const labelForm = "at most 63 letters, digits, dashes, dots and underscores, with a letter or digit at both ends";

export const isDnsSubdomain = (name: string): boolean => name.length <= 253 && subdomain.test(name);

export const isDnsLabel = (name: string): boolean => name.length <= 63 && !name.includes(".") && subdomain.test(name);

/** A DNS label that begins with a letter, as a Service's name must (RFC 1035). */
export const dnsLabel = /^[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/;

export const isLabelValue = (text: string): boolean => labelValue.test(text);

/** Its Jobs get eleven characters more. */
export const longestCronJob = 52;

const digestOf = (name: string): string => createHash("sha256").update(name).digest("hex").slice(0, 8);

/** A name that fits stays as it is. Another one is cut, and ends with a digest of the whole. */
export const shortened = (name: string, most: number): string =>
  name.length <= most ? name : `${name.slice(0, most - 9).replace(/[-.]+$/, "")}-${digestOf(name)}`;

/** The name of the object for something outside Kubernetes. A name with capitals or underscores gets a digest, so that it stays unique. */
export function objectNameFor(name: string): string {
  if (isDnsSubdomain(name)) return name;
  const words = name.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  return shortened([...words, digestOf(name)].join("-"), 253);
}

/** The HorizontalPodAutoscaler that KEDA makes for a service. KEDA refuses a longer name. */
export const kedaAutoscalerName = (service: string): string => shortened(`keda-hpa-${service}`, 63);

export function isQualifiedName(key: string): boolean {
  const [name = "", prefix, ...more] = key.split("/").reverse();
  return more.length === 0 && labelValue.test(name) && (prefix === undefined || isDnsSubdomain(prefix));
}

const keyProblem = (path: string): ArgumentProblem => ({
  path,
  reason: `is no valid key. It must have ${labelForm}. A prefix such as example.com/ may come first`,
});

type Texts = Readonly<Record<string, unknown>>;

/** Values that aren't known yet pass. */
export const labelProblems = (path: string, labels: Texts): ArgumentProblem[] =>
  Object.entries(labels).flatMap(([key, value]) => [
    ...(isQualifiedName(key) ? [] : [keyProblem(`${path}.${key}`)]),
    ...(typeof value !== "string" || value === "" || labelValue.test(value)
      ? []
      : [{ path: `${path}.${key}`, reason: `must have ${labelForm}. An annotation can hold any text` }]),
  ]);

/** For all annotations of an object together. */
export const mostAnnotationBytes = 256 * 1024;

export const annotationProblems = (path: string, annotations: Texts): ArgumentProblem[] => [
  ...Object.keys(annotations)
    .filter((key) => !isQualifiedName(key.toLowerCase()))
    .map((key) => keyProblem(`${path}.${key}`)),
  ...sizeProblems(path, Object.entries(annotations).flat(), mostAnnotationBytes, "Kubernetes allows"),
];

/** A key of a ConfigMap or a Secret. It can become the name of a file. */
export const dataKey = /^(?!\.\.|\.$)[\w.-]{1,253}$/;
export const dataKeyReason = "must be a key of letters, digits, dashes, dots and underscores";

/** Checks that values fit into one ConfigMap or Secret. */
export const dataSizeProblems = (path: string, values: readonly unknown[], kind = "ConfigMap"): ArgumentProblem[] =>
  sizeProblems(path, values, 1024 * 1024, `a ${kind} holds`);

function sizeProblems(path: string, values: readonly unknown[], most: number, limiter: string): ArgumentProblem[] {
  const bytes = values.reduce<number>((sum, each) => sum + (typeof each === "string" ? Buffer.byteLength(each) : 0), 0);
  if (bytes <= most) return [];
  const size = `has ${Math.ceil(bytes / 1024)} KiB in all, and ${limiter} ${most / 1024} KiB at most`;
  return [{ path, reason: `${size}: put large data into the image or a volume` }];
}

/** Label of the pods of `omega-platform run`. They also have the labels of their service. */
export const runLabel = "omega-platform/run";

/** Annotation of a Deployment that has no replicas while no events wait for it. */
export const scaleToZeroAnnotation = "omega-platform/scale-to-zero";

/** Argo CD applies objects in the order of this annotation. Only jobs that run after an update have it. */
export const syncWaveAnnotation = "argocd.argoproj.io/sync-wave";

/** This label of a namespace names the project and the stack that have made it. */
export const stackLabel = "omega-platform/stack";

/** This annotation of an operator's namespace or a PriorityClass names the stack that has made it, as `<project>/<stack>`. */
export const ownerAnnotation = "omega-platform/owner";
