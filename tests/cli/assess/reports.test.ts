import fc from "fast-check";
import { comparisonTables } from "../../../cli/assess/report/compare";
import { readStatement } from "../../../cli/assess/load";
import { publicPrices } from "../../../cli/assess/prices";
import { assess } from "../../../cli/assess/assessment";
import { readState } from "../../../cli/assess/state";
import { escapeHtml } from "../../../cli/assess/report/drawings";
import { htmlReport } from "../../../cli/assess/report/html";
import { comparisonReport, escapeMarkdown, markdownReport } from "../../../cli/assess/report/markdown";
import { failureTable, headline } from "../../../cli/assess/report/sections";
import { assessState, type Entry, stateOf } from "./fixture";

const web = (desiredCount: number): Entry[] => [
  ["web", "aws:ecs/service:Service", { launchType: "FARGATE", desiredCount }, ["data"]],
  [
    "data",
    "aws:rds/instance:Instance",
    { engine: "mysql", instanceClass: "db.t3.micro", allocatedStorage: 20, multiAz: true },
  ],
];

const decision = {
  title: "Sell <b>everything</b>",
  context: "Orders | carts\n\n- not a list",
  decision: "One *database*.",
  benefits: ["cheap"],
  proofs: [
    { failure: "store data", test: "docs/exercise.md", date: "2026-12-01" },
    { failure: "store dat", test: "docs/exercise.md", date: "2026-12-01" },
  ],
};
const decided = assess({
  design: readState(stateOf(web(2)), "x.json"),
  statement: readStatement({ decision, load: { transactions: { order: 2 } } }, "x.yaml"),
  prices: publicPrices(),
});

test("the record has the decision's words as words, and a proof where it belongs", () => {
  const text = markdownReport(decided);
  expect(text).toContain("# Sell &lt;b\\>everything&lt;/b\\>");
  expect(text).toContain("Orders \\| carts\n\n\\- not a list");
  expect(text).toContain("One \\*database\\*.");
  expect(text).toMatch(/store data .*docs\/exercise.md, 2026-12-01/);
  expect(text).toContain('decision.proofs names "store dat", but this design has no such failure.');
});

test("a month's bill is divided by the orders of a month", () => {
  const [order] = decided.transactions;
  expect(order?.name).toBe("order");
  expect(order?.each[0]).toBeCloseTo((decided.totals.monthly[0] ?? 0) / (2 * 730 * 3600), 6);
  // One of four regions has a quarter of the orders.
  const region = assessState(web(2), { transactions: { order: 2 } }, publicPrices(), { regions: 4 });
  expect(region.transactions[0]?.each[0]).toBeCloseTo((region.totals.monthly[0] ?? 0) / (0.5 * 730 * 3600), 6);
});

test("the first sentences name exactly what the failure table marks as a single point", () => {
  for (const [copies, named] of [
    [1, "service web (100 %), provider AWS (100 %), region us-east-1 (100 %)."],
    [2, "provider AWS (100 %), region us-east-1 (100 %). No service or store is one."],
  ] as const) {
    const assessment = assessState(web(copies));
    expect(headline(assessment)).toContain(`if they are lost: ${named}`);
    const marked = failureTable(assessment).rows.filter(([, , mark]) => mark !== "");
    expect(marked.map(([id = ""]) => named.includes(id))).toEqual(marked.map(() => true));
    expect(marked).toHaveLength(copies === 1 ? 3 : 2);
  }
});

test("a load that nobody stated is never called today's", () => {
  const reports = (load: Record<string, unknown>) => {
    const assessment = assessState(web(2), load);
    return `${markdownReport(assessment)}${htmlReport(assessment)}`;
  };
  expect(reports({})).toContain("at the assumed load");
  expect(reports({})).not.toMatch(/today/);
  expect(reports({ requestsPerSecond: 50 })).toContain("at today's load");
});

test("the page loads nothing and runs nothing", () => {
  const page = htmlReport(decided, assessState(web(1)));
  expect(page).not.toMatch(/<script|<link|<img|<iframe|url\(|@import|https?:\/\//i);
  expect(page).toContain("Sell &#60;b&#62;everything&#60;/b&#62;");
  expect(page.match(/<svg /g)).toHaveLength(page.match(/role="img" aria-labelledby="[^"]+"/g)?.length ?? 0);
});

test("no text of a user becomes markup", () => {
  const texts = fc.string({ unit: fc.constantFrom("<", ">", "&", '"', "'", "a", "`", "|", "[", "]", "*", "_", "\\") });
  const options = { seed: 7, numRuns: 200 };
  fc.assert(
    fc.property(texts, (text) => {
      expect(escapeHtml(text)).not.toMatch(/[<>"']/);
      expect(escapeMarkdown(text).replace(/\\./g, "")).not.toMatch(/[<>`|[\]*_]/);
    }),
    options,
  );
});

test("nor does a stack's name in the headers of a comparison", () => {
  const report = comparisonReport({ ...assessState(web(2)), name: "a|<b>c" }, assessState(web(1)));
  expect(report).toContain("| a\\|&lt;b\\>c ");
  expect(report).not.toContain("<b>");
});

test("a comparison names what differs, and nothing else", () => {
  const tables = comparisonTables(assessState(web(2)), assessState(web(1)));
  const rows = (title: string) => tables.find((table) => table.title.startsWith(title))?.rows ?? [];
  expect(rows("Services that cost").map(([service]) => service)).toEqual(["web"]);
  expect(rows("Failures that differ").map(([lost]) => lost)).toContain("service web");
  expect(rows("Failures that differ").map(([lost]) => lost)).not.toContain("store data");
  expect(rows("USD a month")[0]?.[3]).toMatch(/^\+/);
});
