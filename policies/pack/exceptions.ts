import { at, count, isRecord, list, printable, textOf, type Value } from "../resources/values";
import { isPlatformNote } from "../resources/platform-notes";
import { podOf } from "../resources/pods";
import { valuesAt } from "../resources/requirements";
import { type ExceptionName, exceptionNames } from "../resources/resource";
import { isSupported, type ResourceUnderTest, toResource } from "./policy";

/** A permanent exception at a resource: `omega-policies/<name>` with a reason. */
export interface Exception {
  name: string;
  resource: string;
  urn: string;
  reason: string;
}

/** Where policies look for exceptions in Kubernetes and the clouds. */
const maps = [
  "metadata.annotations",
  "spec.template.metadata.annotations",
  "spec.jobTemplate.spec.template.metadata.annotations",
  "spec.kafka.listeners[].configuration.bootstrap.annotations",
  "annotations",
  "labels",
  "tags",
];

/** Cloudflare has only free texts. */
const texts = ["comment", "description", "rules[].description"];

/** Policies read these in a workload's pod template, and all others in the workload's own annotations. */
const podExceptions: readonly string[] = [
  "call-cycle",
  "host-access",
  "no-proxy",
  "runs-as-root",
  "shared-database",
  "unscraped",
] satisfies ExceptionName[];

interface Written {
  exception: Exception;
  path: string;
  /** Where policies read it. */
  rightPath: string;
}

const isInPlace = ({ path, rightPath }: Written): boolean => path === rightPath;

/** The exceptions that are where policies read them. */
export function exceptionsIn(resources: readonly ResourceUnderTest[]): Exception[] {
  const inPlace = resources.flatMap(writtenAt).filter(isInPlace);
  return inPlace.map(({ exception }) => exception);
}

/** A workload has annotations in two places, and an exception counts in only one of them. */
export function misplacedExceptionWarnings(resources: readonly ResourceUnderTest[]): string[] {
  return resources.map(writtenAt).flatMap((written) => {
    const inPlace = written.filter(isInPlace).map(({ exception }) => exception.name);
    const misplaced = written.filter(({ exception }) => !inPlace.includes(exception.name));
    return misplaced.map(
      ({ exception: { name, resource }, path, rightPath }) =>
        `omega-policies/${name} has no effect in ${path} of ${printable(resource)}. Fix: move it to ${rightPath}`,
    );
  });
}

function writtenAt(subject: ResourceUnderTest): Written[] {
  if (!isSupported(subject)) return [];
  const { type, name: resource, urn, props } = toResource(subject);
  const isCloudflare = type.startsWith("cloudflare:");
  const places = (isCloudflare ? texts : maps).flatMap((path) => valuesAt(props, path));
  return places.flatMap(({ path, value }) => {
    const entries = isCloudflare ? entriesInText(value) : entriesOf(value);
    return entries.flatMap(([key, reason]): Written[] => {
      const name = names.get(key.replace(/[:_]/, "/"));
      if (name === undefined || typeof reason !== "string") return [];
      if (reason.trim() === "" || isPlatformNote(subject, reason)) return [];
      return [{ exception: { name, resource, urn, reason }, path, rightPath: pathInWorkload(subject, name) ?? path }];
    });
  });
}

/** Undefined for a resource without pods. */
function pathInWorkload(subject: ResourceUnderTest, name: string): string | undefined {
  const pod = podOf(toResource(subject));
  if (pod === undefined) return undefined;
  const template = podExceptions.includes(name) ? pod.path.replace(/spec$/, "") : "";
  return `${template}metadata.annotations`;
}

const names = new Map(exceptionNames.map((name) => [`omega-policies/${name}`, name]));

/** The tags of an Auto Scaling group are a list. */
const entriesOf = (map: Value): [key: string, reason: Value][] =>
  isRecord(map) ? Object.entries(map) : list(map).map((tag) => [textOf(at(tag, "key")), at(tag, "value")]);

const entriesInText = (text: Value): [key: string, reason: Value][] =>
  typeof text === "string"
    ? [...text.matchAll(/(omega-policies\/[a-z-]+): *(?=(.*))/g)].map(([, key = "", reason]) => [key, reason])
    : [];

/** One line, or none without exceptions. */
export function describeExceptions(exceptions: readonly Exception[], format: (name: string) => string): string[] {
  const kinds = [...new Set(exceptions.map(({ name }) => name))].sort().map((kind) => {
    const resources = exceptions.filter(({ name }) => name === kind).map(({ resource }) => resource);
    return `${kind} (${resources.length === 1 ? resources.map(format).join() : resources.length})`;
  });
  return kinds.length === 0 ? [] : [`${count(exceptions.length, "exception")} at resources: ${kinds.join(", ")}.`];
}
