import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { provideTools } from "../harness/tools";
import { alertsOf } from "../components/observability/emitted";
import { run } from "./support";

export interface AlertScenario {
  name: string;
  /** Of the healthy series; undefined takes one away. */
  changes: Record<string, string | undefined>;
  minutes: number;
  fires: string[];
  almost?: string;
}

interface AlertCases {
  groups: Parameters<typeof alertsOf>[0];
  /** Series where nothing fires, by name and labels, as promtool writes values. */
  healthy: Record<string, string>;
  scenarios: readonly AlertScenario[];
  /** By the name of whoever reports them, which healthy series are its own. Default: others notice their silence. */
  sources?: Record<string, RegExp>;
}

/** For promtool: one test for each source, of which nothing has ever been heard, and so some alert must fire. */
export const silences = ({ healthy, sources }: Required<Pick<AlertCases, "healthy" | "sources">>) =>
  Object.entries(sources).map(([name, own]) => ({
    ...{ name, interval: "15s" },
    input_series: Object.entries(healthy)
      .filter(([series]) => !own.test(series))
      .map(([series, values]) => ({ series, values })),
    promql_expr_test: [
      {
        ...{ expr: 'count(ALERTS{alertstate="firing"}) > bool 0', eval_time: "45m" },
        exp_samples: [{ labels: "{}", value: 1 }],
      },
    ],
  }));

/** Tests, by promtool, that in each scenario exactly its alerts fire, and that each alert has a case of both kinds. */
export function testAlerts({ groups, healthy, scenarios, sources }: AlertCases): void {
  const folder = mkdtempSync(join(tmpdir(), "omega-alerts-"));
  const rulesFile = join(folder, "rules.json");
  const alerts = alertsOf(groups);
  let promtool: string;

  beforeAll(async () => {
    ({ promtool } = await provideTools(["promtool"]));
    // JSON is YAML.
    writeFileSync(rulesFile, JSON.stringify({ groups }));
  });

  afterAll(() => rmSync(folder, { recursive: true }));

  test("promtool finds nothing wrong with the rules", async () => {
    const { code, output } = await run(promtool, ["check", "rules", "--lint=all", "--lint-fatal", rulesFile]);
    expect({ code, output }).toEqual({ code: 0, output: expect.stringContaining("SUCCESS") });
  });

  test.each(scenarios)("$name: exactly $fires", async ({ changes, minutes, fires }) => {
    const input = Object.entries({ ...healthy, ...changes }).filter(([, values]) => values !== undefined);
    const samples = fires.map((name) => {
      const severity = alerts.find(({ alert }) => alert === name)?.labels.severity;
      return { labels: `{alertname="${name}", severity="${severity}"}`, value: 1 };
    });
    const expr = 'group by (alertname, severity) (ALERTS{alertstate="firing"})';
    const test = {
      interval: "15s",
      input_series: input.map(([series, values]) => ({ series, values })),
      promql_expr_test: [{ expr, eval_time: `${minutes}m`, exp_samples: samples }],
    };
    const file = join(folder, "test.json");
    writeFileSync(file, JSON.stringify({ rule_files: [rulesFile], evaluation_interval: "30s", tests: [test] }));
    const { code, output } = await run(promtool, ["test", "rules", file]);
    expect({ code, output: output.trim() }).toEqual({ code: 0, output: expect.stringContaining("SUCCESS") });
  });

  if (sources !== undefined)
    test("whoever falls silent is noticed", async () => {
      for (const series of Object.keys(healthy)) {
        expect([series, Object.values(sources).filter((own) => own.test(series))]).toEqual([
          series,
          [expect.anything()],
        ]);
      }
      const file = join(folder, "silences.json");
      const tests = silences({ healthy, sources });
      writeFileSync(file, JSON.stringify({ rule_files: [rulesFile], evaluation_interval: "30s", tests }));
      const { code, output } = await run(promtool, ["test", "rules", file]);
      expect({ code, output: output.trim() }).toEqual({ code: 0, output: expect.stringContaining("SUCCESS") });
    });

  test("each alert has a case in which it fires and one in which it almost does", () => {
    const all = alerts.map(({ alert }) => alert).sort();
    expect([...new Set(scenarios.flatMap(({ fires }) => fires))].sort()).toEqual(all);
    expect([...new Set(scenarios.flatMap(({ almost }) => almost ?? []))].sort()).toEqual(all);
  });
}
