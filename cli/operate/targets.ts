import { existsSync } from "node:fs";
import { stackFilePath } from "../../stack-file/project";
import { commandLine, option } from "../shared/command-line";
import { UserError } from "../shared/errors";
import { projectRoot } from "../shared/paths";
import { exportState } from "../shared/pending-operations";
import { stackIn } from "../plan/stack-file";
import { type StoredResource, storedResources } from "../plan/stored-state";
import { rehearsalPlaces } from "../rehearsal/shared/paths";
import { chosenStack } from "../chosen-stack";
import { metadataOf, type Workload, workloadsIn } from "./deployed";
import { Kubectl } from "./kubectl";
import { kubectlOf, providerSettings, pulumiOf, revealed } from "./stack-access";

/** A stack that is deployed, and the way to its cluster. */
export interface Target {
  resources: StoredResource[];
  workloads: Workload[];
  kubectl: Kubectl;
  /** Why no container runs there. Undefined: they do. */
  withoutContainers?: string | undefined;
  /** Whether its clouds are simulated. */
  isRehearsed: boolean;
  /** Whether the operators of Kafka, Vitess and Dragonfly are emulated, as on a rehearsal's real nodes. */
  hasEmulatedOperators?: boolean;
  /** The list of a rehearsal's addresses on this machine. */
  localAddresses?: string | undefined;
  /** Returns the name by which the nodes get one of the platform's images. */
  platformImage(image: string): Promise<string>;
}

export interface TargetOptions {
  stack: string | undefined;
  /** Of the kubeconfig, in place of the stack's own. */
  context?: string | undefined;
}

/** A stack of `pulumi up`. Its state has its namespaces, and the provider's kubeconfig and context. */
export async function realTarget({ stack: given, context }: TargetOptions): Promise<Target> {
  // Pulumi needs the organization, which the file's name doesn't have.
  const stack = given ?? chosenStack(undefined);
  const resources = await exported(stack);
  const workloads = workloadsIn(resources);
  const known = landmarksIn(resources);
  const [first] = known;
  if (first === undefined)
    throw new UserError(`stack ${stack} has no services or stores: pulumi up creates them. ${ofRehearsal}`);
  const plain = providerSettings(resources, first.provider);
  const isEncrypted = [plain.kubeconfig, plain.context].some((value) => typeof value === "object");
  const settings = isEncrypted
    ? revealed(providerSettings(await exported(stack, "--show-secrets"), first.provider))
    : plain;
  const kubectl = kubectlOf(settings, context);
  const chosen = context ?? (settings.context || undefined);
  // Without a context in the stack, the current one may be another cluster with the same names.
  const found = await (workloads.length > 0
    ? kubectl.in(first.namespace).get("serviceaccounts")
    : kubectl.get("namespace", first.name));
  if (!found.some(({ metadata }) => known.some(({ uid }) => uid === metadata?.uid))) {
    throw new UserError(
      `${chosen === undefined ? "kubectl's current context" : `the context ${chosen}`} isn't the cluster of stack ${stack}: ` +
        "choose that with --context. If the objects were made anew, e.g. from a backup, run pulumi refresh",
    );
  }
  const platformImage = async (image: string) => mirrored(chosenStack(stack), image);
  return { resources, workloads, kubectl, isRehearsed: false, platformImage };
}

/** Objects by which the stack's cluster is known: the ServiceAccounts of its workloads, or else its namespaces. */
function landmarksIn(resources: readonly StoredResource[]): Omit<Workload, "isJob">[] {
  const workloads = workloadsIn(resources);
  if (workloads.length > 0) return workloads;
  return resources
    .filter(({ type }) => type === "kubernetes:core/v1:Namespace")
    .map((resource) => ({ ...metadataOf(resource), provider: resource.provider }));
}

function mirrored(stack: string, image: string): string {
  if (!existsSync(stackFilePath(projectRoot, stack))) return image;
  const { mirror } = stackIn(projectRoot, stack).sections;
  return typeof mirror === "string" ? `${mirror}/${image}` : image;
}

const ofRehearsal = "For a rehearsed stack, put rehearse before the command";

async function exported(stack: string, ...flags: string[]): Promise<StoredResource[]> {
  const state = await exportState(pulumiOf(stack), ...flags).catch((error: unknown) => {
    throw error instanceof UserError ? new UserError(`${error.message}\n${ofRehearsal}`) : error;
  });
  return state.deployment.resources ?? [];
}

/** A stack of `rehearse up`. */
export async function rehearsedTarget({ stack: given }: TargetOptions): Promise<Target> {
  const stack = chosenStack(given);
  const paths = rehearsalPlaces();
  const resources = storedResources(paths, stack);
  if (landmarksIn(resources).length === 0) {
    throw new UserError(
      `the rehearsal has no services or stores of stack ${stack}: ${commandLine("rehearse up", { stack })}`,
    );
  }
  const { hasRealNodes, provideImage, rehearsedCluster } = await import("../rehearsal/environment.js");
  const { openAddresses } = await import("../rehearsal/cluster/nodes/addresses.js");
  const { program, kubeconfig, isSimulated } = await rehearsedCluster(paths, stack);
  const real = `${commandLine("rehearse down", { stack })}, and then ${commandLine("rehearse up", { stack, nodes: "real" })}. Without root on Linux, use ${option("nodes", "kind")}`;
  return {
    resources,
    workloads: workloadsIn(resources),
    isRehearsed: true,
    hasEmulatedOperators: hasRealNodes(paths, stack),
    localAddresses: openAddresses(paths, stack),
    platformImage: async (image) => {
      const name = mirrored(stack, image);
      await provideImage(paths, stack, name);
      return name;
    },
    kubectl: new Kubectl(program, [`--kubeconfig=${kubeconfig}`]),
    withoutContainers: isSimulated ? `the pods of ${stack} are simulated, and run no program: ${real}` : undefined,
  };
}
