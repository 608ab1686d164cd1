import { runLabel } from "../../components/kubernetes/names";
import type { Live, Pod } from "../../components/kubernetes/live";
import type { Shell } from "./pipe";

export type Template = Pick<Live<Pod>, "metadata" | "spec">;

export interface RunArgs {
  podName: string;
  /** The template's container that the commands run in. */
  container: string;
  /** The pod is deleted with it. */
  owner: { kind: "ServiceAccount" | "ConfigMap"; name: string; uid: string };
  /** Image from which an init container copies a static shell. Undefined: the container has `/bin/sh` and `sleep`. */
  busybox: string | undefined;
}

/** Name of that init container, and of its volume. */
export const copyName = "omega-run";
const copied = `/.${copyName}/busybox`;

/** A shell may drop variables with names such as `discovery.type`. The kernel still has them. */
const withAllVariables = `omega_words=$#
while IFS= read -r -d '' omega_pair; do
  case "\${omega_pair%%=*}" in [0-9]* | *[!A-Za-z0-9_]*) set -- "$omega_pair" "$@";; esac
done < /proc/self/environ
[ "$#" = "$omega_words" ] || set -- ${copied} env -- "$@"
exec "$@"`;

export const shellOf = ({ busybox }: Pick<RunArgs, "busybox">): Shell =>
  busybox === undefined
    ? { sh: ["/bin/sh"], sleep: "sleep", exec: 'exec "$@"' }
    : { sh: [copied, "sh"], sleep: `${copied} sleep`, exec: withAllVariables };

/** Only the container's first process gets SIGTERM. It passes that on, and leaves the commands their grace period. */
const waiting = ({ sleep }: Shell): string => `stop() {
  [ "$$" = 1 ] && kill -TERM -1 && while kill -0 -1; do ${sleep} 1; done
  exit 143
} 2> /dev/null
trap stop TERM
${sleep} ${deadlineSeconds} & wait`;

/** If this program is killed, nobody deletes the pod. Then it ends after a day. */
const deadlineSeconds = 86_400;

/** Volumes with the service's data. Its own pod has them open. */
export const claimsIn = ({ spec }: Template): (string | undefined)[] =>
  (spec?.volumes ?? []).filter(({ persistentVolumeClaim }) => persistentVolumeClaim).map(({ name }) => name);

/**
 * A pod of a template that waits for `kubectl exec`. It keeps the labels, by which network policies and the mesh know it. It has no
 * hash of a ReplicaSet, which would adopt it. It has no ports and never gets ready, so no Service sends it traffic.
 */
export function runPod(template: Template, { podName, container, owner, busybox }: RunArgs): Live<Pod> {
  const { metadata: { labels = {}, annotations = {} } = {}, spec = {} } = template;
  const claims = claimsIn(template);
  const withoutClaims = <Item extends { name?: string }>(items: Item[] = []) =>
    items.filter(({ name }) => !claims.includes(name));
  const without = (texts: Record<string, string>, pattern: RegExp) =>
    Object.fromEntries(Object.entries(texts).filter(([key]) => !pattern.test(key)));
  const shell = shellOf({ busybox });
  const mounts = busybox === undefined ? [] : [{ name: copyName, mountPath: `/.${copyName}` }];
  const { resources, securityContext } = spec.containers?.find(({ name }) => name === container) ?? {};
  const copy = { name: copyName, image: busybox, command: ["/bin/busybox", "cp", "/bin/busybox", copied] };
  const own = {
    // Kubernetes would replace $(NAME) and $$.
    command: [...shell.sh, "-c", waiting(shell)].map((word) => word.replaceAll("$", "$$$$")),
    args: undefined,
    ports: undefined,
    lifecycle: undefined,
    startupProbe: undefined,
    readinessProbe: undefined,
    livenessProbe: undefined,
  };
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: podName,
      // A Job's template has labels by which the Job would adopt it.
      labels: { ...without(labels, /^(batch\.kubernetes\.io\/)?(controller-uid|job-name)$/), [runLabel]: "true" },
      annotations: {
        ...without(annotations, /^prometheus\.io\//),
        "karpenter.sh/do-not-disrupt": "true",
        // A proxy that is an ordinary container would keep the pod from ending.
        "sidecar.istio.io/nativeSidecar": "true",
      },
      ownerReferences: [{ apiVersion: "v1", ...owner }],
    },
    spec: {
      ...spec,
      restartPolicy: "Never",
      activeDeadlineSeconds: deadlineSeconds,
      terminationGracePeriodSeconds: 10,
      readinessGates: [{ conditionType: runLabel }],
      topologySpreadConstraints: undefined,
      volumes: [...withoutClaims(spec.volumes), ...mounts.map(({ name }) => ({ name, emptyDir: {} }))],
      initContainers: [
        ...mounts.map((mount) => ({ ...copy, resources, securityContext, volumeMounts: [mount] })),
        ...(spec.initContainers ?? []).map((each) => ({ ...each, volumeMounts: withoutClaims(each.volumeMounts) })),
      ],
      containers: spec.containers?.map((each) =>
        each.name === container
          ? { ...each, ...own, volumeMounts: [...withoutClaims(each.volumeMounts), ...mounts] }
          : { ...each, volumeMounts: withoutClaims(each.volumeMounts) },
      ),
    },
  };
}
