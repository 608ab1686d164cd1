// Controls of the Pod Security Standards for settings whose default is safe.
import type { Finding, Resource } from "./resource";
import { hasReason } from "./kubernetes";
import { type Pod, podAndContainers } from "./pods";
import { pathStep, valuesAt, withAlternative } from "./requirements";
import { type Answer, at, isMissing, isRecord, list, textOf, unknown, type Value } from "./values";

/** Whether the pod says why it needs access to its node. */
export const isNodeAgent = (pod: Pod): Answer => hasReason(at(pod.metadata, "annotations"), "host-access");

export const agentExplanation =
  "for an agent that runs on each node, say why in its pod's annotation omega-policies/host-access";

/** Sysctls that affect only their own pod. */
const safeSysctls = [
  "kernel.shm_rmid_forced",
  ...[
    "ip_local_port_range",
    "ip_local_reserved_ports",
    "ip_unprivileged_port_start",
    "ping_group_range",
    "tcp_fin_timeout",
    "tcp_keepalive_intvl",
    "tcp_keepalive_probes",
    "tcp_keepalive_time",
    "tcp_notsent_lowat",
    "tcp_rmem",
    "tcp_slow_start_after_idle",
    "tcp_syncookies",
    "tcp_wmem",
  ].map((name) => `net.ipv4.${name}`),
];

const noAppArmor = "so AppArmor doesn't confine it";
const noSeLinux = "so SELinux may not confine it";

/** Fields of a pod's or a container's securityContext, the values that they may have if they are set, and the risk of others. */
const controls: readonly (readonly [field: string, allowed: readonly Value[], risk: string])[] = [
  ["windowsOptions.hostProcess", [false], "so it runs directly on its node"],
  ["procMount", ["Default"], "so it can read and change the node's kernel settings in /proc"],
  ["appArmorProfile.type", ["RuntimeDefault", "Localhost"], noAppArmor],
  ["seLinuxOptions.type", ["container_t", "container_init_t", "container_kvm_t", "container_engine_t"], noSeLinux],
  ["seLinuxOptions.user", [], noSeLinux],
  ["seLinuxOptions.role", [], noSeLinux],
  ["sysctls[].name", safeSysctls, "which can affect other pods of the node"],
];

/** The keys that a volume may have. The policy host-access checks hostPath. */
const volumeKeys = new Set([
  "name",
  "configMap",
  "csi",
  "downwardAPI",
  "emptyDir",
  "ephemeral",
  "hostPath",
  "image",
  "persistentVolumeClaim",
  "projected",
  "secret",
]);

export function checkConfinement(resource: Resource, pod: Pod): Finding[] {
  const volumes = checkVolumes(resource, pod);
  if (isNodeAgent(pod) !== false) return volumes;
  const finding = (path: string, value: Value, risk: string): Finding => ({
    resource,
    path,
    reason: `is ${textOf(value)}, ${risk}`,
    fix: withAlternative(`leave ${path.replace(/\.name$/, "")} out`, agentExplanation),
  });
  const fields = podAndContainers(pod).flatMap(({ container, path }) =>
    controls.flatMap(([field, allowed, risk]) =>
      valuesAt(at(container, "securityContext"), field)
        .filter(({ value }) => isGiven(value) && !allowed.includes(value))
        .map((place) => finding(`${path}.securityContext.${place.path}`, place.value, risk)),
    ),
  );
  // Before Kubernetes 1.30 the profile was an annotation.
  const annotations = at(pod.metadata, "annotations");
  const profiles = Object.entries(isRecord(annotations) ? annotations : {})
    .filter(([key]) => key.startsWith("container.apparmor.security.beta.kubernetes.io/"))
    .filter(([, value]) => isGiven(value) && !/^(runtime\/default$|localhost\/)/.test(textOf(value)))
    .map(([key, value]) =>
      finding(pod.path.replace(/spec$/, `metadata.annotations${pathStep(key)}`), value, noAppArmor),
    );
  return [...fields, ...profiles, ...volumes];
}

const isGiven = (value: Value): boolean => !isMissing(value) && value !== "" && value !== unknown;

function checkVolumes(resource: Resource, pod: Pod): Finding[] {
  return list(at(pod.spec, "volumes")).flatMap((volume, index) =>
    Object.entries(isRecord(volume) ? volume : {})
      .filter(([key, value]) => !volumeKeys.has(key) && isGiven(value))
      .map(([key]) => ({
        resource,
        path: `${pod.path}.volumes[${index}].${key}`,
        reason: "is set, so the node mounts storage that no administrator has provided",
        fix: `use persistentVolumeClaim in place of ${key}, bound to the same storage so that its data stays`,
      })),
  );
}
