import { addedIn, definePolicy, type Finding, type Resource } from "../pack/policy";
import {
  type Excuse,
  ifAgent,
  ifFixed,
  ifFixedInHook,
  ifHook,
  ifNetworkPlugin,
  ifOfChart,
  ifUsual,
} from "../resources/chart-excuses";
import { isNodePlugin, isOfChart } from "../resources/chart-roles";
import { hasReason } from "../resources/kubernetes";
import { checkConfinement } from "../resources/confinement";
import { type Container, containersOf, type Pod, podOf } from "../resources/pods";
import { valuesAt, withAlternative } from "../resources/requirements";
import type { FindingGroup, Summary } from "../resources/resource";
import { at, isMissing, list, textOf, unknown, type Value } from "../resources/values";
import { selectsWindows } from "../resources/windows";

export const hardenedContainers = definePolicy<object>({
  name: "hardened-containers",
  family: "workloads",
  principle: "Ω6",
  severity: "high",
  description:
    "No container runs as root or can become root. Each has no capabilities, a read-only root file system and the runtime's seccomp profile. No pod turns off AppArmor, SELinux or the masks of /proc, or has unsafe sysctls or volumes.",
  protects: "an attacker who gets from one container to its node, and from there to all pods on it",
  fix: "set the missing fields of securityContext; for a pod that must run as root, say why in its annotation omega-policies/runs-as-root",
  url: "https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted",
  settings: {},
  resource: (resource) => {
    const pod = podOf(resource);
    if (pod === undefined || isNodePlugin(resource)) return [];
    // A pod may have to run as root, e.g. to read files of its node. The other requirements still apply.
    const isPlain = hasReason(at(pod.metadata, "annotations"), "runs-as-root") === false;
    const applicable = requirements.filter(({ isAboutRoot }) => isPlain || !isAboutRoot);
    const check = (fields: readonly FieldRequirement[]): Finding[] =>
      containersOf(pod).flatMap((container) => fields.flatMap((field) => checkField(resource, pod, container, field)));
    const confinement = addedIn("0.2.0", checkConfinement(resource, pod));
    const system = at(pod.spec, "os", "name");
    if (system === unknown) return confinement;
    // Windows has none of the other fields.
    if (runsOnWindows(pod)) {
      const asAdministrator = check(applicable.filter(({ field }) => field === "runAsNonRoot"));
      return [...(system === "windows" ? addedIn("0.2.0", asAdministrator) : asAdministrator), ...confinement];
    }
    const found = check(applicable);
    const overridden = applicable
      .flatMap((requirement) => checkPodField(resource, pod, requirement))
      .filter(({ path }) => !found.some((finding) => finding.path === path));
    return [...found, ...addedIn("0.2.0", overridden), ...confinement];
  },
  excuse: excuseField,
});

function runsOnWindows(pod: Pod): boolean {
  const system = at(pod.spec, "os", "name");
  return isMissing(system) ? selectsWindows(pod) : system === "windows";
}

function excuseField(finding: Finding): Excuse | undefined {
  const { resource, path } = finding;
  if (ifAgent(resource) && ifNetworkPlugin(resource)) return "needed by its chart";
  const [, owner, field] = /^(.*)\.securityContext\.(\w+)/.exec(path) ?? [];
  const ofPod = `${podOf(resource)?.path}.securityContext`;
  const valueAt = (place: string): Value => valuesAt(resource.props, place)[0]?.value;
  const requirement = requirements.find((each) => each.field === field);
  // Beside these no other field would confine an agent.
  const isPrivileged = valueAt(`${owner}.securityContext.privileged`) === true;
  const inherited = (setting: string): Value =>
    valueAt(`${owner}.securityContext.${setting}`) ?? valueAt(`${ofPod}.${setting}`);
  const isHostProcess = inherited("windowsOptions.hostProcess") === true;
  const user = inherited("runAsUser");
  const asAgent =
    isPrivileged || isHostProcess || (user === 0 && requirement?.isAboutRoot) ? ifAgent(resource) : undefined;
  // Whoever installs a chart should decide about a privileged service, even if no value can change it.
  if (asAgent !== undefined || field === "privileged") return asAgent ?? ifFixedInHook(finding);
  // A hook may leave out what is safer than the defaults. What it asks for beyond them is reported.
  const isLeftOut = isMissing(valueAt(path));
  if (isLeftOut && ifHook(resource)) return ifHook(resource);
  // The user's number already keeps the container from being root.
  if (field === "runAsNonRoot" && isLeftOut && typeof user === "number" && user > 0) return ifUsual(resource);
  // A chart gives the user 0 to an init container so that it can prepare a volume.
  const preparesAsRoot = path.includes(".initContainers[") && valueAt(`${owner}.securityContext.runAsUser`) === 0;
  if (preparesAsRoot) return ifOfChart(resource);
  // The default is false too, so a chart says it only for an image that writes there.
  if (field === "readOnlyRootFilesystem" && valueAt(path) === false) return ifOfChart(resource);
  const mayInherit = requirement?.isInherited && isLeftOut;
  return mayInherit ? ifFixed(resource, path, `${ofPod}.${field}`) : ifFixed(resource, path);
}

/** A field of a securityContext, and its required value. */
interface FieldRequirement {
  field: string;
  /** The part of the field to check, if the field is an object that is inherited as a whole. */
  part?: string;
  wanted: string;
  /** What a wrong value allows. */
  risk: string;
  /** The released wording of the risk, whose hash baselines store. */
  formerRisk?: string;
  /** An example, if several values are accepted. */
  example?: string;
  fits: (value: Value) => boolean;
  /** Whether a container without the field inherits it from its pod. */
  isInherited?: true;
  /** Whether pods that must run as root are exempt. */
  isAboutRoot?: true;
}

const requirements: readonly FieldRequirement[] = [
  {
    field: "allowPrivilegeEscalation",
    wanted: "false",
    risk: "a process can get more rights than it started with",
    fits: (value) => value === false,
  },
  {
    field: "readOnlyRootFilesystem",
    wanted: "true",
    risk: "an attacker can install programs",
    fits: (value) => value === true,
  },
  {
    field: "privileged",
    wanted: "false",
    risk: "an attacker in the container controls the node",
    fits: (value) => value !== true,
  },
  {
    field: "capabilities.drop",
    wanted: "[ALL]",
    risk: "it keeps default capabilities of the kernel",
    formerRisk: "it has kernel capabilities that it doesn't need",
    fits: (value) => list(value).some((name) => name === "ALL" || name === unknown),
  },
  {
    field: "capabilities.add",
    wanted: "[NET_BIND_SERVICE] at most",
    risk: "it has kernel capabilities that help an attacker to reach the node",
    example: "[]",
    fits: (value) => list(value).every((name) => name === "NET_BIND_SERVICE" || name === unknown),
  },
  {
    field: "runAsNonRoot",
    wanted: "true",
    risk: "it may run as root",
    fits: (value) => value === true,
    isInherited: true,
    isAboutRoot: true,
  },
  {
    field: "runAsUser",
    wanted: "above 0",
    risk: "it runs as root",
    example: "1000",
    fits: (value) => value !== 0,
    isInherited: true,
    isAboutRoot: true,
  },
  {
    field: "seccompProfile",
    part: "type",
    wanted: "RuntimeDefault or Localhost",
    risk: "it may make every system call",
    example: "RuntimeDefault",
    fits: (value) => value === "RuntimeDefault" || value === "Localhost",
    isInherited: true,
  },
];

const rootExplanation = "for a pod that must run as root, say why in its annotation omega-policies/runs-as-root";

/** The pod's own value must fit even if all containers override it, because injected containers inherit it. */
function checkPodField(resource: Resource, pod: Pod, requirement: FieldRequirement): Finding[] {
  if (!requirement.isInherited || isMissing(at(pod.spec, "securityContext", requirement.field))) return [];
  return checkField(resource, pod, { container: {}, path: pod.path, runsOn: true, isInjected: false }, requirement);
}

function checkField(
  resource: Resource,
  pod: Pod,
  { container, path, isInjected }: Container,
  requirement: FieldRequirement,
): Finding[] {
  const { field, part, wanted, example = wanted, fits, isInherited = false, isAboutRoot = false } = requirement;
  const steps = field.split(".");
  const own = at(container, "securityContext", ...steps);
  const shared = isInherited ? at(pod.spec, "securityContext", ...steps) : undefined;
  const isOwn = !isMissing(own) || isMissing(shared);
  const whole = isOwn ? own : shared;
  const value = part === undefined ? whole : at(whole, part);
  const isFilledIn = isMissing(value) && isInjected !== false;
  if (value === unknown || isFilledIn || fits(value)) return [];
  const place = [isOwn ? path : pod.path, "securityContext", field, part].filter(Boolean).join(".");
  const shown = Array.isArray(value) ? `[${value.map(String).join()}]` : textOf(value ?? "not set");
  const fix = withAlternative(`set ${place}: ${example}`, isAboutRoot ? rootExplanation : undefined);
  const because = (text: string): string => `is ${shown}, must be ${wanted}; otherwise ${text}`;
  const reason = because(riskOf(requirement, pod, container));
  const formerReason = because(requirement.formerRisk ?? requirement.risk);
  const chartFix = isInherited && isMissing(own) ? `${inheritedFix} ${settingOf(requirement)}` : undefined;
  // A field of the pod is wrong once for all of its containers.
  const group = isOwn ? groupOf(resource, pod, path) : undefined;
  return [{ resource, path: place, reason, formerReason, fix, chartFix, group }];
}

/** A chart's values often serve several containers at once, so its pod has one violation. */
function groupOf(resource: Resource, pod: Pod, container: string): FindingGroup {
  if (isOfChart(resource) && containersOf(pod).length > 1) return { path: pod.path, sumUp: sumUpPod };
  return { path: `${container}.securityContext`, sumUp };
}

const inheritedFix = "give the pod's own securityContext, which its containers inherit,";

const settingOf = ({ field, part, wanted, example = wanted }: FieldRequirement): string =>
  `${field}${part ? `.${part}` : ""}: ${example}`;

/** What runAsNonRoot prevents depends on the system, and on the container's user. */
function riskOf({ field, risk }: FieldRequirement, pod: Pod, container: Value): string {
  if (field !== "runAsNonRoot") return risk;
  if (runsOnWindows(pod)) return "it may run as an administrator";
  const user = at(container, "securityContext", "runAsUser") ?? at(pod.spec, "securityContext", "runAsUser");
  if (user === 0) return "it runs as root";
  return typeof user === "number"
    ? "the Pod Security Standard restricted refuses it, although its user isn't root"
    : risk;
}

/** One finding for all fields of a securityContext. */
function sumUp(findings: readonly Finding[]): Summary {
  const unmet = requirements.filter(({ field }) => findings.some(({ path }) => path.includes(`Context.${field}`)));
  const risks = new Set(findings.map(({ reason }) => reason.replace(/^.*; otherwise /, "")));
  const values = unmet.map(settingOf).join(", ");
  const fix = `give it ${values}. Try the image with these first: it may need a runAsUser, or an emptyDir with a sizeLimit where it writes`;
  return {
    reason: `isn't hardened: ${[...risks].join("; ")}`,
    fix: withAlternative(fix, unmet.some(({ isAboutRoot }) => isAboutRoot) ? rootExplanation : undefined),
    chartFix: findings.every(({ chartFix }) => chartFix !== undefined) ? `${inheritedFix} ${values}` : undefined,
  };
}

function sumUpPod(findings: readonly Finding[]): Summary {
  const names = findings.map(({ resource, path }) => {
    const [name] = valuesAt(resource.props, path.replace(/\.securityContext.*/, ".name"));
    return textOf(name?.value);
  });
  const summary = sumUp(findings);
  return { ...summary, reason: `${summary.reason} (in ${[...new Set(names)].join(", ")})` };
}
