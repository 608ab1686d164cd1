import { createInterface } from "node:readline/promises";
import { chosenStack } from "../../chosen-stack";
import { withFileOfStack } from "../../pull-request";
import { orphanCommands, possibleOrphan } from "../../rehearsal/pulumi/orphans";
import { UserError } from "../../shared/errors";
import {
  type ExportedState,
  exportState,
  needsRecovery,
  type PendingOperation,
  type Pulumi,
  settle,
  type StateResource,
} from "../../shared/pending-operations";
import { kindOf, nameOf } from "../../shared/urn";
import { metadataOf } from "../deployed";
import type { Kubectl } from "../kubectl";
import { kubectlOf, providerSettings, pulumiOf, revealed } from "../stack-access";
import { createdObject, type Finding, helmRelease, notCreated, toRefresh } from "./findings";

/** Unlocks a stack after a killed update, and enters into its state what that update has done. */
export async function recover(given: string | undefined, isConfirmed: boolean): Promise<void> {
  const stack = given ?? chosenStack(undefined);
  await withFileOfStack(chosenStack(stack), () => recoverStack(stack, isConfirmed));
}

async function recoverStack(stack: string, isConfirmed: boolean): Promise<void> {
  const pulumi = pulumiOf(stack);
  const state = await exportState(pulumi);
  const findings = await examine(stack, state);
  if (!needsRecovery(state.deployment)) console.log(`Stack ${stack} has no pending operations.`);
  if (!isConfirmed) await confirm(stack);
  if (JSON.stringify(await exportState(pulumi)) !== JSON.stringify(state)) {
    throw new UserError(`the state of ${stack} has just changed, so an update still runs: wait for its end`);
  }
  await unlock(pulumi);
  for (const { repair } of findings) await repair?.();
  const adopted = findings.flatMap((finding) => finding.adopted ?? []);
  if (needsRecovery(state.deployment)) await settle(pulumi, state, adopted);
  if (findings.some(({ needsUser }) => needsUser)) {
    throw new UserError(
      `stack ${stack} is unlocked, but not all was adopted: take the steps above, and then update it`,
    );
  }
  console.log(`Stack ${stack} is unlocked. Run the update again: it waits for what was interrupted.`);
}

/** Prints what became of each pending operation. It only reads. */
async function examine(stack: string, state: ExportedState): Promise<Finding[]> {
  const pending = state.deployment.pending_operations ?? [];
  if (pending.length === 0) return [];
  const pulumi = pulumiOf(stack);
  const { deployment: plain } = await exportState(pulumi, "--show-secrets");
  const resources = revealed(plain.resources ?? []);
  const since = await lastSuccess(pulumi, resources);
  const clusters = new Map<string | undefined, Kubectl>();

  async function findingOf({ type, resource }: PendingOperation, inputs: unknown): Promise<Finding> {
    const isNew = type === "creating";
    if (!resource.type.startsWith("kubernetes:")) return isNew ? createdElsewhere(resource, stack) : toRefresh;
    const kubectl = clusters.get(resource.provider) ?? (await verifiedCluster(resource.provider, resources));
    clusters.set(resource.provider, kubectl);
    const examined = { resource, inputs, kubectl, since };
    if (resource.type === "kubernetes:helm.sh/v3:Release") return helmRelease(examined, isNew);
    if (!isNew) return toRefresh;
    // A patch changes somebody else's object, and can be repeated.
    return resource.type.endsWith("Patch") ? notCreated : createdObject(examined);
  }

  const findings: Finding[] = [];
  console.log(`Pending operations of stack ${stack}:`);
  for (const [index, operation] of pending.entries()) {
    const { custom, type, urn } = operation.resource;
    if (!custom) continue;
    const finding = await findingOf(operation, plain.pending_operations?.[index]?.resource.inputs);
    console.log(`  ${operation.type} ${kindOf(type)} ${nameOf(urn)}: ${finding.summary}`);
    findings.push(finding);
  }
  return findings;
}

/** A cloud's resource has an id that only the lost answer had. */
function createdElsewhere(resource: StateResource, stack: string): Finding {
  const isOnlyInState = /^(pulumi|random|tls):/.test(resource.type);
  if (isOnlyInState) return notCreated;
  const commands = orphanCommands(possibleOrphan(resource, stack, false));
  return { summary: ["it may exist in the cloud. If so:", ...commands].join("\n    "), needsUser: true };
}

/** In another cluster nothing would be found, and the refresh would drop the stack's objects from its state. */
async function verifiedCluster(provider: string | undefined, resources: readonly StateResource[]): Promise<Kubectl> {
  const kubectl = kubectlOf(providerSettings(resources, provider));
  const landmarks = resources.filter(
    (each) => each.provider === provider && /^kubernetes:core\/v1:(Namespace|ServiceAccount)$/.test(each.type),
  );
  if (landmarks.length === 0) return kubectl;
  for (const landmark of landmarks) {
    const { name, namespace, uid } = metadataOf(landmark);
    const [live] = await kubectl.in(namespace).get(`${kindOf(landmark.type)}/${name}`);
    if (live?.metadata?.uid === uid) return kubectl;
  }
  throw new UserError(
    "this cluster has none of the stack's objects: set KUBECONFIG and the current context as for pulumi up",
  );
}

/** The end of the last successful update, or else the start of the first. In milliseconds since 1970. */
async function lastSuccess(pulumi: Pulumi, resources: readonly StateResource[]): Promise<number> {
  const printed = await pulumi(["stack", "history", "--json", "--page-size=100"]);
  const history = JSON.parse(printed) as { kind: string; result: string; endTime?: string }[];
  const update = history.find(({ kind, result }) => kind === "update" && result === "succeeded");
  const root = resources.find(({ type }) => type === "pulumi:pulumi:Stack");
  return Math.max(Date.parse(update?.endTime ?? "") || 0, Date.parse(root?.created ?? "") || 0);
}

async function confirm(stack: string): Promise<void> {
  const warning = `This unlocks stack ${stack}, which is safe only if no update of it still runs`;
  if (!process.stdin.isTTY) throw new UserError(`${warning}. To confirm that, add --yes`);
  const terminal = createInterface(process.stdin, process.stdout);
  const answer = await terminal.question(`${warning}. Go on? [y/N] `).catch(() => "no");
  terminal.close();
  if (!/^y(es)?$/i.test(answer.trim())) throw new UserError("nothing was changed");
}

async function unlock(pulumi: Pulumi): Promise<void> {
  await pulumi(["cancel", "--yes"]).catch((error: unknown) => {
    // Pulumi Cloud refuses to cancel an update that has ended.
    const isUnlocked = error instanceof UserError && /\[409\]|never been updated/.test(error.message);
    if (!isUnlocked) throw error;
  });
}
