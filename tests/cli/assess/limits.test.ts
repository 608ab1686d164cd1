import { limitTable } from "../../../cli/assess/report/sections";
import { assessState, type Entry } from "./fixture";

const web = (desiredCount: number): Entry[] => [
  ["task", "aws:ecs/taskDefinition:TaskDefinition", { cpu: "1024", memory: "2048" }],
  ["web", "aws:ecs/service:Service", { launchType: "FARGATE", desiredCount }, ["task"]],
];
/** 10 requests a second that take 10 ms each, three times as many in the busiest minute: 0.3 vCPU of 0.7 in each task. */
const load = { requestsPerSecond: 10, cacheHitPercent: 0, cpuMilliseconds: 10, peakFactor: 3 };

test("the first limit is the lowest, and says what each level needs", () => {
  const { firstLimits, limits } = assessState(web(2), load);
  expect(limits).toHaveLength(1);
  expect(limits[0]?.reachedAt).toBeCloseTo((2 * 0.7) / 0.3);
  expect(firstLimits.map((limit, column) => limit?.changes[column])).toEqual([
    undefined,
    "allow 5 tasks",
    "allow 43 tasks",
    "allow 429 tasks",
  ]);
});

test("the report lists each limit once, as a growing load reaches them, with the next change", () => {
  const storage: Entry = ["data", "aws:rds/instance:Instance", { engine: "mysql", allocatedStorage: 50 }];
  expect(limitTable(assessState([...web(2), storage], { ...load, databaseGigabytes: 100 })).rows).toEqual([
    ["0.5×", "data: storage of 50 GB", "for 1×: storage of 100 GB"],
    ["4.67×", "web: 2 tasks", "for 10×: allow 5 tasks"],
  ]);
  expect(limitTable(assessState([])).rows).toEqual([["-", "none known up to 1,000×", "-"]]);
});

test("a budget is a limit too, reached between the levels that are below and above it", () => {
  const budget: Entry = ["budget", "aws:budgets/budget:Budget", { limitAmount: "200" }];
  const { limits, totals } = assessState([...web(2), budget], load);
  const [now = 0, ten = 0] = totals.monthly;
  expect(now).toBeLessThan(200);
  expect(ten).toBeGreaterThan(200);
  const reached = limits.find(({ resource }) => resource === "budget")?.reachedAt;
  expect(reached).toBeCloseTo(1 + (9 * (200 - now)) / (ten - now), 2);
});
