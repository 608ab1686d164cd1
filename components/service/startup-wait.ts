import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../shared/arguments";
import { images } from "../shared/images";
import { derived, text, unwrapped } from "../shared/inputs";
import { fieldOf, isFields, merged } from "../shared/patch";
import type { StoreConnection } from "../shared/store-connection";
import { PodSecurityLevel, restricted, unprivilegedId } from "./pod";

// Some CNIs, such as that of k3s, admit a new pod to a NetworkPolicy only after some seconds. A restart doesn't help a job, because
// each retry is a new pod. So an init container waits until the pod's stores accept connections.

export interface StartupWaitArgs {
  /**
   * What a new pod waits for before its program starts, for 30 s at most: names of its `stores`, or addresses such as db:3306. [] switches the wait
   * off.
   * @default the stores with a `clientImage`
   */
  dependsOn?: string[];
}

export const waitContainerName = "wait-for-connections";
export const longestWaitSeconds = 30;

/** Its arguments are the seconds, and the addresses. It succeeds after that time too: a program may work without its stores. */
export const waitScript = `trap 'exit 143' TERM
for address in "\${@:2}"; do
  until timeout 2 bash -c ': <> "/dev/tcp/$0/$1"' "\${address%:*}" "\${address##*:}" 2> /dev/null; do
    if [ "$SECONDS" -ge "$1" ]; then
      echo "$address accepts no connection after $1 s. The program starts anyway."
      exit 0
    fi
    sleep 0.2
  done
done`;

/**
 * Connections of this user bypass Istio's proxy. The proxy would accept each one itself, or not run yet if it is no native sidecar.
 * https://istio.io/latest/docs/setup/additional-setup/cni/#compatibility-with-application-init-containers
 */
const proxyUser = 1337;

interface Waiting extends StartupWaitArgs {
  stores?: StoreConnection[];
  inMesh?: boolean;
}

export const isAddress = (entry: string): boolean => /^[a-z0-9.-]+:\d{1,5}$/i.test(entry);

/**
 * Undefined if the pod waits for nothing.
 *
 * @param resources of the program's container. With the same ones the pod needs no more quota, and keeps its QoS class
 */
export function waitContainers(
  { dependsOn, stores = [], inMesh = true, podSecurity }: Waiting & { podSecurity?: PodSecurityLevel },
  resources: pulumi.Input<types.input.core.v1.ResourceRequirements>,
): types.input.core.v1.Container[] | undefined {
  const awaited = stores.filter(({ name, clientImage }) => dependsOn?.includes(name) ?? clientImage !== undefined);
  const addresses = [
    ...awaited.flatMap(({ endpoints }) => endpoints.map(({ host, port }) => text`${host}:${port}`)),
    ...(dependsOn ?? []).filter(isAddress),
  ];
  if (addresses.length === 0) return undefined;
  // Such a pod may have no user for its containers.
  const ownUser = podSecurity === PodSecurityLevel.Baseline ? unprivilegedId : undefined;
  return [
    {
      name: waitContainerName,
      image: stores.find(({ clientImage }) => clientImage !== undefined)?.clientImage ?? images.postgres,
      command: ["bash", "-c", waitScript, waitContainerName, String(longestWaitSeconds)],
      args: addresses,
      resources,
      securityContext: { ...restricted, runAsUser: inMesh ? proxyUser : ownUser },
    },
  ];
}

/**
 * Gives the container a user of its own if patches have left its pod without one. Its image's user is root, which the kubelet refuses.
 * Other pods stay as they are, because a change would restart them and repeat their jobs.
 *
 * @param holder a pod's spec, or an object that has one
 */
export function withWaitUser<Holder>(holder: Holder): Holder;
export function withWaitUser(holder: unknown): unknown {
  return unwrapped(holder, (known): unknown => {
    if (!isFields(known)) return known;
    const inner = ["jobTemplate", "template", "spec"].find((field) => known[field] !== undefined);
    if (inner !== undefined) return { ...known, [inner]: withWaitUser(known[inner]) };
    if (known.initContainers === undefined) return known;
    const initContainers = unwrapped(known.initContainers, (list) =>
      Array.isArray(list) ? list.map((container) => withUser(container, known)) : list,
    );
    return { ...known, initContainers };
  });
}

function withUser(container: unknown, pod: unknown): unknown {
  return unwrapped(container, (known) => {
    if (fieldOf(known, "name") !== waitContainerName) return known;
    const users = [known, pod].map((each) => ["securityContext", "runAsUser"].reduce(fieldOf, each));
    return derived(users, ([own, ofPod]) =>
      (own ?? ofPod) === undefined ? merged(known, { securityContext: { runAsUser: unprivilegedId } }, {}) : known,
    );
  });
}

export const waitProblems = ({ dependsOn = [], stores = [] }: Waiting): ArgumentProblem[] =>
  dependsOn.flatMap((entry, index) =>
    isAddress(entry) || stores.some(({ name }) => name === entry)
      ? []
      : {
          path: `dependsOn[${index}]`,
          reason: `"${entry}" must name one of the stores, or an address such as db:3306`,
        },
  );
