/** The API server's rules for a pod that its types don't express. */

import { isKnownMap } from "../../components/kubernetes/field-problems";
import { imageReason, imageReference } from "../../components/kubernetes/image-reference";
import { dataKey, dataKeyReason, isDnsLabel, labelProblems } from "../../components/kubernetes/names";
import { quantity } from "../../components/kubernetes/quantity";
import type { ArgumentProblem } from "../../components/shared/arguments";

type Fields = Record<string, unknown>;

/** A map in an object, with its path there. */
export interface Part {
  path: string;
  fields: Fields;
}

/** The maps below a key: none, one, or those of a list. */
export function partsAt({ path, fields }: Part, ...[key, ...more]: string[]): Part[] {
  if (key === undefined) return [{ path, fields }];
  const [value, below] = [fields[key], path === "" ? key : `${path}.${key}`];
  const found: [string, unknown][] = Array.isArray(value)
    ? value.map((item, index) => [`${below}[${index}]`, item])
    : [[below, value]];
  return found.flatMap(([at, item]) => (isKnownMap(item) ? partsAt({ path: at, fields: item }, ...more) : []));
}

/** A problem of the part, or of its field, if the condition holds. */
export const refusedIf = (isWrong: boolean, { path }: Part, field: string, reason: string): ArgumentProblem[] =>
  isWrong ? [{ path: [path, field].filter((each) => each !== "").join("."), reason }] : [];

const isSet = (value: unknown): boolean => value !== undefined && value !== null && value !== "";

const required = (part: Part, field: string): ArgumentProblem[] =>
  refusedIf(!isSet(part.fields[field]), part, field, "is missing");

/** Checks a text, unless it is left out or not known yet. */
function textProblems(
  part: Part,
  field: string,
  isValid: (text: string) => boolean,
  reason: string,
): ArgumentProblem[] {
  const value = part.fields[field];
  return typeof value === "string" && value !== "" && !isValid(value)
    ? refusedIf(true, part, field, `"${value}" ${reason}`)
    : [];
}

export function rangeProblems(part: Part, field: string, least: number, most: number, hint = ""): ArgumentProblem[] {
  const value = part.fields[field];
  const isOutside = typeof value === "number" && (value < least || value > most);
  return refusedIf(isOutside, part, field, `must be from ${least} to ${most}${hint}`);
}

export function repeatProblems(parts: Part[], field: string): ArgumentProblem[] {
  const values = parts.map(({ fields }) => fields[field]);
  return parts.flatMap((part, index) => {
    const value = values[index];
    return typeof value === "string" && value !== "" && values.indexOf(value) < index
      ? refusedIf(true, part, field, `"${value}" is there twice`)
      : [];
  });
}

/** A patch adds its field to the one that the platform has set. */
function choiceProblems(part: Part, choices: string[]): ArgumentProblem[] {
  const given = choices.filter((choice) => isSet(part.fields[choice]));
  return given.length > 1
    ? refusedIf(true, part, "", `has ${given.join(" and ")}, and may have only one: set the other to null`)
    : [];
}

const namedProblems = (parts: Part[]): ArgumentProblem[] => [
  ...parts.flatMap((part) => [
    ...required(part, "name"),
    ...textProblems(part, "name", isDnsLabel, "must have at most 63 lower-case letters, digits and dashes"),
  ]),
  ...repeatProblems(parts, "name"),
];

/** @param claims a StatefulSet's templates of claims, which its pods may mount too */
export function podProblems(pod: Part, claims: Part[]): ArgumentProblem[] {
  const containers = [...partsAt(pod, "containers"), ...partsAt(pod, "initContainers")];
  const volumes = partsAt(pod, "volumes");
  const names = [...volumes, ...claims].map(({ fields }) => fields.name);
  const { volumes: written = [] } = pod.fields;
  const areKnown =
    Array.isArray(written) && written.length === volumes.length && !names.some((name) => typeof name === "object");
  return [
    ...required(pod, "containers"),
    ...namedProblems(containers),
    ...containers.flatMap((container) => containerProblems(container, (name) => !areKnown || names.includes(name))),
    ...namedProblems(volumes),
    ...volumes.flatMap(volumeProblems),
    ...partsAt(pod, "nodeSelector").flatMap(({ path, fields }) => labelProblems(path, fields)),
    ...partsAt(pod, "tolerations").flatMap((toleration) => {
      const { operator, key, value } = toleration.fields;
      return [
        ...refusedIf(
          operator === "Exists" && isSet(value),
          toleration,
          "value",
          "must be left out with operator Exists",
        ),
        ...refusedIf(!isSet(key) && (operator ?? "Equal") === "Equal", toleration, "key", "is missing"),
      ];
    }),
  ];
}

function volumeProblems(volume: Part): ArgumentProblem[] {
  const sources = Object.keys(volume.fields).filter((key) => key !== "name");
  const octal = ". Write an octal mode with a leading zero, e.g. 0644";
  return [
    ...choiceProblems(volume, sources),
    ...sources
      .flatMap((source) => partsAt(volume, source))
      .flatMap((source) => rangeProblems(source, "defaultMode", 0, 0o777, octal)),
    ...partsAt(volume, "configMap").flatMap((source) => required(source, "name")),
    ...partsAt(volume, "secret").flatMap((source) => required(source, "secretName")),
    ...partsAt(volume, "persistentVolumeClaim").flatMap((source) => required(source, "claimName")),
  ];
}

const portName = /^(?=.{1,15}$)(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*$/;
const handlers = ["exec", "httpGet", "tcpSocket", "grpc"];

function containerProblems(container: Part, isVolume: (name: string) => boolean): ArgumentProblem[] {
  const [ports, mounts] = [partsAt(container, "ports"), partsAt(container, "volumeMounts")];
  return [
    ...required(container, "image"),
    ...textProblems(container, "image", (image) => imageReference.test(image), imageReason),
    ...partsAt(container, "env").flatMap(variableProblems),
    ...ports.flatMap((port) => [
      ...required(port, "containerPort"),
      ...rangeProblems(port, "containerPort", 1, 65_535),
      ...textProblems(
        port,
        "name",
        (name) => portName.test(name),
        "must have at most 15 lower-case letters, digits and dashes",
      ),
    ]),
    ...repeatProblems(ports, "name"),
    ...mounts.flatMap((mount) => [
      ...required(mount, "name"),
      ...required(mount, "mountPath"),
      ...textProblems(mount, "name", isVolume, "is none of the pod's volumes"),
      ...textProblems(
        mount,
        "subPath",
        (path) => !/^\/|(^|\/)\.\.(\/|$)/.test(path),
        "must be a relative path without ..",
      ),
    ]),
    ...repeatProblems(mounts, "mountPath"),
    ...["startupProbe", "readinessProbe", "livenessProbe"]
      .flatMap((probe) => partsAt(container, probe))
      .flatMap((probe) => [
        ...choiceProblems(probe, handlers),
        ...refusedIf(
          !handlers.some((each) => isSet(probe.fields[each])),
          probe,
          "",
          `needs one of ${handlers.join(", ")}`,
        ),
        ...["httpGet", "tcpSocket", "grpc"]
          .flatMap((handler) => partsAt(probe, handler))
          .flatMap((handler) => [...required(handler, "port"), ...rangeProblems(handler, "port", 1, 65_535)]),
      ]),
    ...partsAt(container, "resources").flatMap(requestProblems),
    ...partsAt(container, "securityContext").flatMap((context) => {
      const { privileged, allowPrivilegeEscalation } = context.fields;
      const isWrong = privileged === true && allowPrivilegeEscalation === false;
      return refusedIf(isWrong, context, "privileged", "needs allowPrivilegeEscalation: true");
    }),
  ];
}

const variableProblems = (variable: Part): ArgumentProblem[] => [
  ...required(variable, "name"),
  ...textProblems(
    variable,
    "name",
    (name) => /^[ -<>-~]+$/.test(name),
    "must have printable ASCII characters, and no =",
  ),
  ...choiceProblems(variable, ["value", "valueFrom"]),
  ...["secretKeyRef", "configMapKeyRef"]
    .flatMap((source) => partsAt(variable, "valueFrom", source))
    .flatMap((source) => [
      ...required(source, "name"),
      ...required(source, "key"),
      ...textProblems(source, "key", (key) => dataKey.test(key), dataKeyReason),
    ]),
];

function requestProblems(resources: Part): ArgumentProblem[] {
  const limits = partsAt(resources, "limits")[0]?.fields ?? {};
  return partsAt(resources, "requests").flatMap((requests) =>
    Object.entries(requests.fields).flatMap(([name, amount]) => {
      // Units differ, so equal amounts may differ in their last digit.
      const isAbove = (quantity(amount) ?? 0) > (quantity(limits[name]) ?? Infinity) * (1 + 1e-12);
      return refusedIf(isAbove, requests, name, `${String(amount)} is above the limit, ${String(limits[name])}`);
    }),
  );
}
