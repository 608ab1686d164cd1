import type { ResourceUnderTest } from "../../policies/rules";
import { one } from "./defects";

export function object(type: string, name: string, fields: object, namespace = "shop"): ResourceUnderTest {
  return one(`kubernetes:${type}`, name, { metadata: { name, namespace, labels: { app: name } }, ...fields });
}

export const zone = "topology.kubernetes.io/zone";

export const selecting = (app: string) => ({ matchLabels: { app } });

const probe = (path: string) => ({ httpGet: { path, port: "http" } });

function template(app: string, env: object[] = [], more: object = {}) {
  const container = {
    name: app,
    image: `registry.example.com/${app}:1.2.3`,
    ports: [{ name: "http", containerPort: 8080 }],
    env,
    resources: { requests: { cpu: "100m" }, limits: { memory: "256Mi" } },
    securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ["ALL"] } },
    startupProbe: probe("/live"),
    readinessProbe: probe("/ready"),
    livenessProbe: probe("/live"),
  };
  const spread = { topologyKey: zone, maxSkew: 1, whenUnsatisfiable: "DoNotSchedule", labelSelector: selecting(app) };
  return {
    metadata: { labels: { app } },
    spec: {
      serviceAccountName: "shop",
      securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
      topologySpreadConstraints: [spread],
      containers: [container],
      ...more,
    },
  };
}

/** A workload with its Service, budget and NetworkPolicy. */
function served(type: string, app: string, spec: object, env: object[], address: object = {}): ResourceUnderTest[] {
  const ports = [{ name: "web", port: 80, targetPort: "http" }];
  return [
    object(type, app, { spec: { selector: selecting(app), template: template(app, env), ...spec } }),
    object("core/v1:Service", app, { spec: { selector: { app }, ports, ...address } }),
    object("policy/v1:PodDisruptionBudget", app, {
      spec: { maxUnavailable: 1, unhealthyPodEvictionPolicy: "AlwaysAllow", selector: selecting(app) },
    }),
    object("networking.k8s.io/v1:NetworkPolicy", app, {
      spec: { podSelector: selecting(app), ingress: [{ from: [{ podSelector: selecting("web") }] }] },
    }),
  ];
}

export const variables = (values: Record<string, string>) =>
  Object.entries(values).map(([name, value]) => ({ name, value }));

export const fromSecret = (name: string, key: string) => ({ name, valueFrom: { secretKeyRef: { name: "db", key } } });

export const contract = (name: string, ...callees: string[]): ResourceUnderTest =>
  object("core/v1:ConfigMap", `${name}.contract`, {
    data: { "contract.json": JSON.stringify({ name, dependencies: callees.map((service) => ({ service })) }) },
  });

const rbac = "rbac.authorization.k8s.io/v1";
const backend = { service: { name: "web", port: { number: 80 } } };

/** A shop in production without our components, which every policy accepts: web calls cart, and cart calls orders. */
export const shop: readonly ResourceUnderTest[] = [
  ...served("apps/v1:Deployment", "web", {}, [
    ...variables({ CART_URL: "http://cart.shop.svc.cluster.local/api" }),
    fromSecret("DATABASE_URL", "web"),
  ]),
  ...served(
    "argoproj.io/v1alpha1:Rollout",
    "cart",
    { replicas: 3, strategy: { canary: { maxUnavailable: 0 } } },
    variables({ ORDERS_URL: "http://orders:80", DATABASE_URL: "postgres://cart@db.example.com:5432/shop" }),
  ),
  ...served(
    "apps/v1:StatefulSet",
    "orders",
    { replicas: 3, serviceName: "orders" },
    variables({ DB_HOST: "db.example.com", DB_NAME: "shop", DB_USER: "orders" }),
    { clusterIP: "None" },
  ),
  object("autoscaling/v2:HorizontalPodAutoscaler", "web", {
    spec: { scaleTargetRef: { kind: "Deployment", name: "web" }, minReplicas: 3, maxReplicas: 9 },
  }),
  object("batch/v1:CronJob", "report", {
    spec: {
      startingDeadlineSeconds: 600,
      concurrencyPolicy: "Forbid",
      jobTemplate: {
        spec: { activeDeadlineSeconds: 600, template: template("orders", [], { restartPolicy: "Never" }) },
      },
    },
  }),
  object("networking.k8s.io/v1:Ingress", "web", {
    spec: { tls: [{ hosts: ["shop.example"] }], rules: [{ host: "shop.example", http: { paths: [{ backend }] } }] },
  }),
  object("gateway.networking.k8s.io/v1:HTTPRoute", "web", {
    spec: { rules: [{ timeouts: { request: "5s" }, backendRefs: [{ name: "web", port: 80 }] }] },
  }),
  object("monitoring.coreos.com/v1:ServiceMonitor", "web", { spec: { selector: selecting("web") } }),
  object("core/v1:ServiceAccount", "shop", {}),
  object("core/v1:Secret", "db", { stringData: { web: "one", cart: "another" } }),
  object("core/v1:ConfigMap", "settings", { data: { LOG_LEVEL: "info" } }),
  object(`${rbac}:ClusterRole`, "reader", { rules: [{ apiGroups: [""], resources: ["pods"], verbs: ["get"] }] }),
  ...["ClusterRoleBinding", "RoleBinding"].map((kind) =>
    object(`${rbac}:${kind}`, "reader", {
      roleRef: { kind: "ClusterRole", name: "view" },
      subjects: [{ kind: "ServiceAccount", name: "shop" }],
    }),
  ),
  contract("web", "cart"),
  contract("cart", "orders"),
  contract("orders"),
];

const cluster = "arn:aws:kafka:eu-west-1:111122223333:cluster/events/1a2b-3";
const arnOf = (kind: string, name: string): string => `${cluster.replace(":cluster/", `:${kind}/`)}/${name}`;
const queue = "arn:aws:sqs:eu-west-1:111122223333:failed";

/** The rights of mail, which reads the topic orders. */
export const consumerPolicy = (writes: string): string =>
  JSON.stringify({
    Statement: [
      { Effect: "Allow", Action: ["kafka-cluster:AlterGroup"], Resource: [arnOf("group", "mail.orders")] },
      { Effect: "Allow", Action: "kafka-cluster:WriteData", Resource: arnOf("topic", writes) },
    ],
  });

/** Subscriptions in AWS, each with its dead letters. */
export const subscriptions: readonly ResourceUnderTest[] = [
  one("aws:msk/topic:Topic", "orders", { name: "orders", clusterArn: cluster }),
  one("aws:msk/topic:Topic", "failed", { name: "orders.mail.dead-letter", clusterArn: cluster }),
  one("aws:iam/rolePolicy:RolePolicy", "mail", { role: "mail", policy: consumerPolicy("orders.mail.dead-letter") }),
  one("aws:sns/topicSubscription:TopicSubscription", "mail", {
    protocol: "lambda",
    redrivePolicy: JSON.stringify({ deadLetterTargetArn: queue }),
  }),
  one("aws:cloudwatch/eventTarget:EventTarget", "mail", {
    arn: "arn:aws:lambda:eu-west-1:111122223333:function:mail",
    deadLetterConfig: { arn: queue },
  }),
  one("aws:lambda/eventSourceMapping:EventSourceMapping", "mail", {
    eventSourceArn: "arn:aws:kinesis:eu-west-1:111122223333:stream/orders",
    destinationConfig: { onFailure: { destinationArn: queue } },
  }),
];

export const dedicatedKey = "omega-platform/dedicated-to";

/** A payment service on nodes of its own, and an agent that runs on all nodes. */
export const dedicated: readonly ResourceUnderTest[] = [
  object("karpenter.sh/v1:NodePool", "payment", {
    spec: {
      template: {
        metadata: { labels: { [dedicatedKey]: "payment" } },
        spec: { taints: [{ key: dedicatedKey, value: "payment", effect: "NoSchedule" }] },
      },
    },
  }),
  object(
    "apps/v1:Deployment",
    "payment",
    {
      spec: {
        template: {
          metadata: { labels: { "omega-platform/isolation": "dedicated" } },
          spec: { nodeSelector: { [dedicatedKey]: "payment" }, tolerations: [{ key: dedicatedKey, value: "payment" }] },
        },
      },
    },
    "payment",
  ),
  object("apps/v1:DaemonSet", "agent", {
    spec: { template: template("agent", [], { tolerations: [{ operator: "Exists" }] }) },
  }),
];
