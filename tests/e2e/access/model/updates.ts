/** Updates a table's routes and images together, and sends requests after each single object. */

import { planStackUpdate, type Update } from "../../../components/builder/next-update";
import { project } from "../../../stacks/project";
import type { Seen } from "../application";
import { type Bed, useBed } from "../bed";
import { appliedAmong } from "../planned-objects";
import { asWritten, objectsOf, previewName, type Sections } from "../stacks";
import { type Order, type Step, stepsOf, titleOf } from "../update-steps";
import { deployTable, generateAccepted } from "./deployment";
import { Dice, seed } from "./dice";
import { editTable } from "./edits";
import { chosenRoute, mayReachCode, type Table, type Visit } from "./model";
import { requestLine, tableLines } from "./report";
import { stackFilesOf } from "./stack-files";
import { generateTable, type Kind } from "./tables";
import { generateRequest, type Request } from "./visits";

/** The bed doesn't update a Worker, whose cache would also hide what the gateway does. */
const kinds: readonly Kind[] = ["plain", "wildcard", "team", "preview"];
const candidateCount = 2000;
const editedRequestCount = 90;
const otherRequestCount = 30;

interface Tables {
  before: Table;
  after: Table;
}

/** Declares a test for each table. */
export function updateStepByStep(tablesPerKind: number): void {
  const bed = useBed();
  const numbers = Array.from({ length: tablesPerKind }, (_, index) => index + 1);

  describe.each(kinds)("an update of routes and images, in a table of the kind %s", (kind) => {
    test.each(numbers)("table %i protects old and new code in each state, and keeps serving", async (number) => {
      const dice = new Dice(`${seed} update ${kind} ${number}`);
      const { table: before, planned: deployed } = await generateAccepted(
        () => generateTable(kind, number, dice),
        (table) => planStacks(stackFilesOf(table, bed.authority)),
      );
      const { table: after, planned: updates } = await generateAccepted(
        () => editTable(before, dice),
        (table) => planStacks(stackFilesOf(table, bed.authority, "1.1.0"), deployed),
      );
      const resources = deployed.flatMap((update) => update.resources);
      await deployTable(bed, before, { resources, objects: objectsOf(resources) });
      const tables = { before, after };
      const steps = listSteps(deployed, updates, before.hasPreview, dice);
      expect(steps.some(isRollout)).toBe(true);
      const faults = await findFaults(bed, tables, steps, chooseRequests(tables, dice));
      const report = [...tableLines(before), "becomes", ...tableLines(after), ...faults.slice(0, 12)];
      if (faults.length > 0) throw new Error(report.join("\n"));
    });
  });
}

/** Plans the stacks in their order, each with the state of its last update. */
async function planStacks(files: Record<string, Sections>, lastUpdates: Update[] = []): Promise<Update[]> {
  const { folder } = project(asWritten(files));
  const stacks = Object.keys(files).map((file) => (file === "preview" ? previewName : file));
  const outputs = Object.fromEntries(lastUpdates.map((update, index) => [String(stacks[index]), update.outputs]));
  const updates: Update[] = [];
  for (const [index, stack] of stacks.entries()) {
    const update = await planStackUpdate({ folder, stack, outputs }, lastUpdates[index]);
    outputs[stack] = update.outputs;
    updates.push(update);
  }
  return updates;
}

const isRollout = ({ action, object }: Step): boolean => action === "apply" && object.kind === "Deployment";

/** Lists the steps of all stacks. New code starts as early as its dependencies allow. */
function listSteps(deployed: Update[], updates: Update[], hasSidecars: boolean, dice: Dice): Step[] {
  const objects = objectsOf([...deployed, ...updates].flatMap(({ resources }) => resources));
  const rollouts = objects.filter(({ kind, metadata }) => kind === "Deployment" && metadata.namespace !== "gateway");
  const running = [...appliedAmong(objects, hasSidecars), ...rollouts];
  const order: Order = (ready) => ready.find(isRollout) ?? dice.pick(ready);
  return updates.flatMap((update, index) => {
    const awaitedBy = (name: string): string[] => update.awaitedBy(name);
    return stepsOf({ before: deployed[index]!.resources, after: update.resources, awaitedBy }, running, order);
  });
}

/** Chooses mostly requests whose route differs between the tables, also in other capitals. */
function chooseRequests({ before, after }: Tables, dice: Dice): Request[] {
  const both = { ...after, routes: [...before.routes, ...after.routes] };
  const candidates = Array.from({ length: candidateCount }, () => generateRequest(both, dice)).filter(
    ({ visit }) => ["none", "valid"].includes(visit.credentials.kind) && !visit.hasAmbiguousPath,
  );
  const isEdited = ({ visit }: Request): boolean =>
    [visit, { ...visit, path: visit.path.toLowerCase() }].some(
      (reading) => chosenRoute(before, reading) !== chosenRoute(after, reading),
    );
  const others = candidates.filter((request) => !isEdited(request));
  return [...candidates.filter(isEdited).slice(0, editedRequestCount), ...others.slice(0, otherRequestCount)];
}

/** The result of a request in one state of the update. */
interface Outcome {
  /** The service that got it, and the path. */
  arrival?: string;
  /** Whether its route is new, and only some of a stack's routes are applied. A protected route above it may then reject it. */
  awaitsRoute: boolean;
  line: string;
}

async function findFaults(bed: Bed, tables: Tables, steps: Step[], requests: Request[]): Promise<string[]> {
  const faults: string[] = [];
  const outcomes = requests.map((): Outcome[] => []);
  /** The services that run the new code, as `namespace/name`. */
  const rolledOut = new Set<string>();
  let isAmongRoutes = false;

  async function sendAll(moment: string, rollingOut?: string): Promise<void> {
    for (const [index, request] of requests.entries()) {
      const response = await bed.ask(request.target, request.question);
      const line = `${moment}: ${requestLine(request, response)}`;
      const arrival = response.seen && `${response.seen.service} ${response.seen.url}`;
      outcomes[index]!.push({ arrival, awaitsRoute: isAmongRoutes && hasNewRoute(tables, request.visit), line });
      for (const seen of bed.log.splice(0)) {
        const service = `${seen.namespace}/${seen.service}`;
        const hasOldCode = !rolledOut.has(service);
        const hasNewCode = !hasOldCode || service === rollingOut;
        if (hasOldCode && !mayReachOldCode(tables, request.visit, seen)) faults.push(`reached old code ${line}`);
        if (hasNewCode && !mayReach(tables.after, request.visit, seen)) faults.push(`reached new code ${line}`);
      }
    }
  }

  await sendAll("at first");
  for (const [index, step] of steps.entries()) {
    const { action, object } = step;
    isAmongRoutes = isBetweenRoutes(steps, index);
    const moment = `after ${action} ${titleOf(object)}`;
    if (isRollout(step)) {
      const service = `${object.metadata.namespace}/${object.metadata.name}`;
      await sendAll(moment, service);
      rolledOut.add(service);
    } else if (object.kind !== "Deployment") {
      bed[action]([object]);
      await bed.settle();
      await sendAll(moment);
    }
  }
  return [...faults, ...outcomes.flatMap(findOutages)];
}

const mayReach = (table: Table, visit: Visit, { service, url }: Seen): boolean =>
  mayReachCode(table, visit, service, url.split("?")[0]!);

/** A new authorization admits its holders from the start of the update, or a changed role would lock out everybody. */
function mayReachOldCode({ before, after }: Tables, visit: Visit, seen: Seen): boolean {
  const holdsNewAuthorization = chosenRoute(after, visit)?.authorization !== undefined && mayReach(after, visit, seen);
  return mayReach(before, visit, seen) || holdsNewAuthorization;
}

function hasNewRoute({ before, after }: Tables, visit: Visit): boolean {
  return chosenRoute(before, visit)?.path !== chosenRoute(after, visit)?.path;
}

/** Returns whether, after this step, a stack has applied some of its serving routes and not others. */
function isBetweenRoutes(steps: Step[], index: number): boolean {
  const listNamespaces = (some: Step[]): string[] =>
    some
      .filter(({ action, object }) => action === "apply" && object.kind === "HTTPRoute")
      .filter(({ object }) => !object.metadata.name.includes(".early-"))
      .map(({ object }) => object.metadata.namespace);
  const pendingNamespaces = listNamespaces(steps.slice(index + 1));
  return listNamespaces(steps.slice(0, index + 1)).some((namespace) => pendingNamespaces.includes(namespace));
}

/** Finds the first state in which a request failed, although it arrives at the same place before and after the update. */
function findOutages(outcomes: Outcome[]): string[] {
  const arrival = outcomes[0]?.arrival;
  if (arrival === undefined || outcomes.at(-1)?.arrival !== arrival) return [];
  const outage = outcomes.find((outcome) => outcome.arrival === undefined && !outcome.awaitsRoute);
  return outage === undefined ? [] : [`stopped serving ${outage.line}`];
}
