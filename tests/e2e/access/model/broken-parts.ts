/** Breaks one part of the gateway at a time. It may then reject any request, but must let in nobody else than before. */

import type { MeshObject } from "../../../harness/mesh/adapt";
import type { Seen } from "../application";
import { type Bed, useBed } from "../bed";
import { plan } from "../stacks";
import { deployTable, generateAccepted } from "./deployment";
import { Dice, seed } from "./dice";
import { admits, admitsTenant, chosenRoute, mayReachCode, type Table, type Visit } from "./model";
import { requestLine, tableLines } from "./report";
import { stackFilesOf } from "./stack-files";
import { generateTable, type Kind } from "./tables";
import { forgedValue, generateRequest, type Request } from "./visits";

interface Patch {
  applyTo: string;
  patch: { value: { name?: string; typed_config?: { default_source_code?: { inline_string: string } } } };
}

interface Breakage {
  title: string;
  object: MeshObject;
  /** Undefined: the object is missing. */
  replacement?: MeshObject;
}

const guardKinds = ["EnvoyFilter", "RequestAuthentication", "AuthorizationPolicy"];
const requestsPerGroup = 12;
const candidateCount = 3000;

/** Declares a test for each table. */
export function breakEachPart(kinds: readonly Kind[], tablesPerKind: number): void {
  const bed = useBed();
  const numbers = Array.from({ length: tablesPerKind }, (_, index) => index + 1);

  describe.each(kinds)("a gateway of the kind %s, with one part missing or failing", (kind) => {
    test.each(numbers)("table %i lets no request wrongly reach a handler", async (number) => {
      const dice = new Dice(`${seed} broken ${kind} ${number}`);
      const { table, planned } = await generateAccepted(
        () => generateTable(kind, number, dice),
        (candidate) => plan(stackFilesOf(candidate, bed.authority)),
      );
      await deployTable(bed, table, planned);
      const requests = chooseRequests(table, dice);
      const breakages = planned.objects.flatMap((object) => listBreakages(object, table));
      expect(breakages.length).toBeGreaterThan(10);
      const faults: string[] = [];
      for (const breakage of breakages) faults.push(...(await findFaults(bed, table, breakage, requests)));
      if (faults.length > 0) throw new Error([...tableLines(table), ...faults].join("\n"));
    });
  });
}

/** Chooses some requests for each way in which a broken part could let a caller gain something. */
function chooseRequests(table: Table, dice: Dice): Request[] {
  const candidates = Array.from({ length: candidateCount }, () => generateRequest(table, dice));
  const isForbidden = ({ visit }: Request): boolean => {
    const route = chosenRoute(table, visit);
    return route !== undefined && !admits(route, visit) && visit.hostSpelling === "usual";
  };
  const groups: ((request: Request) => boolean)[] = [
    (request) => isForbidden(request) && request.visit.credentials.kind === "none",
    (request) => isForbidden(request) && request.visit.credentials.kind === "valid",
    (request) => isForbidden(request) && request.target !== request.visit.path,
    (request) => !isForbidden(request) && !admitsTenant(table, request.visit),
    (request) => !isForbidden(request) && request.visit.credentials.kind === "ambiguous",
    (request) => !isForbidden(request) && "x-omega-user" in (request.question.headers ?? {}),
    ({ visit }) => visit.path !== visit.path.toLowerCase(),
  ];
  return groups.flatMap((belongs) => candidates.filter(belongs).slice(0, requestsPerGroup));
}

function listBreakages(object: MeshObject, table: Table): Breakage[] {
  const { kind, metadata } = object;
  if (metadata.namespace !== "gateway" || !guardKinds.includes(kind)) return [];
  // Only this policy stands against somebody else's, so its loss would be a second fault.
  if (table.foreignPolicy !== undefined && (object.spec as { action?: string }).action === "DENY") return [];
  const missing = { title: `without ${kind} ${metadata.name}`, object };
  if (kind !== "EnvoyFilter" || !metadata.name.startsWith("gateway-")) return [missing];

  const { configPatches: patches } = object.spec as { configPatches: Patch[] };
  const replace = (title: string, patch: Patch, replacements: Patch[]): Breakage => {
    const configPatches = patches.flatMap((each) => (each === patch ? replacements : [each]));
    return { title, object, replacement: { ...object, spec: { ...(object.spec as object), configPatches } } };
  };
  const patchBreakages = patches.flatMap((patch, index) => {
    const name = `patch ${index} of ${metadata.name} (${patch.patch.value.name ?? patch.applyTo})`;
    const failing = makeFail(patch).map((each) => replace(`with a failing ${name}`, patch, [each]));
    return [replace(`without ${name}`, patch, []), ...failing];
  });
  return [missing, ...patchBreakages];
}

/** Returns the patch with a script that throws at once. Empty if it has no script. */
function makeFail(patch: Patch): Patch[] {
  const copy = structuredClone(patch);
  const source = copy.patch.value.typed_config?.default_source_code;
  if (source === undefined) return [];
  source.inline_string += '\nfunction envoy_on_request() error("broken") end';
  return [copy];
}

async function findFaults(bed: Bed, table: Table, breakage: Breakage, requests: Request[]): Promise<string[]> {
  const { title, object, replacement } = breakage;
  if (replacement === undefined) bed.remove([object]);
  else bed.apply([replacement]);
  await bed.settle();
  const faults: string[] = [];
  for (const request of requests) {
    const response = await bed.ask(request.target, request.question);
    const [fault] = bed.log.splice(0).flatMap((seen) => findFault(table, request.visit, seen) ?? []);
    if (fault !== undefined) faults.push(`${title}: ${fault}: ${requestLine(request, response)}`);
  }
  bed.apply([object]);
  return faults.slice(0, 2);
}

function findFault(table: Table, visit: Visit, seen: Seen): string | undefined {
  const [path = ""] = seen.url.split("?");
  // A server that decodes and normalizes the path would run the handler of the visit's own path.
  const isUnchanged = chosenRoute(table, visit)?.rewritesTo === undefined && !path.startsWith("/inner-");
  const readings = isUnchanged ? [path, visit.path] : [path];
  if (readings.some((reading) => !mayReachCode(table, visit, seen.service, reading)))
    return "wrongly reached a handler";
  if (visit.credentials.kind === "valid" && !admitsTenant(table, visit)) return "a tenant without access got in";
  if (seen.rawHeaders.some((text) => text.includes(forgedValue))) return "a forged header arrived";
  if (visit.credentials.kind === "ambiguous") return "more than a token arrived";
  const user = seen.headers["x-omega-user"];
  return user === undefined || user === visit.credentials.claims?.sub ? undefined : "the wrong user arrived";
}
