import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { kindOf, selects } from "../resources/kubernetes";
import { containersOf, type Pod, podOf } from "../resources/pods";
import {
  checkRequirements,
  isAtLeast,
  isLike,
  isMissingOr,
  isOneOf,
  isSetTo,
  pathStep,
  type Requirement,
  valuesAt,
} from "../resources/requirements";
import { at, isMissing, isRecord, textOf, unknown, type Value } from "../resources/values";

/** A preview asks the API server only if the cluster and the namespace exist already. */
export const validSpecs = definePolicy<object>({
  name: "valid-specs",
  family: "workloads",
  principle: "Ω6",
  severity: "medium",
  since: "0.2.0",
  description:
    "Selectors, labels, ports, restart policies and spread constraints are valid, and no container has a variable twice.",
  protects: "an update that fails halfway, and a setting that another one overrides unnoticed",
  fix: "correct the property as Kubernetes' API reference describes it",
  url: "https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/",
  settings: {},
  resource: (resource) => {
    if (!resource.type.startsWith("kubernetes:")) return [];
    const pod = podOf(resource);
    return [
      ...checkLabels(resource, at(resource.props, "metadata", "labels"), "metadata.labels"),
      ...checkRequirements(resource, { "core:Service": [["spec.ports[].targetPort", isPortOrName, refused]] }),
      ...(pod === undefined ? [] : checkPod(resource, pod)),
    ];
  },
});

const refused = "which Kubernetes refuses";

const isPortName = (value: Value): boolean =>
  typeof value === "string" && value.length <= 15 && /^[a-z\d]+(-[a-z\d]+)*$/.test(value) && /[a-z]/.test(value);

const isPort = (value: Value): boolean => typeof value === "number" && value >= 1 && value <= 65_535;

const portName = "a name of at most 15 small letters, digits and hyphens";

const isPortOrName = isMissingOr(
  isSetTo(`a port's number, or ${portName}`, (value) => value === 0 || isPort(value) || isPortName(value)),
);

function checkPod(resource: Resource, pod: Pod): Finding[] {
  const constraint = `${pod.path}.topologySpreadConstraints[]`;
  const isJob = kindOf(resource).startsWith("batch:");
  const restartPolicy = isJob ? isOneOf("Never", "OnFailure") : isMissingOr(isOneOf("Always"));
  const isBare = kindOf(resource) === "core:Pod";
  const requirements: Requirement[] = [
    ...(isBare ? [] : [[`${pod.path}.restartPolicy`, restartPolicy, refused] satisfies Requirement]),
    [`${constraint}.maxSkew`, isAtLeast(1), refused],
    [`${constraint}.minDomains`, isMissingOr(isAtLeast(1)), refused],
    [`${constraint}.topologyKey`, isSetTo("a label of nodes"), refused],
    [`${constraint}.whenUnsatisfiable`, isOneOf("DoNotSchedule", "ScheduleAnyway"), refused],
    [`${constraint}.labelSelector`, isSetTo("the pods' own labels", isRecord), "so the constraint counts no pods"],
    ...["containers", "initContainers"].flatMap((field): Requirement[] => [
      [`${pod.path}.${field}[].ports[].containerPort`, isLike(8080, isPort), refused],
      [
        `${pod.path}.${field}[].ports[].name`,
        isMissingOr(isSetTo(portName, (value) => value === "" || isPortName(value))),
        refused,
      ],
    ]),
  ];
  const labels = at(pod.metadata, "labels");
  return [
    ...checkRequirements(resource, { [kindOf(resource)]: requirements }),
    ...(isBare ? [] : checkLabels(resource, labels, pod.path.replace(/spec$/, "metadata.labels"))),
    ...(isBare || isJob ? [] : checkSelector(resource, labels)),
    ...containersOf(pod).flatMap(({ container, path }) => [
      ...checkDuplicates(resource, container, path, "env", "so only the last value counts"),
      ...checkDuplicates(resource, container, path, "ports", refused),
    ]),
  ];
}

function checkSelector(resource: Resource, labels: Value): Finding[] {
  const given = at(resource.props, "spec", "selector");
  const selector: Value = kindOf(resource) === "core:ReplicationController" ? { matchLabels: given } : given;
  if (isMissing(given) || selects(selector, labels) !== false) return [];
  const reason = `doesn't match the labels of its own pods, ${refused}`;
  return [
    {
      resource,
      path: "spec.selector",
      reason,
      fix: "add the labels of spec.selector to spec.template.metadata.labels",
    },
  ];
}

function checkLabels(resource: Resource, labels: Value, path: string): Finding[] {
  return Object.entries(isRecord(labels) ? labels : {})
    .filter(([, value]) => typeof value === "string" && !/^([a-z\d]([\w.-]{0,61}[a-z\d])?)?$/i.test(value))
    .map(([key, value]) => ({
      resource,
      path: `${path}${pathStep(key)}`,
      reason: `is ${textOf(value)}, ${refused}`,
      fix: `use at most 63 letters, digits, -, _ and . in the values of ${path}, with a letter or a digit at both ends`,
    }));
}

function checkDuplicates(resource: Resource, container: Value, path: string, field: string, effect: string): Finding[] {
  const seen = new Set<Value>();
  return valuesAt(container, `${field}[].name`).flatMap((name): Finding[] => {
    const isRepeated = seen.has(name.value) && name.value !== unknown && !isMissing(name.value) && name.value !== "";
    seen.add(name.value);
    const reason = `is ${textOf(name.value)} for the second time, ${effect}`;
    const fix = `keep each name only once in ${path}.${field}`;
    return isRepeated ? [{ resource, path: `${path}.${name.path}`, reason, fix }] : [];
  });
}
