/** Runs generated tables in the bed, and counts the verdicts. */

import { UserError } from "../../../../cli/shared/errors";
import { type Bed, useBed } from "../bed";
import type { Answer } from "../client";
import { withoutConnectionSettings } from "../planned-objects";
import { plan, type Planned } from "../stacks";
import { Dice } from "./dice";
import { handlerOf, type Table } from "./model";
import { stackFilesOf } from "./stack-files";
import { generateTable, type Kind, kinds } from "./tables";
import { isFault, verdictOf } from "./verdict";
import { generateRequest, type Request } from "./visits";

/** Another one gives other tables and requests. */
const seed = process.env.ACCESS_SEED ?? "1";
const requestsPerTable = 500;
const mostRefusedPlans = 100;
const examplesPerFault = 4;

/** A line for each request, by verdict. */
type Results = Map<string, string[]>;

/** Declares a test for each table. */
export function compareWithModel(tablesPerKind: number): void {
  const bed = useBed();
  const totals = new Map<string, number>();
  const numbers = Array.from({ length: tablesPerKind }, (_, index) => index + 1);

  describe.each(kinds)("%s", (kind) => {
    test.each(numbers)("table %i lets in exactly those who were declared", async (number) => {
      const dice = new Dice(`${seed} ${kind} ${number}`);
      const { table, planned } = await acceptedTable(kind, number, dice, bed.authority);
      await deploy(bed, table, planned);
      const results = await sendRequests(bed, table, dice);
      for (const [verdict, { length }] of results) totals.set(verdict, (totals.get(verdict) ?? 0) + length);
      const faults = faultLines(results);
      if (faults.length > 0) throw new Error([...tableLines(table), ...faults].join("\n"));
      expect([...results.keys()]).toEqual(expect.arrayContaining(["served", "refused as declared"]));
    });
  });

  afterAll(() => {
    const lines = [...totals].sort().map(([verdict, count]) => `${String(count).padStart(7)} ${verdict}\n`);
    process.stderr.write(lines.join(""));
  });
}

/** The generator doesn't know which routes conflict. It tries again until the plans accept a table. */
async function acceptedTable(kind: Kind, number: number, dice: Dice, authority: string) {
  for (let refused = 0; ; refused++) {
    const table = generateTable(kind, number, dice);
    try {
      return { table, planned: await plan(stackFilesOf(table, authority)) };
    } catch (error) {
      if (!(error instanceof UserError) || refused === mostRefusedPlans) throw error;
    }
  }
}

function deploy(bed: Bed, table: Table, planned: Planned): Promise<void> {
  const applications: Record<string, string[]> = {};
  for (const route of table.routes) {
    const handlers = (applications[route.service] ??= []);
    if (!route.redirects) handlers.push(handlerOf(route));
  }
  const proxyConfig = table.hasOlderIstio ? withoutConnectionSettings : undefined;
  return bed.deploy(planned, { applications, proxyConfig, sidecars: table.hasPreview });
}

async function sendRequests(bed: Bed, table: Table, dice: Dice): Promise<Results> {
  const results: Results = new Map();
  for (let sent = 0; sent < requestsPerTable; sent++) {
    const request = generateRequest(table, dice);
    const answer = await bed.ask(request.target, request.question);
    const arrivals = bed.log.splice(0).concat(answer.seen ?? []);
    const verdict = verdictOf(table, request.visit, answer, arrivals);
    results.set(verdict, [...(results.get(verdict) ?? []), requestLine(request, answer)]);
  }
  return results;
}

function requestLine({ visit, target, question }: Request, { status, seen, text }: Answer): string {
  const details = [
    visit.credentials.name,
    visit.version && `version ${visit.version}`,
    visit.preflight && `${visit.preflight} preflight`,
    question.headers?.upgrade,
    question.direct && "past the edge",
  ];
  const outcome = seen ? `${seen.service} ran ${seen.handler} for ${seen.url}` : text.slice(0, 100).trim();
  return `${question.method} ${question.host}${target} (${details.filter(Boolean).join(", ")}): ${status} ${outcome}`;
}

function faultLines(results: Results): string[] {
  const faults = [...results].filter(([verdict]) => isFault(verdict));
  return faults.flatMap(([verdict, lines]) => [`${verdict} (${lines.length})`, ...lines.slice(0, examplesPerFault)]);
}

function tableLines({ routes, tenants, ...settings }: Table): string[] {
  return [{ ...settings, listsTenants: tenants.length > 0 }, ...routes].map((each) => JSON.stringify(each));
}
