import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { dataSizeProblems } from "../kubernetes/names";
import { type ArgumentProblem, ifKnown, ifUnwrapped, wholeNumberProblems } from "../shared/arguments";
import { dataOptions, deletableAnnotations } from "../shared/protection";
import type { SecretVariable, StoreConnection } from "../shared/store-connection";
import { type DeepInput, derived, picked, type Plain, text, unwrapped } from "../shared/inputs";
import { withWaitHooks } from "../updates/hooks";
import { type AwsRoleArgs, createRoleHosts, needsCredentials, roleAnnotations, roleProblems } from "./aws-role";
import { createConfiguration, createFiles } from "./configuration";
import type { SelectedPods } from "./network-policy";
import { createEgressPolicy, type EgressArgs, withEgress } from "./egress";
import {
  claimNameOf,
  fileTexts,
  mountProblems,
  type ServiceFile,
  type ServiceVolume,
  together,
  volumeMounts,
  volumeName,
  writableMounts,
} from "./files";
import type { Generations } from "./generations/generations";
import { originalSources } from "./generations/sources";
import type { DedicatedPlacement } from "./isolation";
import { type PodArgs, type PodSecurityLevel, userBounds } from "./pod";
import { patchedResources, type PodPatch, podPatchProblems } from "./pod-patch";
import { copySecrets, type SecretArgs, secretParts, secretProblems, type SecretValues } from "./secrets";
import { containerResources, type ResourceArgs, resourceProblems, resourceRequirements, Size, tmpBounds } from "./size";
import { type StartupWaitArgs, waitContainers } from "./startup-wait";
import { storeAccess, storeAnnotations, storeProblems } from "./stores";

/** Common arguments of services and jobs. */
export interface WorkloadArgs extends SecretArgs, AwsRoleArgs, EgressArgs, StartupWaitArgs {
  /** Name of a namespace in the mesh. */
  namespace: pulumi.Input<string>;
  /** Whether its namespace is in a mesh. False: everybody may call it, and it may call everybody. @default true */
  inMesh?: boolean;
  /** Container image. Use a digest if it must never change. */
  image: pulumi.Input<string>;
  /** Program that runs instead of the image's entry point. */
  command?: pulumi.Input<pulumi.Input<string>[]>;
  /** Arguments that replace the image's own. */
  args?: pulumi.Input<pulumi.Input<string>[]>;
  /**
   * Environment variables, without secrets. $(NAME) in a value inserts another variable, also one of the platform's. A change
   * restarts the replicas one by one.
   *
   * @remarks An Output may be secret. Its value then goes into a Secret as it is, and never into the ConfigMap.
   */
  configuration?: pulumi.Input<Record<string, pulumi.Input<string>>>;
  /**
   * Environment variables from Secrets in its namespace, e.g. the key of a payment provider. Pods wait until the Secrets exist. A new value reaches
   * only new pods, unless it is in `restartTriggers`.
   * @default none
   */
  secrets?: pulumi.Input<SecretVariable[]>;
  /**
   * CPU and memory of each replica. small: 0.25 vCPU and 256 MiB. medium: 1 vCPU and 1 GiB. large: 4 vCPU and 8 GiB. Add replicas before you make
   * them bigger.
   * @default small
   */
  size?: pulumi.Input<Size>;
  /** CPU and memory, if no size fits. */
  resources?: DeepInput<ResourceArgs>;
  /** Files that are mounted into the container. */
  files?: ServiceFile[];
  /** Folders that the container may write to, in addition to /tmp. They start empty, even if the image has files there. */
  writablePaths?: DeepInput<string[]>;
  /** MiB that /tmp and writablePaths may hold together. Kubernetes evicts a pod that writes more. From 1 to 1,048,576. @default 512 */
  tmpMebibytes?: pulumi.Input<number>;
  /** Id of the user and the group that the container runs as, never root. From 1 to 2,147,483,647. @default 65,532 */
  runAsUser?: pulumi.Input<number>;
  /**
   * baseline: the image runs as in Docker, with its own user, also root, and a writable file system. That needs an exemption from the policy
   * hardened-containers, and a namespace that allows it.
   * @default restricted
   */
  podSecurity?: pulumi.Input<PodSecurityLevel>;
  /** Databases, caches and brokers that it uses. Its pods may connect to them, and get their variables. @default none */
  stores?: StoreConnection[];
  /** Namespaces of the called services that are in another one, by name. @default none */
  dependencyNamespaces?: DeepInput<Record<string, string>>;
  /** Those among them whose pods have labels of their own, by name. Their routes are in this namespace. @default none */
  dependencyPods?: DeepInput<Record<string, SelectedPods>>;
  /** Nodes on which its pods must run. @default any */
  placement?: DeepInput<DedicatedPlacement>;
  /** PriorityClass of its pods, or "" for none. @default see the component */
  priorityClassName?: pulumi.Input<string>;
  /** Secret with the credentials of a private image registry. */
  imagePullSecretName?: pulumi.Input<string>;
  /** Fields that are merged into its pods, in Kubernetes' own format. */
  pod?: pulumi.Input<PodPatch>;
}

interface Metadata {
  name: string;
  namespace: pulumi.Input<string>;
  labels: pulumi.Input<Record<string, string>>;
}

/** What pods get from the common arguments, and from the objects beside them. */
export interface PodParts extends Omit<PodArgs, "contract" | "port" | "portName" | "labels" | "priorityClassName"> {
  annotations: Record<string, pulumi.Input<string>>;
}

export interface WorkloadParts {
  serviceAccount: kubernetes.core.v1.ServiceAccount;
  pod: pulumi.Input<PodParts>;
}

/** Volumes of a service with data. */
export interface VolumeArgs {
  volumes?: ServiceVolume[];
  protectData?: boolean;
}

/** @param name prefix of the objects' names in the stack */
export function workloadParts(
  name: string,
  args: WorkloadArgs & VolumeArgs & { secretValues?: SecretValues },
  metadata: Metadata,
  child: pulumi.CustomResourceOptions,
  generations?: Generations,
): WorkloadParts {
  const { files = [], stores = [], volumes = [], secrets = [] } = args;
  const hasAwsRole = needsCredentials(args);
  const reach = [
    ...createEgressPolicy(name, { ...args, hasAwsRole }, metadata, child),
    ...createRoleHosts(name, args, metadata, child),
  ];
  const serviceAccount = new kubernetes.core.v1.ServiceAccount(
    `${name}-account`,
    {
      metadata,
      automountServiceAccountToken: false,
      imagePullSecrets: args.imagePullSecretName === undefined ? [] : [{ name: args.imagePullSecretName }],
    },
    // Pods wait for their account, so none starts before these.
    { ...child, dependsOn: reach },
  );
  const given = unwrapped(secrets, (own) => [
    ...variableNames({ stores, secrets: own }),
    ...Object.keys(args.secretConfiguration ?? {}),
  ]);
  const sources = generations?.sourcesFor(serviceAccount) ?? originalSources(child);
  const fromCopy = copySecrets(args.secretValues ?? {}, sources);
  const { secretName, annotations } = secretParts(name, args, metadata, sources, child);
  const configuration = createConfiguration(`${name}-configuration`, args.configuration, given, metadata, sources);
  const texts = createFiles(`${name}-files`, files.map(fromCopy), metadata, sources);
  const claims = new Map(volumes.map((volume) => [volume, claim(name, args, volume, metadata, child)]));
  const settings = picked(
    { ...args, hasAwsRole },
    "size",
    "resources",
    "writablePaths",
    "tmpMebibytes",
    "runAsUser",
    "podSecurity",
    "placement",
    "hasAwsRole",
    "clusterCidrs",
  );
  const resourcesOf = (known: Plain<typeof settings>) => ({
    ...containerResources(known.size ?? Size.Small),
    ...known.resources,
  });
  const initContainers = (known: Plain<typeof settings>) => {
    const own = resourceRequirements(resourcesOf(known), known.tmpMebibytes);
    return waitContainers(
      { ...args, podSecurity: known.podSecurity },
      unwrapped(args.pod, (patch) => patchedResources(own, metadata.name, patch)),
    );
  };
  const pod = derived(settings, (known): PodParts => ({
    image: args.image,
    command: args.command,
    args: args.args,
    resources: resourcesOf(known),
    initContainers: initContainers(known),
    tmpMebibytes: known.tmpMebibytes,
    serviceAccountName: serviceAccount.metadata.name,
    envFrom: unwrapped(configuration.envFrom, (plain) =>
      secretName === undefined ? plain : [...plain, { secretRef: { name: secretName } }],
    ),
    env: unwrapped(secrets, (own) =>
      unwrapped(configuration.composed, (composed) => [...storeAccess([], own.map(fromCopy)).env, ...composed]),
    ),
    stores: storeAccess(stores),
    mounts: together(
      texts.mounts,
      writableMounts(known.writablePaths ?? [], known.tmpMebibytes),
      volumeMounts(volumes, (volume) => claims.get(volume)?.metadata.name ?? ""),
    ),
    ownsVolumes: volumes.length > 0,
    userId: known.runAsUser,
    podSecurity: known.podSecurity,
    placement: known.placement,
    annotations: {
      ...withEgress({ ...args, clusterCidrs: known.clusterCidrs }, storeAnnotations(stores, known.hasAwsRole)),
      ...roleAnnotations(args),
      ...annotations,
      ...configuration.annotations,
      ...texts.annotations,
    },
  }));
  return { serviceAccount, pod };
}

/** Names of a container's environment variables, except those of its configuration. */
export const variableNames = ({
  stores = [],
  secrets = [],
}: {
  stores?: StoreConnection[];
  secrets?: SecretVariable[];
}): string[] => storeAccess(stores, secrets).env.map(({ name }) => String(name));

function claim(
  name: string,
  args: VolumeArgs,
  volume: ServiceVolume,
  metadata: Metadata,
  child: pulumi.CustomResourceOptions,
): kubernetes.core.v1.PersistentVolumeClaim {
  const { gibibytes, storageClassName } = volume;
  const claimName = claimNameOf(metadata.name, volume);
  // A component that is named after its service is renamed with it. Its claim must stay the same resource.
  const outlivesName = volume.claimName !== undefined && name === metadata.name;
  return new kubernetes.core.v1.PersistentVolumeClaim(
    outlivesName ? `${claimName}-claim` : `${name}-volume-${volumeName(volume)}`,
    {
      metadata: { ...metadata, name: claimName, annotations: deletableAnnotations(args) },
      spec: {
        accessModes: ["ReadWriteOnce"],
        resources: { requests: { storage: text`${gibibytes}Gi` } },
        storageClassName,
      },
    },
    withWaitHooks(name, {
      ...child,
      ...dataOptions(args),
      aliases: outlivesName ? defaultNames(claimName) : undefined,
    }),
  );
}

/** Names in the stack of all claims that have this name by default: any of its dashes may be the end of the service's name. */
const defaultNames = (claimName: string): pulumi.Alias[] =>
  [...claimName.matchAll(/-/g)].map(({ index }) => ({
    name: `${claimName.slice(0, index)}-volume${claimName.slice(index)}`,
  }));

/** In GiB. */
export const volumeBounds = [1, 65_536] as const;

/** @param container name of the container */
export function workloadProblems(
  args: Omit<WorkloadArgs, "namespace"> & VolumeArgs,
  container: string,
): ArgumentProblem[] {
  const { command, configuration = {}, files = [], volumes = [] } = args;
  return [
    ...ifUnwrapped(command, (words) =>
      words?.length === 0 ? [{ path: "command", reason: "must name a program" }] : [],
    ),
    ...roleProblems(args, container),
    ...ifKnown(args.resources ?? {}, resourceProblems),
    ...ifKnown(args.writablePaths, (writablePaths) => mountProblems({ files, volumes, writablePaths })),
    // An Output counts as empty: the API server refuses what is too large, and no pod waits for this check.
    ...dataSizeProblems("files", Object.values(fileTexts(files))),
    ...ifUnwrapped(configuration, (texts) => dataSizeProblems("configuration", Object.values(texts))),
    ...volumes.flatMap(({ gibibytes }, index) =>
      wholeNumberProblems(`volumes[${index}].gibibytes`, gibibytes, ...volumeBounds),
    ),
    ...wholeNumberProblems("tmpMebibytes", args.tmpMebibytes, ...tmpBounds),
    ...wholeNumberProblems("runAsUser", args.runAsUser, ...userBounds),
    ...ifUnwrapped(args.pod, (patch) => podPatchProblems(patch, container)),
    ...ifUnwrapped(args.secrets, (secrets) => [
      ...storeProblems(args.stores ?? [], secrets),
      ...secretProblems(args, variableNames({ stores: args.stores, secrets })),
    ]),
  ];
}
