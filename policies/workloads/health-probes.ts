import { stacksSetting } from "../pack/config";
import { addedIn, definePolicy, type Finding, isInStacks, type Resource } from "../pack/policy";
import { type Excuse, ifFixed, ifUsual } from "../resources/chart-excuses";
import { isNodePlugin, isOfChart, servesNoRequests } from "../resources/chart-roles";
import { hasReason } from "../resources/kubernetes";
import { type Container, containersOf, podOf, portsOf, runsToItsEnd } from "../resources/pods";
import { valuesAt } from "../resources/requirements";
import {
  type Answer,
  at,
  equal,
  every,
  isMissing,
  isRecord,
  list,
  numberOf,
  some,
  textOf,
  unknown,
  type Value,
} from "../resources/values";
import { brokenAlone, brokenPromises } from "../workload-kinds";

interface ProbesConfig {
  probes: string[];
  stacks: string[];
}

export const healthProbes = definePolicy<ProbesConfig>({
  name: "health-probes",
  family: "workloads",
  principle: "Ω3",
  severity: "high",
  description:
    "Every long-running workload has a health check. In Kubernetes each container has a readiness and a liveness probe. They use ports of the pod, and readiness fails before liveness.",
  protects: "traffic to pods that can't serve it, and hung pods that are never restarted",
  fix: "give the container a readinessProbe, and a livenessProbe with a higher failureThreshold; for a worker that can't be probed, say why in its annotation omega-policies/unprobed",
  url: "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/",
  settings: {
    probes: {
      type: "array",
      minItems: 1,
      items: { type: "string", enum: ["startupProbe", "readinessProbe", "livenessProbe"] },
      default: ["readinessProbe", "livenessProbe"],
      description: "Probes that every long-running container must have.",
    },
    stacks: stacksSetting("Stacks in which a service of the platform needs a person's reason to have no probes"),
  },
  resource: (resource, { probes, stacks }) => [
    ...(hasUnprobedReason(resource) === false ? checkProbes(resource, probes) : []),
    ...addedIn("0.2.0", [...checkPorts(resource), ...checkEqualProbes(resource)]).map(asDetail),
    ...brokenAlone("health", resource, { isProduction: isInStacks(resource, stacks) }),
  ],
  stack: (resources, { stacks }) => brokenPromises("health", resources, {}, (each) => isInStacks(each, stacks)),
  excuse: excuseProbe,
});

function excuseProbe({ resource, path }: Finding): Excuse | undefined {
  const probe = valuesAt(resource.props, path)[0]?.value;
  const container = valuesAt(resource.props, path.replace(/\.\w+Probe.*/, ""))[0]?.value;
  if (!isRecord(probe))
    return ifFixed(resource, path) ?? (hasNothingToProbe(container) ? ifUsual(resource) : undefined);
  if (resource.foreignChart !== undefined && checksOnlyProcess(probe)) return "usual for its role";
  // A probe that is there fails later if one of its numbers changes.
  return ifFixed(resource, `${path}.failureThreshold`, `${path}.periodSeconds`);
}

/** Without a port only a command could probe it, and its chart shows none. */
const hasNothingToProbe = (container: Value): boolean =>
  isRecord(container) &&
  portsOf(container).length === 0 &&
  Object.keys(consequences).every((probe) => isMissing(container[probe]));

/** The paths at which programs answer as long as they run. */
const processPaths = /^\/$|\/(healthz|healthy|livez?|liveness|alive|ping|metrics)$/;

const checksOnlyProcess = (probe: Value): boolean =>
  isRecord(at(probe, "tcpSocket")) || processPaths.test(textOf(at(probe, "httpGet", "path")));

/** What happens without a probe. */
const consequences: Record<string, string> = {
  startupProbe: "the liveness probe may kill it while it starts",
  readinessProbe: "it gets requests that it can't answer yet",
  livenessProbe: "it isn't restarted when it hangs",
};

/** A container without a port may get no requests. */
const consequencesWithoutPort: Record<string, string> = {
  ...consequences,
  readinessProbe: "it counts as ready before it works",
};

const probeHandlers = ["exec", "grpc", "httpGet", "tcpSocket"];

/** A worker without a port may have nothing to probe. Kubernetes restarts it when its process ends. */
const hasUnprobedReason = ({ props }: Resource): Answer => hasReason(at(props, "metadata", "annotations"), "unprobed");

const asDetail = (finding: Finding): Finding => ({ ...finding, isDetail: true });

function checkProbes(resource: Resource, probes: readonly string[]): Finding[] {
  const containers = longRunningContainers(resource);
  const unchecked = withoutHealthCheck(containers);
  return containers.flatMap((container) => {
    const findings = missingProbes(resource, container, probes);
    const breaksPromise = unchecked.includes(container);
    if (isNodePlugin(resource)) return breaksPromise ? addedIn("0.6.0", findings) : [];
    return breaksPromise ? findings : findings.map(asDetail);
  });
}

/** A pod has a health check if each container with a port has a readiness or a liveness probe. Without ports, one probe is enough. */
function withoutHealthCheck(containers: readonly Container[]): Container[] {
  const isProbed = ({ container }: Container): boolean =>
    ["readinessProbe", "livenessProbe"].some((probe) => problemOfProbe(at(container, probe)) === undefined);
  const own = containers.filter(({ isInjected }) => isInjected !== true);
  const serving = own.filter(({ container }) => portsOf(container).length > 0);
  if (serving.length > 0) return serving.filter((each) => !isProbed(each));
  return own.some(isProbed) ? [] : own.slice(0, 1);
}

/** A pod is ready only if all of its containers are, so a container without a port can probe another one. */
function consequencesFor(resource: Resource, container: Value): Record<string, string> {
  if (portsOf(container).length === 0) return consequencesWithoutPort;
  const monitor = longRunningContainers(resource).find(
    (other) =>
      !other.isInjected && portsOf(other.container).length === 0 && isRecord(at(other.container, "readinessProbe")),
  );
  if (monitor === undefined) return consequences;
  const unless = `unless the probe of ${textOf(at(monitor.container, "name"))} checks it`;
  return { ...consequences, readinessProbe: `${consequences.readinessProbe} (${unless})` };
}

function missingProbes(resource: Resource, { container, path }: Container, probes: readonly string[]): Finding[] {
  const hasLiveness = !isMissing(at(container, "livenessProbe"));
  const results = consequencesFor(resource, container);
  const group = { path, sumUp: (findings: readonly Finding[]) => sumUpProbes(findings, results) };
  return probes.flatMap((probe): Finding[] => {
    const problem = problemOfProbe(at(container, probe));
    if (problem === undefined) return [];
    if (probe === "readinessProbe" && servesNoRequests(resource, container)) return [];
    const formerReason = `${problem}, so ${consequences[probe]}`;
    const isStartAlone = probe === "startupProbe" && !hasLiveness;
    const reason = isStartAlone
      ? `${problem}, so it isn't restarted if its start hangs`
      : `${problem}, so ${results[probe]}`;
    return [{ resource, path: `${path}.${probe}`, reason, formerReason, group }];
  });
}

function sumUpProbes(findings: readonly Finding[], effects: Record<string, string>): { reason: string } {
  const probes = findings.map(({ path }) => path.replace(/.*\./, ""));
  const results = probes.filter((probe) => probe !== "startupProbe").map((probe) => effects[probe]);
  return { reason: `has no working ${probes.join(" or ")}, so ${results.join(", and ")}` };
}

function problemOfProbe(probe: Value): string | undefined {
  if (isMissing(probe)) {
    return "is not set";
  }
  const checks = !isRecord(probe) || probeHandlers.some((handler) => !isMissing(probe[handler]));
  return checks ? undefined : `has none of ${probeHandlers.join(", ")}`;
}

/**
 * A named port must be the container's own. A number works without being declared, so it is only reported if the pod declares
 * other ports, and nothing else shows that it is served.
 */
function checkPorts(resource: Resource): Finding[] {
  const containers = longRunningContainers(resource);
  const ofPod = containers.flatMap(({ container }) => portsOf(container));
  return containers
    .filter(({ isInjected }) => isInjected === false)
    .flatMap(({ container, path }) =>
      portFields.flatMap((field): Finding[] => {
        const port = at(container, ...field.split("."));
        const number = numberOf(port);
        if (isMissing(port) || port === unknown || (number !== undefined && ofPod.length === 0)) return [];
        if (typeof number === "number" && some(containers.map((each) => isGivenPort(each, number))) !== false)
          return [];
        if (typeof number === "number" && isProbedTwice(container, number) !== false) return [];
        const exists =
          number === undefined
            ? some(portsOf(container).map((each) => equal(at(each, "name"), port)))
            : some(ofPod.map((each) => equal(at(each, "containerPort"), number)));
        const reason = `is ${textOf(port)}, which is not one of the container's ports`;
        const fix = `use one of ${path}.ports, or add this port there`;
        // Charts such as ingress-nginx probe a program's default port without declaring it, and have no value that would.
        if (number !== undefined && isOfChart(resource)) return [];
        return exists === false ? [{ resource, path: `${path}.${field}`, reason, fix }] : [];
      }),
    );
}

/** Whether readiness and liveness use the same port. If nothing listened there, no rollout would ever end. */
function isProbedTwice(container: Value, port: number): Answer {
  const uses = (probe: string): Answer =>
    some(portHandlers.map((handler) => equal(numberOf(at(container, probe, handler, "port")), port)));
  return every([uses("readinessProbe"), uses("livenessProbe")]);
}

/** Whether a container is told to use a port, as by `--health-probe-bind-address=:8081`. */
function isGivenPort({ container }: Container, port: number): Answer {
  const itemsOf = (field: string): Value[] =>
    at(container, field) === unknown ? [unknown] : list(at(container, field));
  const texts = [...itemsOf("command"), ...itemsOf("args"), ...itemsOf("env").map((each) => at(each, "value"))];
  const mention = new RegExp(`(^|[\\s=:])${port}($|[\\s,/])`);
  return some(texts.map((text) => (text === unknown ? unknown : mention.test(textOf(text)))));
}

const portHandlers = ["httpGet", "tcpSocket", "grpc"];

const portFields = Object.keys(consequences).flatMap((probe) =>
  portHandlers.map((handler) => `${probe}.${handler}.port`),
);

/** Kubernetes' manual accepts one endpoint for both, if the liveness probe has more patience. */
function checkEqualProbes(resource: Resource): Finding[] {
  return longRunningContainers(resource).flatMap(({ container, path }): Finding[] => {
    if (servesNoRequests(resource, container)) return [];
    const readiness = at(container, "readinessProbe");
    const liveness = at(container, "livenessProbe");
    const check = checkOf(liveness);
    const isSame = check !== undefined && check === checkOf(readiness);
    if (!isSame || !(secondsToFail(liveness) <= secondsToFail(readiness))) return [];
    const reason =
      "checks the same as the readiness probe and fails as early, so an overloaded pod is restarted before it can recover";
    const fix = `check only the process itself in ${path}.livenessProbe, or give it a higher failureThreshold`;
    return [{ resource, path: `${path}.livenessProbe`, reason, fix }];
  });
}

/** What a probe checks, as a text to compare. */
function checkOf(probe: Value): string | undefined {
  const handler = probeHandlers.find((each) => isRecord(at(probe, each)));
  if (handler === undefined) return undefined;
  const [command, ...fields] = ["command", "port", "path", "service"].map((field) => at(probe, handler, field));
  const parts = [handler, ...fields, ...(Array.isArray(command) ? list(command) : [command])];
  return parts.includes(unknown) ? undefined : JSON.stringify(parts);
}

/** NaN if it is unknown. */
function secondsToFail(probe: Value): number {
  const period = at(probe, "periodSeconds") ?? 10;
  const failures = at(probe, "failureThreshold") ?? 3;
  return typeof period === "number" && typeof failures === "number" ? period * failures : Number.NaN;
}

function longRunningContainers(resource: Resource): Container[] {
  const pod = podOf(resource);
  return pod === undefined || runsToItsEnd(resource) ? [] : containersOf(pod).filter(({ runsOn }) => runsOn);
}
