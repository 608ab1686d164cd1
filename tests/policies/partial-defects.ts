/** Protections that are there for some parts and not for others, or under names of the user's own. */

import type { ResourceUnderTest } from "../../policies/rules";
import { one } from "./defects";
import { resource } from "./fixture";

type Case = [policy: string, title: string, stack: ResourceUnderTest[]];

const served = (app: string, annotations: object = {}): ResourceUnderTest[] => [
  resource("apps/v1:Deployment", app, { template: { metadata: { labels: { app }, annotations } } }),
  resource("core/v1:Service", app, { selector: { app }, ports: [{ port: 80 }] }),
];
const scraped = served("web", { "prometheus.io/scrape": "true" });
const monitorOf = (app: string): ResourceUnderTest =>
  resource("monitoring.coreos.com/v1:PodMonitor", app, { selector: { matchLabels: { app } } });

const withVolume = (emptyDir: object, limits: object = {}): ResourceUnderTest[] => [
  resource("core/v1:Pod", "app", { containers: [{ resources: { limits } }], volumes: [{ name: "tmp", emptyDir }] }),
];
const diskLimit = { "ephemeral-storage": "1Gi" };

const cronJob = (spec: object): ResourceUnderTest[] => [
  resource("batch/v1:CronJob", "report", { startingDeadlineSeconds: 600, ...spec }),
];

const topics = ["orders", "orders-dlq", "invoices"];
const acl = (type: string, name: string, operation: string) => ({ resource: { type, name }, operations: [operation] });

function strimziConsumer(writes: string): ResourceUnderTest[] {
  const acls = [acl("group", "billing-v2", "Read"), acl("topic", "orders", "Read"), acl("topic", writes, "Write")];
  return [
    ...topics.map((name) => resource("kafka.strimzi.io/v1:KafkaTopic", name, {})),
    resource("kafka.strimzi.io/v1:KafkaUser", "billing", { authorization: { acls } }),
  ];
}

function mskConsumer(writes: string): ResourceUnderTest[] {
  const arn = (type: string): string => `arn:aws:kafka:eu-west-1:111122223333:${type}/events/1`;
  const allow = (action: string, Resource: string) => ({
    Effect: "Allow",
    Action: `kafka-cluster:${action}`,
    Resource,
  });
  const Statement = [
    allow("AlterGroup", `${arn("group")}/billing-v2`),
    allow("ReadData", `${arn("topic")}/orders`),
    allow("WriteData", `${arn("topic")}/${writes}`),
  ];
  return [
    ...topics.map((name) => one("aws:msk/topic:Topic", name, { name, clusterArn: arn("cluster") })),
    one("aws:iam/policy:Policy", "billing", { policy: JSON.stringify({ Statement }) }),
  ];
}

/** Two rounds of requests with a fault, beside a status check. */
const guardedStep = (name: string, check: object = {}): object[] => [
  { name, templateType: "Parallel", children: [`${name}-watch`, `${name}-rounds`] },
  {
    name: `${name}-watch`,
    templateType: "StatusCheck",
    abortWithStatusCheck: true,
    statusCheck: { mode: "Continuous" },
    deadline: "2m",
    ...check,
  },
  { name: `${name}-rounds`, templateType: "Serial", children: [`${name}-load`, `${name}-load`] },
  task(`${name}-load`, "fortio"),
];
const task = (name: string, image: string): object => ({
  name,
  templateType: "Task",
  deadline: "1m",
  task: { container: { image } },
});
const experiment = (...second: object[]): ResourceUnderTest[] => [
  resource("chaos-mesh.org/v1alpha1:Workflow", "drill", {
    templates: [
      { name: "all", templateType: "Serial", children: ["first", "second"] },
      ...guardedStep("first"),
      ...second,
    ],
  }),
];

export const partlyProtected: Case[] = [
  ["scraped-services", "a service beside an annotated one", [...scraped, ...served("cart")]],
  ["scraped-services", "a service that no monitor selects", [...served("web"), ...served("cart"), monitorOf("web")]],
  ["limited-volumes", "no limit", withVolume({})],
  ["limited-volumes", "a limit of 0", withVolume({ sizeLimit: "0" })],
  ["limited-volumes", "memory, with a limit only for the disk", withVolume({ medium: "Memory" }, diskLimit)],
  ["cronjob-deadlines", "runs that overlap by default", cronJob({})],
  ["cronjob-deadlines", "runs that may overlap", cronJob({ concurrencyPolicy: "Allow" })],
  ["dead-letters", "a group of any name in Strimzi", strimziConsumer("invoices")],
  ["dead-letters", "a group of any name in MSK", mskConsumer("invoices")],
  [
    "contained-chaos",
    "one check that can't abort",
    experiment(...guardedStep("second", { abortWithStatusCheck: false })),
  ],
  [
    "contained-chaos",
    "a check that ends before the last fault",
    experiment(...guardedStep("second", { deadline: "1m" })),
  ],
  ["contained-chaos", "one fault without a check", experiment(task("second", "fortio"))],
];

export const fullyProtected: Case[] = [
  ["scraped-services", "a namespace without scraping", [...served("web"), ...served("cart")]],
  ["scraped-services", "an annotation beside a monitor", [...scraped, ...served("cart"), monitorOf("cart")]],
  ["scraped-services", "a reason", [...scraped, ...served("cart", { "omega-policies/unscraped": "static files" })]],
  ["limited-volumes", "a size limit", withVolume({ sizeLimit: "64Mi" })],
  ["limited-volumes", "the containers' limits", withVolume({}, diskLimit)],
  ["cronjob-deadlines", "a run that replaces the last one", cronJob({ concurrencyPolicy: "Replace" })],
  ["cronjob-deadlines", "a template for manual runs", cronJob({ suspend: true })],
  ["dead-letters", "a topic of any usual name in Strimzi", strimziConsumer("orders-dlq")],
  ["dead-letters", "a topic of any usual name in MSK", mskConsumer("orders-dlq")],
  ["contained-chaos", "a check beside each fault", experiment(...guardedStep("second"))],
  ["contained-chaos", "a message after the faults", experiment(task("second", "curl"))],
];
