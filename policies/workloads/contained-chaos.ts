import { addedIn, definePolicy, type Finding, type Resource } from "../pack/policy";
import { aws } from "../resources/aws";
import { checksIn, hasStatusCheck, isInside, lengthsOf } from "../resources/chaos-workflows";
import { kindOf, markAsChecked, ofKind } from "../resources/kubernetes";
import { checkRequirements, describeValue, isLike, isSetTo, type Requirements } from "../resources/requirements";
import {
  type Answer,
  at,
  empty,
  isMissing,
  isRecord,
  list,
  present,
  some,
  unknown,
  type Value,
} from "../resources/values";

export const containedChaos = definePolicy<object>({
  name: "contained-chaos",
  family: "workloads",
  principle: "Ω6",
  severity: "critical",
  description:
    "Every chaos experiment stops when the service fails and at its deadline. It names its namespaces, and affects only requests with a header for it.",
  protects: "an experiment that causes the outage it should prevent",
  fix: "run it in a Workflow with a deadline, beside a Continuous StatusCheck with abortWithStatusCheck",
  url: "https://chaos-mesh.org/docs/status-check-in-workflow/",
  settings: {},
  resource: (resource) => [
    ...ofKind([resource], "networking.istio.io:VirtualService").flatMap((service) =>
      list(at(service.props, "spec", "http")).flatMap((route, index) =>
        checkFault(service, route, `spec.http[${index}]`),
      ),
    ),
    ...checkExperiment(resource),
    ...checkRequirements(resource, requirements),
  ],
});

/** Kinds of Chaos Mesh that inject no faults themselves. */
const harmlessKinds = [
  ...["StatusCheck", "WorkflowNode", "RemoteCluster", "PhysicalMachine"],
  ...["PodHttpChaos", "PodIOChaos", "PodNetworkChaos"],
];

/** Templates of a workflow that inject no faults themselves. */
const harmlessTemplates = ["Serial", "Parallel", "Suspend", "StatusCheck", "Task"];

/** Templates without a selector for pods. A Schedule repeats an experiment with its own selector. */
const podlessTemplates = ["AWSChaos", "AzureChaos", "GCPChaos", "PhysicalMachineChaos", "Schedule"];

/** AWS's default is to fail an experiment without targets. */
const noTargetsReason = "so an experiment without any target passes";

const isCloudWatchAlarm = isLike("aws:cloudwatch:alarm", (value) => value !== "none");

/** AWS's Fault Injection Service. https://docs.aws.amazon.com/fis/latest/userguide/stop-conditions.html, …/experiment-options.html */
const requirements: Requirements = {
  [aws.faultInjection]: [
    ["stopConditions", isSetTo("a CloudWatch alarm"), "so nothing stops it when the service fails"],
    ["stopConditions[].source", isCloudWatchAlarm, "so nothing stops it when the service fails"],
    ["experimentOptions.emptyTargetResolutionMode", isLike("fail", (value) => value !== "skip"), noTargetsReason],
  ],
};

function checkFault(resource: Resource, route: Value, path: string): Finding[] {
  const kinds = ["delay", "abort"].filter((kind) => present(at(route, "fault", kind)) === true);
  if (kinds.length === 0) return [];
  const matches = at(route, "match");
  const headers: Value[] = matches === unknown ? [unknown] : list(matches).map((match) => at(match, "headers"));
  const isOpen = headers.length === 0 || headers.some((each) => empty(each) === true);
  const reason = "doesn't require a header, so the fault also hits the requests of real users";
  const idle = kinds.filter((kind) =>
    ["percentage", "percent"].every((field) => isMissing(at(route, "fault", kind, field))),
  );
  return [
    ...(isOpen
      ? [{ resource, path: `${path}.match`, reason, fix: `require a header for tests in each entry of ${path}.match` }]
      : []),
    ...idle.map((kind) => ({
      resource,
      path: `${path}.fault.${kind}.percentage`,
      reason: "is not set, so no fault is injected",
      fix: `set ${path}.fault.${kind}.percentage.value: 100`,
    })),
  ];
}

function checkExperiment(resource: Resource): Finding[] {
  const [group, kind = ""] = kindOf(resource).split(":");
  if (group !== "chaos-mesh.org" || harmlessKinds.includes(kind)) return [];
  markAsChecked(kindOf(resource));
  if (kind === "Workflow") return checkWorkflow(resource, "spec");
  const aimless = "doesn't stop when the service fails";
  if (kind !== "Schedule") return [{ resource, path: "spec", reason: `a bare ${kind} ${aimless}` }];
  const type = at(resource.props, "spec", "type");
  const repeats = at(resource.props, "spec", "concurrencyPolicy") === "Allow";
  return [
    ...(type === "Workflow" || type === unknown
      ? checkWorkflow(resource, "spec.workflow")
      : [{ resource, path: "spec.type", reason: `${describeValue(type)}, and such a schedule ${aimless}` }]),
    ...(repeats
      ? [
          {
            resource,
            path: "spec.concurrencyPolicy",
            reason: "is Allow, so a second run can start before the first one ends",
            fix: "set spec.concurrencyPolicy: Forbid",
          },
        ]
      : []),
  ];
}

/** Every template with faults needs a status check in parallel that stops the workflow, a deadline, and a selector. */
function checkWorkflow(resource: Resource, path: string): Finding[] {
  const templates = list(at(resource.props, ...path.split("."), "templates"));
  const ends = (each: Value): Answer => present(at(each, "deadline"));
  const isWatched = isInside(templates, hasStatusCheck(templates));
  const isEnded = isInside(templates, ends);
  const findings = templates.flatMap((template, index) => {
    const type = at(template, "templateType");
    if (typeof type !== "string" || harmlessTemplates.includes(type)) return [];
    const place = `${path}.templates[${index}]`;
    const problems: [field: string, isProblem: boolean, reason: string, fix: string][] = [
      [
        "templateType",
        isWatched(template) === false,
        "doesn't run in parallel with a Continuous StatusCheck that has abortWithStatusCheck: true",
        "make it a child of a Parallel template, next to such a StatusCheck",
      ],
      [
        "deadline",
        some([ends(template), isEnded(template)]) === false,
        "is not set here or in a template around it, so it never ends",
        `set ${place}.deadline`,
      ],
      ...(podlessTemplates.includes(type) ? [] : [problemOfSelector(template, type, place)]),
    ];
    return problems.flatMap(([field, isProblem, reason, fix]) =>
      isProblem ? [{ resource, path: `${place}.${field}`, reason, fix }] : [],
    );
  });
  if (findings.length > 0) return findings;
  const gaps = [...checkTasks(resource, path, templates, isWatched), ...checkEarlyEnds(resource, path, templates)];
  return addedIn("0.4.0", gaps);
}

/** A Task may cause faults too, e.g. by requests with a header. It counts as one if a status check runs beside it, or beside one like it. */
function checkTasks(
  resource: Resource,
  path: string,
  templates: readonly Value[],
  isWatched: (template: Value) => Answer,
): Finding[] {
  const imageOf = (task: Value): Value => at(task, "task", "container", "image");
  const tasks = templates.filter((each) => at(each, "templateType") === "Task");
  const faultImages = new Set(tasks.filter((task) => isWatched(task) === true).map(imageOf));
  const isBesideCheck = isInside(templates, (around) => checksIn(around, templates).length > 0);
  return tasks
    .filter((task) => isWatched(task) === false && imageOf(task) !== unknown)
    .filter((task) => isBesideCheck(task) === true || faultImages.has(imageOf(task)))
    .map((task) => ({
      resource,
      path: `${path}.templates[${templates.indexOf(task)}].templateType`,
      reason: "is a Task of the experiment that no status check can abort",
      fix: "run it in a Parallel template, next to a Continuous StatusCheck with abortWithStatusCheck: true",
    }));
}

/** A check that ends before the steps beside it can abort only the first faults. */
function checkEarlyEnds(resource: Resource, path: string, templates: readonly Value[]): Finding[] {
  const lengthOf = lengthsOf(templates);
  const isWatched = isInside(templates, hasStatusCheck(templates));
  return templates.flatMap((around): Finding[] => {
    const checks = checksIn(around, templates).filter((check) => at(check, "abortWithStatusCheck") === true);
    const watched = Math.max(...checks.map(lengthOf));
    const length = lengthOf(around);
    if (checks.length === 0 || isWatched(around) !== false || !(watched < length && length < Infinity)) return [];
    const place = `${path}.templates[${templates.indexOf(checks[0])}]`;
    const reason = `ends after ${watched} s, but the steps beside it take ${length} s, so it can't abort the last ones`;
    const fix = `let its deadline and its statusCheck.duration last ${length} s`;
    return [{ resource, path: place, reason, fix }];
  });
}

/** Checks the selector. Its field has the name of the template's type, with other capitals. */
function problemOfSelector(
  template: Value,
  type: string,
  place: string,
): [field: string, isProblem: boolean, reason: string, fix: string] {
  const fields = isRecord(template) ? Object.keys(template) : [];
  const field = fields.find((key) => key.toLowerCase() === type.toLowerCase()) ?? type;
  const named = some(
    ["namespaces", "pods"].map((key) => {
      const isEmpty = empty(at(template, field, "selector", key));
      return isEmpty === unknown ? unknown : !isEmpty;
    }),
  );
  const path = `${field}.selector.namespaces`;
  const reason = "is not set, so it may affect every pod of the cluster";
  return [path, named === false, reason, `list the namespaces in ${place}.${path}`];
}
