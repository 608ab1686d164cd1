import { runLabel } from "../../components/kubernetes/names";
import type { Workload } from "./deployed";
import type { Live, Pod } from "./kubectl";

export type Template = Pick<Live<Pod>, "metadata" | "spec">;

export interface RunArgs {
  podName: string;
  command: readonly string[];
  stdin: boolean;
  tty: boolean;
}

/** If this program is killed, nobody deletes the pod. Then it ends after a day. */
const deadlineSeconds = 86_400;

/** Volumes with the service's data. Its own pod has them open. */
export const claimsIn = ({ spec }: Template): (string | undefined)[] =>
  (spec?.volumes ?? []).filter(({ persistentVolumeClaim }) => persistentVolumeClaim).map(({ name }) => name);

/**
 * A pod of a workload's template, for one command. It keeps the labels, by which network policies and the mesh know it. It has no
 * hash of a ReplicaSet, which would adopt it. It has no ports and never gets ready, so no Service sends it traffic.
 */
export function runPod(template: Template, workload: Workload, { podName, command, stdin, tty }: RunArgs): Live<Pod> {
  const { metadata: { labels = {}, annotations = {} } = {}, spec = {} } = template;
  const claims = claimsIn(template);
  const withoutClaims = <Item extends { name?: string }>(items?: Item[]) =>
    items?.filter(({ name }) => !claims.includes(name));
  const without = (texts: Record<string, string>, pattern: RegExp) =>
    Object.fromEntries(Object.entries(texts).filter(([key]) => !pattern.test(key)));
  const own = {
    // Kubernetes would replace $(NAME) and $$.
    command: command.map((word) => word.replaceAll("$", "$$$$")),
    args: undefined,
    stdin,
    stdinOnce: stdin,
    tty,
    ports: undefined,
    lifecycle: undefined,
    startupProbe: undefined,
    readinessProbe: undefined,
    livenessProbe: undefined,
    // The command's output is shown anyway, and would stay in the pod's status.
    terminationMessagePolicy: "File",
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
      ownerReferences: [{ apiVersion: "v1", kind: "ServiceAccount", name: workload.name, uid: workload.uid }],
    },
    spec: {
      ...spec,
      restartPolicy: "Never",
      activeDeadlineSeconds: deadlineSeconds,
      terminationGracePeriodSeconds: 10,
      readinessGates: [{ conditionType: runLabel }],
      topologySpreadConstraints: undefined,
      volumes: withoutClaims(spec.volumes),
      initContainers: spec.initContainers?.map((each) => ({ ...each, volumeMounts: withoutClaims(each.volumeMounts) })),
      containers: spec.containers?.map((each) => ({
        ...each,
        ...(each.name === workload.name ? own : {}),
        volumeMounts: withoutClaims(each.volumeMounts),
      })),
    },
  };
}
