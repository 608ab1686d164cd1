import { ofKind, type Resource } from "../design";
import { listAt, numberAt, sum, textAt } from "../values";
import { assumptions, type Meter, type Situation } from "./charge";

const isFirst = (resource: Resource, { design }: Situation): boolean => ofKind(design, resource.kind)[0] === resource;

/** An account's resources of one kind are billed together, after a free amount. */
const together =
  (item: string, price: string, quantity: (situation: Situation, count: number) => number): Meter =>
  (resource, situation) =>
    isFirst(resource, situation)
      ? [{ item, price, quantity: quantity(situation, ofKind(situation.design, resource.kind).length) }]
      : [];

const edgeReads = ({ usage }: Situation): number => usage.requests / assumptions.requestsForEachEdgeRead / 1e6;

const worker: Meter = (resource, situation) =>
  isFirst(resource, situation)
    ? [
        { item: "Workers plan", price: "cloudflare.workers.plan", quantity: 1 },
        { item: "requests", price: "cloudflare.workers.requests", quantity: situation.usage.requests / 1e6 },
        {
          item: "CPU time",
          price: "cloudflare.workers.cpu",
          quantity: (situation.usage.requests * assumptions.edgeCpuMilliseconds) / 1e6,
        },
        ...(hasDurableObjects(situation)
          ? [{ item: "durable objects", price: "cloudflare.durable-objects.requests", quantity: edgeReads(situation) }]
          : []),
      ]
    : [];

const hasDurableObjects = ({ design }: Situation): boolean =>
  ofKind(design, "cloudflare:workerVersion", "cloudflare:workersScript").some(({ props }) =>
    /durable.object/.test(JSON.stringify([props.exports, props.bindings])),
  );

/** The cheapest plan that supports the zone's settings, because no resource names the plan. */
const zonePlan: Meter = (resource, { design }) => {
  const seconds = ofKind(design, "cloudflare:loadBalancerMonitor").map(
    ({ props }) => numberAt(props, "interval") ?? 60,
  );
  const needsBusiness = resource.props.sbfmLikelyAutomated !== undefined || seconds.some((interval) => interval < 60);
  const needsEnterprise = seconds.some((interval) => interval < 15);
  const needsPro = resource.props.sbfmDefinitelyAutomated !== undefined;
  if (!needsPro && !needsBusiness) return [];
  const plan = needsEnterprise ? "enterprise" : needsBusiness ? "business" : "pro";
  return [{ item: `plan ${plan}, the least that its settings need`, price: `cloudflare.plan.${plan}`, quantity: 1 }];
};

const loadBalancer = together(
  "load balancing, endpoints after the first",
  "cloudflare.load-balancing",
  ({ design }) => {
    const pools = ofKind(design, "cloudflare:loadBalancerPool");
    return Math.max(1, sum(pools.map(({ props }) => listAt(props, "origins").length)) - 1);
  },
);

/** Dead letters wait for people. An account has the free amount once for all queues. */
const queue: Meter = (resource, situation) => {
  const consumers = ofKind(situation.design, "cloudflare:queueConsumer");
  const queues = ofKind(situation.design, "cloudflare:queue").filter(
    (each) => !consumers.some(({ props }) => textAt(props, "deadLetterQueue") === textAt(each.props, "queueName")),
  );
  return queues[0] === resource
    ? [
        {
          item: "writes, reads and deletes of all queues",
          price: "cloudflare.queues.operations",
          quantity: 3 * edgeReads(situation) * queues.length,
        },
      ]
    : [];
};

export const cloudflareMeters: Record<string, Meter> = {
  "cloudflare:worker": worker,
  "cloudflare:workersScript": worker,
  "cloudflare:workersKvNamespace": together("reads", "cloudflare.kv.reads", edgeReads),
  "cloudflare:r2Bucket": (resource, situation) => [
    {
      item: "storage",
      price: "cloudflare.r2.storage",
      quantity: situation.usage.fileGigabytes * situation.shareOfKind(resource),
    },
    { item: "reads", price: "cloudflare.r2.reads", quantity: edgeReads(situation) * situation.shareOfKind(resource) },
  ],
  "cloudflare:queue": queue,
  "cloudflare:loadBalancer": loadBalancer,
  "cloudflare:botManagement": zonePlan,
  "cloudflare:customHostname": together("hostnames", "cloudflare.custom-hostname", (_, count) => count),
};
