import { rmSync } from "node:fs";
import { join } from "node:path";
import { uncheckedLines } from "../plan/answers";
import { UserError, warnAbout } from "../shared/errors";
import { ownFilePath, stackFilePath } from "../../stack-file/project";
import { checkStackFiles } from "../plan/stack-checks";
import { inRehearsal } from "../rehearsal/providers/unlisted-type";
import { commandLine } from "../shared/command-line";
import { missingSecrets, withChosenSecrets } from "../rehearsal/pulumi/chosen-secrets";
import * as engine from "../rehearsal/pulumi/operations";
import { type Plan, planStack } from "../plan/plan";
import { deletable, type Observation } from "../rehearsal/pulumi/progress";
import { type NamedResource, whatStays } from "../rehearsal/pulumi/state";
import { keepImages } from "../rehearsal/pulumi/kept-images";
import { refuseSecondRun } from "../rehearsal/pulumi/lock";
import { orphanCommands, type PossibleOrphan } from "../rehearsal/pulumi/orphans";
import { forgetOrphans, recover } from "../rehearsal/pulumi/recovery";
import { openSession, removeStack, type Session } from "../rehearsal/pulumi/session";
import { imagesOfOperators, startOperators } from "../rehearsal/operators/start";
import { storedResources, storedState } from "../plan/stored-state";
import { addOnsFor } from "../rehearsal/cluster/nodes/add-ons";
import { addresses, closeAddresses, withLoadBalancers } from "../rehearsal/cluster/nodes/addresses";
import { installedCharts, prepareCharts } from "../rehearsal/cluster/nodes/charts";
import { imagesOf } from "../rehearsal/cluster/nodes/choice";
import { needsNewCluster } from "../rehearsal/cluster/nodes/kind";
import { containerdCommands, realCluster } from "../rehearsal/cluster/nodes/nodes";
import { provideImages } from "../rehearsal/cluster/nodes/own-images";
import {
  chooseNodes,
  type ClusterChoice,
  type Environment,
  forgetCluster,
  prepareTools,
  provideEnvironment,
  rememberCluster,
} from "../rehearsal/environment";
import { readFileIfExists, writePrivateFile } from "../shared/files";
import { projectRoot } from "../shared/paths";
import { rehearsalPaths, workFolder } from "../rehearsal/shared/paths";
import { PhaseTimes, screen } from "../rehearsal/shared/screen";
import { releaseAdvice, withOwnCommands, workloadNames } from "./failed-release";
import { type BuildFlags, LocalImages } from "./local-images";
import { summary } from "./summary";

export interface RunFlags extends ClusterChoice, BuildFlags {
  /** It is part of a larger run, which prints the summary. */
  part?: true | undefined;
}

/** Only this stack, whatever others belong to it. */
export async function up(stack: string, flags: RunFlags): Promise<void> {
  const times = new PhaseTimes();
  const { session, environment, plan, images } = await prepare(stack, flags, true, times);
  const { kind, realNodes } = environment;
  const planned = plan.resources.length;
  const fingerprint = plan.fingerprint();
  let resources = planned;
  const lastUpdate = join(session.workDirectory, "last-update");
  const [lastFingerprint, lastImages = "{}"] = readFileIfExists(lastUpdate)?.split("\n") ?? [];
  // A preview would show only the new images, and the policy pack checks the update too.
  const isOnlyRebuilt = lastFingerprint === fingerprint && lastImages !== JSON.stringify(images);
  const workloads = workloadNames(plan.resources);
  const log = logFor(stack, workloads);
  let isChecked = false;
  let takesTwoUpdates = false;
  // The same variable as for `pulumi up --skip-preview`.
  if (process.env.PULUMI_OPTION_SKIP_PREVIEW !== "true" && !isOnlyRebuilt) {
    step("Preview, with the policy pack");
    const previewed = await times.measure("preview", () => report(engine.preview(session, planned, log)));
    resources = previewed.resources;
    isChecked = previewed.changes.length === 0;
  }
  rememberCluster(rehearsalPaths(), stack, flags, environment);
  // A preview doesn't show changed options, such as `protect`. Only an update stores them.
  if (isChecked && lastFingerprint === fingerprint) {
    console.log("  There is nothing to update.");
  } else {
    step(isChecked ? "Update" : "Update, with the policy pack");
    rmSync(lastUpdate, { force: true });
    const updated = await times
      .measure("update", () => withLoadBalancers(report(engine.update(session, resources, isChecked, log)), kind))
      .catch((error: unknown) => {
        if (!(error instanceof UserError)) throw error;
        const advice = releaseAdvice(error.message, stack, workloads, !flags["no-build"]);
        throw new UserError([withOwnCommands(error.message, stack, workloads), ...advice].join("\n"));
      });
    writePrivateFile(lastUpdate, `${fingerprint}\n${JSON.stringify(images)}`);
    takesTwoUpdates = updated.takesTwoUpdates;
  }
  forgetOrphans(session);
  console.log(`\n${times}`);
  if (!flags.part) {
    console.log(summary(stack, storedResources(rehearsalPaths(), stack), environment));
    const nodes = kind ?? realNodes?.tools;
    if (nodes) console.log(await addresses(rehearsalPaths(), stack, plan.resources, nodes));
  }
  if (takesTwoUpdates) console.log(`\nThe change of ${stack} takes a second update: run the same command again.`);
}

function logFor(stack: string, workloads: readonly string[]): (line: string) => void {
  return (line) => screen.log(withOwnCommands(line, stack, workloads));
}

export async function preview(stack: string, flags: RunFlags): Promise<void> {
  const { session, plan } = await prepare(stack, flags, true);
  step("Preview, with the policy pack");
  const log = logFor(stack, workloadNames(plan.resources));
  const { changes } = await report(engine.preview(session, plan.resources.length, log));
  for (const { operation, type, name, properties } of changes) {
    console.log(`  ${operation} ${type} ${name}${properties.length > 0 ? `: ${properties.join(", ")}` : ""}`);
  }
}

export async function refresh(stack: string, flags: RunFlags): Promise<void> {
  const { session } = await prepare(stack, flags, false);
  step("Refresh: what exists against what the state says");
  await report(engine.refresh(session, storedResources(rehearsalPaths(), stack).length));
}

export async function down(stack: string, flags: RunFlags): Promise<void> {
  const isPreview = stackFilePath(projectRoot, stack) !== ownFilePath(projectRoot, stack);
  if (isPreview && storedState(rehearsalPaths(), stack) === undefined)
    return console.log(`There is no stack ${stack} here.`);
  const { session, environment } = await prepare(stack, flags, false);
  const stays = listRemaining(stack);
  step("Destroy");
  await report(engine.destroy(session, storedResources(rehearsalPaths(), stack)));
  forgetOrphans(session);
  if (environment.realNodes || environment.kind) await closeAddresses(rehearsalPaths(), stack);
  if (stays) return;
  forgetCluster(rehearsalPaths(), stack);
  if (isPreview) return removeStack(session, stack);
  if (environment.hasSimulatedNodes || environment.realNodes || environment.kind)
    console.log(`  The control plane still runs; ${commandLine("rehearse stop")} ends it.`);
}

/** Lists what `down` will leave of the stack, before anything is deleted. Returns whether there is any. */
export function listRemaining(stack: string): boolean {
  const stays = whatStays(storedResources(rehearsalPaths(), stack));
  if (stays.protected.length === 0) return false;
  step(`What stays of ${stack}`);
  const reason = `are protected. ${deletable}, run ${commandLine("rehearse up", { stack })}, and then ${commandLine("rehearse down", { stack })} again`;
  tellKept(stays.protected, reason);
  if (stays.needed.length > 0) {
    console.log(["  And what these need:", ...stays.needed.map(line)].join("\n"));
  }
  return true;
}

interface Prepared {
  session: Session;
  environment: Environment;
  /** What the program makes. */
  plan: Plan;
  /** Entries of `omega:images` for images of this machine. */
  images: Record<string, string>;
}

/**
 * Does everything before the engine runs, so that errors in the configuration are found within seconds.
 *
 * @param runsProgram false: the stack's own images aren't needed
 */
async function prepare(
  stack: string,
  flags: RunFlags,
  runsProgram: boolean,
  times = new PhaseTimes(),
): Promise<Prepared> {
  const paths = rehearsalPaths();
  refuseSecondRun(paths, stack);
  const prepared = await prepareCluster(stack, flags, runsProgram, times);
  const session = await openSession(paths, prepared.environment, stack);
  tellOrphans(await recover(paths, session));
  return { ...prepared, session };
}

/** The part of `prepare` that leaves the stack's state alone: tools, cluster and images. */
export async function prepareCluster(
  stack: string,
  flags: RunFlags,
  runsProgram: boolean,
  times = new PhaseTimes(),
): Promise<Omit<Prepared, "session">> {
  const paths = rehearsalPaths();
  const { log, during } = screen;
  const plan = await checkConfiguration(stack, times);
  const { resources } = plan;
  step("Tools");
  const local = new LocalImages(stack, imagesOf(resources), flags);
  const { nodes, choice } = await chooseNodes(paths, stack, flags, resources, local.has, log);
  const addOns = addOnsFor(resources);
  await times.measure("tools", () => prepareTools([stack], choice, screen, nodes, addOns));
  log("ready");
  step("Clusters");
  const folder = join(paths.controlPlanes, realCluster);
  const start = async (): Promise<Environment> => {
    const environment = await provideEnvironment(paths, stack, choice, log, nodes, addOns);
    log(environment.cluster === undefined ? "none" : `Kubernetes: ${environment.cluster}`);
    if (environment.realNodes) {
      const ofOperators = imagesOfOperators(resources);
      const images = [
        ...(runsProgram ? await local.others(imagesOf(resources)) : []),
        ...(await prepareCharts(folder, installedCharts(resources))),
        ...ofOperators,
      ];
      await provideImages(folder, images, environment.realNodes.tools, log);
      if (ofOperators.length > 0) await startOperators(folder);
    }
    return environment;
  };
  const environment = await times.measure("clusters", () => during(() => "starting", start));
  const { realNodes, kind, hasSimulatedNodes, cluster } = environment;
  if (runsProgram && kind && kind.containerds.length < nodes)
    throw needsNewCluster(`the stack needs ${nodes} nodes, and kind can't add any to ${kind.name}`);
  const running = kind ?? (realNodes && { folder, containerds: containerdCommands(folder, realNodes.tools) });
  let images = hasSimulatedNodes || cluster === undefined ? local.madeUp() : {};
  if (runsProgram && running && (await local.hasAny())) {
    step("Images");
    images = await times.measure("images", () => local.provide(running));
  }
  if (runsProgram) keepImages(workFolder(paths, stack), images);
  return { environment, plan, images };
}

/** Returns what the program makes. */
export async function checkConfiguration(stack: string, times: PhaseTimes): Promise<Plan> {
  step(`Configuration of ${stack}`);
  const check = async (): Promise<Plan> => {
    warnAbout([...checkStackFiles(projectRoot, stack).warnings, ...missingSecrets(stack)]);
    const plan = await planStack(projectRoot, stack, true, withChosenSecrets(stack));
    screen.log("valid");
    for (const line of uncheckedLines(plan.unchecked, inRehearsal)) screen.log(line);
    return plan;
  };
  return times.measure("configuration", () => screen.during(() => "planning it", check));
}

function tellOrphans(orphans: PossibleOrphan[]): void {
  if (orphans.length === 0) return;
  console.log(
    "  A run was interrupted while it made these. In a real cloud they may exist without the state knowing; an update makes others:",
  );
  for (const orphan of orphans) {
    console.log([`    ${orphan.type} ${orphan.name}`, ...orphanCommands(orphan)].join("\n      "));
  }
}

async function report(running: Promise<Observation>): Promise<Observation> {
  const observation = await running;
  console.log(`  ${counts(observation)}`);
  if (observation.kept.length > 0) {
    tellKept(observation.kept, "are no longer in the stack, and stay where they are until somebody deletes them there");
  }
  return observation;
}

function tellKept(kept: NamedResource[], reason: string): void {
  console.log([`  Kept, because they hold data: they ${reason}.`, ...kept.map(line)].join("\n"));
}

const line = ({ type, name }: NamedResource): string => `    ${type} ${name}`;

function counts({ changes }: Observation): string {
  if (changes.length === 0) return "nothing changes";
  const byOperation = new Map<string, number>();
  for (const { operation } of changes.filter(({ isCounted }) => isCounted)) {
    byOperation.set(operation, (byOperation.get(operation) ?? 0) + 1);
  }
  if (byOperation.size === 0) return "only components or providers change";
  return [...byOperation].map(([operation, count]) => `${operation}: ${count}`).join(", ");
}

function step(title: string): void {
  console.log(`\n${title}`);
}
