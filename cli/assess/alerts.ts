import { type Design, metadata, ofKind, type Resource } from "./design";
import type { Part } from "./parts";
import { at, compareTexts, listAt, recordAt, textAt, textsAt } from "./values";

/** An alert of the design, read from the resource that declares it. */
export interface Alert {
  name: string;
  /** Whether it pages somebody: its severity is page or critical. */
  isUrgent: boolean;
  /** Whether it reaches anybody, judging by the resources. */
  isHeard: boolean;
  /** Whether it fires for a missing part, and not for a full or slow one. */
  isForLoss: boolean;
  covers(part: Part): boolean;
}

/** Alerts that would fire when the part is lost, the best first. */
export function alertsFor(part: Part, alerts: readonly Alert[]): Alert[] {
  const order = ({ isUrgent, isForLoss, isHeard }: Alert) =>
    (isForLoss ? 0 : 4) + (isUrgent ? 0 : 2) + (isHeard ? 0 : 1);
  return alerts
    .filter((alert) => alert.covers(part))
    .sort((one, other) => order(one) - order(other) || compareTexts(one.name, other.name));
}

export const alertsOf = (design: Design): Alert[] => [
  ...prometheusAlerts(design),
  ...cloudWatchAlarms(design),
  ...databaseEvents(design),
];

interface Matcher {
  label: string;
  operator: string;
  value: string;
}

interface Expression {
  text: string;
  matchers: Matcher[];
  /** Services of its recording rules. Empty: all services. */
  services: string[];
}

function prometheusAlerts(design: Design): Alert[] {
  const files = ofKind(design, "kubernetes:PrometheusRule");
  const rules = files.flatMap((file) =>
    listAt(file.props, "spec.groups").flatMap((group) => listAt(group, "rules").map((rule) => ({ file, rule }))),
  );
  const recorded = new Map<string, unknown[]>();
  for (const { rule } of rules) {
    const name = textAt(rule, "record");
    if (name !== undefined) recorded.set(name, [...(recorded.get(name) ?? []), rule]);
  }
  const isHeard = hasReceivers(design);
  return rules.flatMap(({ file, rule }) => {
    const name = textAt(rule, "alert");
    if (name === undefined) return [];
    const expression = resolve(textAt(rule, "expr") ?? "", recorded);
    return [
      {
        name,
        isUrgent: /^(page|critical)$/.test(textAt(rule, "labels.severity") ?? ""),
        isHeard,
        isForLoss: isLoss(expression.text),
        covers: (part) => readsPart(expression, file, part, design),
      },
    ];
  });
}

/** Replaces recorded series in an expression by their own expressions. */
function resolve(expression: string, recorded: ReadonlyMap<string, unknown[]>): Expression {
  const texts = new Set([expression]);
  const services = new Set<string>();
  for (const text of texts) {
    for (const [name] of text.matchAll(/[a-zA-Z_][\w:]*:[\w:]+/g)) {
      for (const rule of recorded.get(name) ?? []) {
        const service = textAt(rule, "labels.service");
        if (service !== undefined) services.add(service);
        texts.add(textAt(rule, "expr") ?? "");
      }
    }
  }
  const text = [...texts].join("\n");
  const matchers = [...expression.matchAll(/([a-zA-Z_]\w*)\s*(=~|!~|!=|=)\s*"([^"]*)"/g)].map(
    ([, label = "", operator = "", value = ""]) => ({ label, operator, value }),
  );
  return { text, matchers, services: [...services] };
}

/** Metrics of the mesh, kube-state-metrics and probes that end or change when a service is lost. */
const tellsOfServices =
  /requests?_total|kube_(deployment|statefulset|replicaset)_status_\w*(available|ready)|kube_pod_status_ready|probe_success|\bup\b/;
const tellsOfLoss =
  /absent(_over_time)?\(|error|5\.\.|offline|unavailable|== 0|== bool 0|< 1\b|!= 1\b|\bup\b|in_sync_replica < /;

/** An alert for something that is overdue isn't about a loss. */
const tellsOfAge = /time\(\) -/;

const isLoss = (text: string): boolean => tellsOfLoss.test(text) && !tellsOfAge.test(text);

/** Labels in which metrics name a service or a store. */
const naming = /service|deployment|statefulset|workload|app|cluster|cache|job|pod|instance|container|keyspace|name$/;

function readsPart({ text, matchers, services }: Expression, file: Resource, part: Part, design: Design): boolean {
  if (part.namespace === undefined && file.group !== part.resource.group) return false;
  const isNamed = matchers.some(
    ({ label, operator, value }) => naming.test(label) && matches(operator, value, part.name),
  );
  const ofOthers = matchers.some(
    ({ label, operator, value }) =>
      naming.test(label) && operator === "=" && value !== part.name && isPartOf(value, part, design),
  );
  if (ofOthers) return false;
  if (part.kind === "store") {
    return isNamed || file.group === part.resource.group || metadata(file).namespace === part.namespace;
  }
  // A worker has no requests that could fail. Its consumer groups are `<service>.<topic>`.
  const isItsGroup = ({ label, value }: Matcher) => label === "consumergroup" && value.startsWith(`${part.name}.`);
  if (isNamed || (part.isWorker === true && matchers.some(isItsGroup))) return true;
  if (services.length > 0) return services.includes(part.name) && tellsOfServices.test(text);
  return tellsOfServices.test(text) && !matchers.some(({ label }) => naming.test(label) && label !== "reporter");
}

/** Whether the value names this part, and not only another one whose name contains it. */
const isPartOf = (value: string, part: Part, design: Design): boolean =>
  design.resources.some(
    (resource) =>
      resource.kind.startsWith("kubernetes:") &&
      resource !== part.resource &&
      resource.kind === part.resource.kind &&
      metadata(resource).namespace === part.namespace &&
      metadata(resource).name === value,
  );

function matches(operator: string, value: string, name: string): boolean {
  if (operator === "=") return value === name;
  if (operator !== "=~") return false;
  try {
    return new RegExp(`^(?:${value})$`).test(name) && !new RegExp(`^(?:${value})$`).test("no such name");
  } catch {
    return false;
  }
}

/** Without receivers Alertmanager notifies nobody. */
function hasReceivers(design: Design): boolean {
  const own = ofKind(design, "kubernetes:AlertmanagerConfig").some(({ props }) =>
    listAt(props, "spec.receivers").some((receiver) => Object.keys(receiver as object).length > 1),
  );
  const inChart = ofKind(design, "kubernetes:Release", "kubernetes:Chart").some(({ props }) =>
    listAt(props, "values.alertmanager.config.receivers").some(
      (receiver) => Object.keys(receiver as object).length > 1,
    ),
  );
  return own || inChart;
}

function cloudWatchAlarms(design: Design): Alert[] {
  return ofKind(design, "aws:cloudwatch/metricAlarm").map((alarm) => {
    const { props } = alarm;
    const dimensions = [
      recordAt(props, "dimensions"),
      ...listAt(props, "metricQueries").map((query) => recordAt(query, "metric.dimensions")),
    ].flatMap((each) => Object.values(each));
    const metric = textAt(props, "metricName") ?? "";
    return {
      name: textAt(props, "name") ?? alarm.name,
      isUrgent: true,
      isHeard: textsAt(props, "alarmActions").length > 0 && props.actionsEnabled !== false,
      isForLoss:
        textAt(props, "treatMissingData") === "breaching" ||
        /Healthy|StatusCheck|5XX|Errors|Uptime|Failure|Offline|ActiveController|Ping/i.test(metric),
      covers: (part) => {
        const own = [part.resource, ...part.attached];
        return own.some(
          ({ urn, props: each }) =>
            alarm.uses.includes(urn) ||
            [
              "clusterIdentifier",
              "identifier",
              "replicationGroupId",
              "clusterId",
              "clusterName",
              "name",
              "id",
              "arnSuffix",
            ].some((key) => textAt(each, key) !== undefined && dimensions.includes(each[key])),
        );
      },
    };
  });
}

/** RDS publishes failovers and failures as events, without a metric. */
function databaseEvents(design: Design): Alert[] {
  return ofKind(design, "aws:rds/eventSubscription")
    .filter(({ props }) => {
      const categories = textsAt(props, "eventCategories");
      return categories.length === 0 || categories.some((category) => /fail|availability/.test(category));
    })
    .map(({ props, name }) => ({
      name: textAt(props, "name") ?? name,
      isUrgent: false,
      isHeard: props.enabled !== false && at(props, "snsTopic") !== undefined,
      isForLoss: true,
      covers: (part) => {
        const sources = textsAt(props, "sourceIds");
        if (!part.resource.kind.startsWith("aws:rds/")) return false;
        const { clusterIdentifier, identifier } = part.resource.props;
        return sources.length === 0 || sources.some((source) => source === clusterIdentifier || source === identifier);
      },
    }));
}
