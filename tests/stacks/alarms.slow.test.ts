import { planned } from "./planned";

interface Metric {
  namespace: string;
  metricName: string;
  dimensions: Record<string, string>;
}

interface AlarmProps extends Metric {
  /** In place of its own metric. */
  metricQueries?: { metric?: Metric }[];
  treatMissingData: string;
  alarmActions: string[];
}

async function alarms(): Promise<(AlarmProps & { name: string })[]> {
  const { resources } = await planned("prod-us-east", {}, false);
  return resources
    .filter(({ type }) => type === "aws:cloudwatch/metricAlarm:MetricAlarm")
    .map(({ name, props }) => ({ ...(props as unknown as AlarmProps), name }));
}

const metricsOf = (alarm: AlarmProps): Metric[] =>
  alarm.metricQueries?.flatMap(({ metric }) => metric ?? []) ?? [alarm];

/** What an alarm is on: a database, a stream, a cache … */
const subjects = (alarm: AlarmProps) =>
  metricsOf(alarm).flatMap(({ namespace, dimensions }) =>
    Object.entries(dimensions)
      .filter(([dimension]) => dimension !== "Role")
      .map((dimension) => [namespace, ...dimension].join(" ")),
  );

test("whatever an alarm watches, one alarm on it notices that there is no value any more", async () => {
  const all = await alarms();
  const noticed = new Set(all.filter((each) => each.treatMissingData === "breaching").flatMap(subjects));
  expect(new Set(all.flatMap(metricsOf).map(({ namespace }) => namespace))).toEqual(
    new Set(["AWS/Backup", "AWS/ElastiCache", "AWS/Firehose", "AWS/Kafka", "AWS/RDS"]),
  );
  const silent = all.filter((each) => !subjects(each).some((subject) => noticed.has(subject)));
  expect(silent.map(({ name }) => name)).toEqual([]);
});

test("every alarm tells somebody", async () => {
  expect((await alarms()).filter(({ alarmActions }) => alarmActions.length === 0)).toEqual([]);
});
