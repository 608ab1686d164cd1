import { addedIn, definePolicy, type Finding, type Resource } from "../pack/policy";
import { aws } from "../resources/aws";
import { ifAgent, ifFixedInHook, ifNetworkPlugin } from "../resources/chart-excuses";
import { isNodePlugin, isOfChart } from "../resources/chart-roles";
import { agentExplanation, isNodeAgent } from "../resources/confinement";
import { kindOf, ofKind } from "../resources/kubernetes";
import { containersOf, type Pod, podOf } from "../resources/pods";
import {
  checkRequirements,
  type Expectation,
  expectation,
  isAbsent,
  isLike,
  isNotTrue,
  isSet,
  type Requirements,
  valuesAt,
  withAlternative,
} from "../resources/requirements";
import { at, equal, list, parsedJson, textOf, type Value } from "../resources/values";

export const hostAccess = definePolicy<object>({
  name: "host-access",
  family: "workloads",
  principle: "Ω6",
  severity: "high",
  level: "advisory",
  description: "No pod or task uses its node's network, processes or files.",
  protects: "an attacker who takes over a node from one container, for example through the runtime's socket",
  fix: "leave the setting out; for an agent that runs on each node, say why in its pod's annotation omega-policies/host-access",
  url: "https://kubernetes.io/docs/concepts/security/pod-security-standards/#baseline",
  settings: {},
  resource: (resource) => [
    ...checkPod(resource),
    ...checkRequirements(resource, requirements),
    ...ofKind([resource], aws.ecsTaskDefinition).flatMap(checkTasks),
  ],
  excuse: (finding) => ifAgent(finding.resource) ?? ifNetworkPlugin(finding.resource) ?? ifFixedInHook(finding),
});

const nodeReason = "so an attacker in a container can take over the node";

function consequenceOf(hostPath: Value): string {
  const exposesNode = isNodeDirectory(hostPath) || isAboveNodeDirectory(hostPath);
  return exposesNode ? nodeReason : "so its containers reach files of their node";
}

const isUnsetUnless = (fits: (value: Value) => boolean): Expectation => expectation(fits, isAbsent.fix);

const isNotHostNamespace = isUnsetUnless((value) => value !== "host");

const isCsiVolume = expectation(
  (value) => !isSet(value),
  (path) => `set spec.csi in place of ${path}`,
);

const isOwnNetwork = isLike("awsvpc", (value) => value !== "host");

const requirements: Requirements = {
  "core:PersistentVolume": [["spec.hostPath", isCsiVolume, "so its data is on only one node, and readable there"]],
  [aws.ecsTaskDefinition]: [
    ["pidMode", isNotHostNamespace, nodeReason],
    ["ipcMode", isNotHostNamespace, nodeReason],
    ["networkMode", isOwnNetwork, "so its containers reach services that listen only on the node"],
    ["volumes[].hostPath", isUnsetUnless((value) => !isNodeDirectory(value)), nodeReason],
  ],
};

/** Whether access to a directory is enough to take over the node or its containers. */
const isNodeDirectory = (path: Value): boolean =>
  typeof path === "string" &&
  /^\/(\.{0,2}|(bin|boot|dev|etc|home|lib|opt|proc|root|run|sbin|sys|usr|var\/run|var\/lib\/(containerd|docker|etcd|kubelet|rancher))(\/.*)?)$/.test(
    path,
  );

const isAboveNodeDirectory = (path: Value): boolean => typeof path === "string" && /^\/var(\/lib)?\/?$/.test(path);

/** A DaemonSet may use its own directory on the node, and read logs. */
function checkPod(resource: Resource): Finding[] {
  const pod = podOf(resource);
  if (pod === undefined || isNodeAgent(pod) !== false || isNodePlugin(resource)) return [];
  const isAgent = kindOf(resource).endsWith(":DaemonSet");
  const shared = ["hostNetwork", "hostPID", "hostIPC"]
    .filter((field) => !isNotTrue(at(pod.spec, field)))
    .map((field) => `${pod.path}.${field}`)
    .map((path) => ({
      resource,
      path,
      reason: "is true, so its containers aren't isolated from their node",
      formerReason: `is true, ${nodeReason}`,
      fix: withAlternative(isAbsent.fix(path), agentExplanation),
    }));
  const volumes = valuesAt(pod.spec, "volumes[].hostPath.path")
    .filter(
      ({ value }) => isNodeDirectory(value) || isAboveNodeDirectory(value) || (typeof value === "string" && !isAgent),
    )
    .map(({ path, value }): Finding => ({
      resource,
      since: isAgent && !isNodeDirectory(value) ? "0.2.0" : undefined,
      path: `${pod.path}.${path}`,
      reason: `is ${textOf(value)}, ${consequenceOf(value)}`,
      formerReason: `is ${textOf(value)}, ${nodeReason}`,
      extent: mountsOf(pod, valuesAt(pod.spec, path.replace("hostPath.path", "name"))[0]?.value),
      fix: withAlternative(
        "copy the files of hostPath to a persistentVolumeClaim and use that, or an emptyDir if they may be lost",
        agentExplanation,
      ),
    }));
  const ports = isAgent
    ? []
    : containersOf(pod).flatMap(({ container, path }) =>
        valuesAt(container, "ports[].hostPort")
          .filter(({ value }) => typeof value === "number" && value > 0)
          .map((port) => ({
            resource,
            path: `${path}.${port.path}`,
            reason: `is ${textOf(port.value)}, so no node can run two of these pods`,
            fix: "leave hostPort out, and give the pods a Service",
          })),
      );
  const findings = [...shared, ...volumes, ...ports, ...addedIn("0.2.0", checkProbeHosts(resource, pod))];
  if (!isOfChart(resource)) return findings;
  const group = { path: pod.path, sumUp: sumUpAgent };
  return findings.map((finding) => ({ ...finding, group }));
}

/** Whether to trust a chart's pod with its node is one decision. */
function sumUpAgent(findings: readonly Finding[]): { reason: string; fix: string } {
  const uses = findings.map(({ resource, path }) => {
    const value = valuesAt(resource.props, path)[0]?.value;
    return typeof value === "string" ? value : path.replace(/.*\./, "");
  });
  return {
    reason: `uses its node's ${uses.join(", ")}, so its containers aren't isolated from it`,
    fix: withAlternative("leave out those that the pod doesn't need", agentExplanation),
  };
}

/** Which containers see a volume, how much of it, and whether they can write to it. */
const mountsOf = (pod: Pod, volume: Value): Value =>
  containersOf(pod).flatMap(({ container }) =>
    list(at(container, "volumeMounts"))
      .filter((mount) => equal(at(mount, "name"), volume) !== false)
      .map((mount): Value => ({
        container: at(container, "name"),
        readOnly: at(mount, "readOnly"),
        subPath: at(mount, "subPath"),
        mountPropagation: at(mount, "mountPropagation"),
      })),
  );

const hostFields = [
  "startupProbe",
  "readinessProbe",
  "livenessProbe",
  "lifecycle.postStart",
  "lifecycle.preStop",
].flatMap((handler) => [`${handler}.httpGet.host`, `${handler}.tcpSocket.host`]);

/** The kubelet sends probes and hooks from the node's network, where no NetworkPolicy applies. */
function checkProbeHosts(resource: Resource, pod: Pod): Finding[] {
  return containersOf(pod).flatMap(({ container, path }) =>
    hostFields.flatMap((field): Finding[] => {
      const host = at(container, ...field.split("."));
      if (typeof host !== "string" || host === "") return [];
      const reason = `is ${host}, so the node sends requests there on the pod's behalf`;
      const fix = withAlternative(isAbsent.fix(`${path}.${field}`), agentExplanation);
      return [{ resource, path: `${path}.${field}`, reason, fix }];
    }),
  );
}

function checkTasks(resource: Resource): Finding[] {
  const path = "containerDefinitions";
  const containers = list(parsedJson(at(resource.props, path)));
  return containers
    .filter((container) => at(container, "privileged") === true)
    .map((container) => ({
      resource,
      path,
      reason: `${textOf(at(container, "name"))} is privileged, ${nodeReason}`,
      fix: `leave privileged out in ${path}`,
    }));
}
