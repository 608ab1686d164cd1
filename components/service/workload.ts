import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { dataSizeProblems } from "../kubernetes/names";
import { type ArgumentProblem, wholeNumberProblems } from "../shared/arguments";
import { dataOptions, deletableAnnotations } from "../shared/protection";
import type { SecretVariable, StoreConnection } from "../shared/store-connection";
import { configurationDigest } from "./configuration-digest";
import { createEgressPolicy, type EgressArgs, withEgress } from "./egress";
import { environmentOf } from "./environment";
import {
  claimNameOf,
  fileMounts,
  fileTexts,
  mountProblems,
  type ServiceFile,
  type ServiceVolume,
  together,
  volumeMounts,
  volumeName,
  writableMounts,
} from "./files";
import type { DedicatedPlacement } from "./isolation";
import { type PodArgs, userBounds } from "./pod";
import { type PodPatch, podPatchProblems } from "./pod-patch";
import { type SecretArgs, secretParts, secretProblems } from "./secrets";
import { containerResources, type ResourceArgs, resourceProblems, Size } from "./size";
import { storeAccess, storeAnnotations, storeProblems } from "./stores";

/** Common arguments of services and jobs. */
export interface WorkloadArgs extends SecretArgs, EgressArgs {
  /** Name of a namespace in the mesh. */
  namespace: pulumi.Input<string>;
  /** Whether its namespace is in a mesh. False: everybody may call it, and it may call everybody. Default true. */
  inMesh?: boolean;
  /** Container image. Use a digest if it must never change. */
  image: pulumi.Input<string>;
  /** Program that runs instead of the image's entry point. */
  command?: string[];
  /** Arguments that replace the image's own. */
  args?: string[];
  /**
   * Environment variables, without secrets. $(NAME) in a value inserts another variable, also one of the platform's. A change
   * restarts the replicas one by one.
   */
  configuration?: Record<string, string>;
  /**
   * Environment variables from Secrets in its namespace, e.g. the key of a payment provider. Pods wait until the Secrets exist.
   * A new value reaches only new pods, unless it is in `restartTriggers`. Default none.
   */
  secrets?: SecretVariable[];
  /**
   * CPU and memory of each replica. small: 0.25 vCPU and 256 MiB. medium: 1 vCPU and 1 GiB. large: 4 vCPU and 8 GiB. Add replicas
   * before you make them bigger. Default small.
   */
  size?: Size;
  /** CPU and memory, if no size fits. */
  resources?: ResourceArgs;
  /** Files that are mounted into the container. */
  files?: ServiceFile[];
  /** Folders that the container may write to, in addition to /tmp. They start empty, even if the image has files there. */
  writablePaths?: string[];
  /** Id of the user and the group that the container runs as, never root. Default 65,532, from 1 to 2,147,483,647. */
  runAsUser?: number;
  /** Databases, caches and brokers that it uses. Its pods may connect to them, and get their variables. Default none. */
  stores?: StoreConnection[];
  /** Namespaces of the called services that are in another one, by name. Default none. */
  dependencyNamespaces?: Record<string, string>;
  /** Whether its ServiceAccount has an IAM role, see `PodRole`. Default: only if a store needs one. */
  hasAwsRole?: boolean;
  /** Nodes on which its pods must run. Default: any. */
  placement?: DedicatedPlacement;
  /** Secret with the credentials of a private image registry. */
  imagePullSecretName?: pulumi.Input<string>;
  /** Fields that are merged into its pods, in Kubernetes' own format. */
  pod?: PodPatch;
}

interface Metadata {
  name: string;
  namespace: pulumi.Input<string>;
  labels: Record<string, string>;
}

/** The objects beside a workload's pods, and what the pods get from them. */
export interface WorkloadParts {
  pod: Pick<
    PodArgs,
    | "image"
    | "command"
    | "args"
    | "resources"
    | "serviceAccountName"
    | "configMapName"
    | "secretName"
    | "composed"
    | "stores"
    | "mounts"
    | "ownsVolumes"
    | "userId"
    | "placement"
  >;
  annotations: Record<string, pulumi.Input<string>>;
}

/** Volumes of a service with data. */
export interface VolumeArgs {
  volumes?: ServiceVolume[];
  protectData?: boolean;
}

/** @param name prefix of the objects' names in the stack */
export function workloadParts(
  name: string,
  args: WorkloadArgs & VolumeArgs,
  metadata: Metadata,
  child: pulumi.CustomResourceOptions,
): WorkloadParts {
  const { configuration, files = [], stores = [], volumes = [], hasAwsRole = false } = args;
  const serviceAccount = new kubernetes.core.v1.ServiceAccount(
    `${name}-account`,
    {
      metadata,
      automountServiceAccountToken: false,
      imagePullSecrets: args.imagePullSecretName === undefined ? [] : [{ name: args.imagePullSecretName }],
    },
    // Pods wait for their account, so none starts before the policy.
    { ...child, dependsOn: createEgressPolicy(name, args, metadata, child) },
  );
  const access = storeAccess(stores, args.secrets);
  const { plain, composed } = environmentOf(configuration ?? {}, [
    ...variableNames(args),
    ...Object.keys(args.secretConfiguration ?? {}),
  ]);
  const secrets = secretParts(name, args, metadata, child);
  const isPlain = configuration !== undefined && (composed.length === 0 || Object.keys(plain).length > 0);
  const configMap = isPlain
    ? new kubernetes.core.v1.ConfigMap(`${name}-configuration`, { metadata, data: plain }, child)
    : undefined;
  const texts = fileTexts(files);
  const filesMap =
    Object.keys(texts).length === 0
      ? undefined
      : new kubernetes.core.v1.ConfigMap(
          `${name}-files`,
          { metadata: { ...metadata, name: `${metadata.name}.files` }, data: texts },
          child,
        );
  const claims = new Map(volumes.map((volume) => [volume, claim(name, args, volume, metadata, child)]));
  return {
    pod: {
      image: args.image,
      command: args.command,
      args: args.args,
      resources: { ...containerResources(args.size ?? Size.Small), ...args.resources },
      serviceAccountName: serviceAccount.metadata.name,
      configMapName: configMap?.metadata.name,
      secretName: secrets.secretName,
      composed,
      stores: access,
      mounts: together(
        fileMounts(files, filesMap?.metadata.name),
        writableMounts(args.writablePaths ?? []),
        volumeMounts(volumes, (volume) => claims.get(volume)?.metadata.name ?? ""),
      ),
      ownsVolumes: volumes.length > 0,
      userId: args.runAsUser,
      placement: args.placement,
    },
    annotations: {
      ...withEgress(args, storeAnnotations(stores, hasAwsRole)),
      ...secrets.annotations,
      // New content changes the template, and so starts a rollout.
      ...(isPlain ? { "omega-platform/configuration": configurationDigest(sorted(plain)) } : {}),
      ...(filesMap === undefined ? {} : { "omega-platform/files": configurationDigest(sorted(texts)) }),
    },
  };
}

/** Names of a container's environment variables, except those of its configuration. */
export const variableNames = ({ stores = [], secrets = [] }: Pick<WorkloadArgs, "stores" | "secrets">): string[] =>
  storeAccess(stores, secrets).env.map(({ name }) => String(name));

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
        resources: { requests: { storage: `${gibibytes}Gi` } },
        storageClassName,
      },
    },
    { ...child, ...dataOptions(args), aliases: outlivesName ? defaultNames(claimName) : undefined },
  );
}

/** Names in the stack of all claims that have this name by default: any of its dashes may be the end of the service's name. */
const defaultNames = (claimName: string): pulumi.Alias[] =>
  [...claimName.matchAll(/-/g)].map(({ index }) => ({
    name: `${claimName.slice(0, index)}-volume${claimName.slice(index)}`,
  }));

const sorted = (texts: Record<string, string>): string =>
  JSON.stringify(Object.entries(texts).sort(([left], [right]) => (left < right ? -1 : 1)));

/** In GiB. */
export const volumeBounds = [1, 65_536] as const;

/** @param container name of the container */
export function workloadProblems(
  args: Omit<WorkloadArgs, "namespace"> & VolumeArgs,
  container: string,
): ArgumentProblem[] {
  const { command, configuration = {}, files = [], volumes = [] } = args;
  return [
    ...(command?.length === 0 ? [{ path: "command", reason: "must name a program" }] : []),
    ...resourceProblems(args.resources ?? {}),
    ...mountProblems(args),
    ...dataSizeProblems("files", Object.values(fileTexts(files))),
    ...dataSizeProblems("configuration", Object.values(configuration)),
    ...volumes.flatMap(({ gibibytes }, index) =>
      wholeNumberProblems(`volumes[${index}].gibibytes`, gibibytes, ...volumeBounds),
    ),
    ...wholeNumberProblems("runAsUser", args.runAsUser, ...userBounds),
    ...podPatchProblems(args.pod, container),
    ...storeProblems(args.stores ?? [], args.secrets),
    ...secretProblems(args, variableNames(args)),
  ];
}
