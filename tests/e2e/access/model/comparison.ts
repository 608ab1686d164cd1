/** Runs generated tables in the bed, and counts the verdicts. */

import { type Bed, useBed } from "../bed";
import { plan } from "../stacks";
import { deployTable, generateAccepted } from "./deployment";
import { Dice, seed } from "./dice";
import type { Table } from "./model";
import { requestLine, tableLines } from "./report";
import { stackFilesOf } from "./stack-files";
import { generateTable, kinds } from "./tables";
import { isFault, verdictOf } from "./verdict";
import { generateRequest } from "./visits";

const requestsPerTable = 500;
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
      const { table, planned } = await generateAccepted(
        () => generateTable(kind, number, dice),
        (candidate) => plan(stackFilesOf(candidate, bed.authority)),
      );
      await deployTable(bed, table, planned);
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

function faultLines(results: Results): string[] {
  const faults = [...results].filter(([verdict]) => isFault(verdict));
  return faults.flatMap(([verdict, lines]) => [`${verdict} (${lines.length})`, ...lines.slice(0, examplesPerFault)]);
}
