import * as omega from "../../../components";
import { Because, type Mark, sample } from "./sample";

const { Bulkhead } = omega;
const namespace = "shop";
const image = "registry.example.com/api:1";
const breaker = { consecutiveFailures: 3, ejectionSeconds: 20 };
const observedStack = { name: namespace, namespaces: [{ name: namespace, hasProxies: true }] };
const labels = { owner: "shop" };
const imageRegistry = { server: "registry.example.com", username: "shop", password: "pull" };
const routes = [{ name: "products", path: "/products", isPublic: true, backends: [{ service: "catalog" }] }];
const callers = (mark: Mark) => [{ service: "cart", namespace: mark("carts") }];

export const store = (mark: Mark): omega.StoreConnection => ({
  name: "database",
  endpoints: [
    { host: mark("db.example.com"), port: mark(5432), cidrBlock: mark("10.0.0.0/16") },
    { host: mark("db.data.svc.cluster.local"), port: mark(5432), pods: { namespace: mark("data"), labels } },
  ],
  connectionsPerReplica: 5,
  environment: { DATABASE_HOST: mark("db.example.com") },
  secrets: [{ variable: "DATABASE_PASSWORD", secretName: mark("database"), key: mark("password") }],
  credentialsVersion: mark("1"),
  clientImage: mark("registry.example.com/client:1"),
});

const workload = (mark: Mark): omega.WorkloadArgs => ({
  namespace,
  image,
  command: [mark("serve")],
  args: [mark("--fast")],
  configuration: { MODE: "fast", URL: "postgres://$(DATABASE_HOST)/shop" },
  secrets: [{ variable: "KEY", secretName: mark("psp"), key: mark("key") }],
  secretConfiguration: { TOKEN: mark("token") },
  restartTriggers: [mark("1")],
  size: omega.Size.Medium,
  resources: { cpu: mark("2") },
  files: [{ path: "/etc/key", secretName: mark("psp"), key: mark("key"), executable: mark(true) }],
  podSecurity: omega.PodSecurityLevel.Baseline,
  writablePaths: [mark("/var/cache")],
  tmpMebibytes: 2048,
  runAsUser: 1000,
  stores: [store(mark)],
  dependencyNamespaces: { stock: mark("warehouse") },
  dependencyPods: { stock: { namespace: mark("warehouse"), matchLabels: { app: mark("stock") } } },
  hasAwsRole: true,
  placement: omega.dedicatedPlacement("api"),
  priorityClassName: "high",
  imagePullSecretName: "registry",
  pod: { labels, spec: { containers: [{ name: "one", env: [{ name: "MORE", value: mark("1") }] }] } },
});

const publicEgress = (mark: Mark) => ({ egress: omega.Egress.Public, clusterCidrs: [mark("203.0.113.0/24")] });

const otherWorkload = {
  inMesh: false,
  files: [{ path: "/etc/motd", text: "hello" }],
  stores: [],
  secretConfiguration: undefined,
  restartTriggers: [],
  egress: undefined,
  awsRole: { roleArn: "arn", namespace, serviceAccount: "one", hosts: ["sqs.us-east-1.amazonaws.com"] },
  dependsOn: new Because("it names stores, whose names are plain"),
};

const contract = {
  name: "api",
  version: "1.0.0",
  capabilities: [],
  owns: [],
  publishes: [],
  consumes: [],
  dependencies: [],
};
const node = { name: "api", bulkhead: Bulkhead.Standard, dependencies: [] };

export const serviceSamples = [
  sample(
    omega.AgenticService,
    (mark) => ({
      ...workload(mark),
      contract: {
        version: mark("2.0.0"),
        capabilities: [mark("search")],
        owns: mark(["products"]),
        publishes: mark(["product.*"]),
        consumes: mark(["order.placed"]),
        dependencies: [{ service: mark("stock"), bulkhead: Bulkhead.Standard, timeoutMilliseconds: mark(500) }],
        externalHosts: [{ host: mark("api.example.com") }],
        health: { path: mark("/healthz"), startupSeconds: mark(300) },
        metricsPath: mark("/stats"),
      },
      targetPort: 3000,
      serviceAnnotations: { team: mark("shop") },
      protocol: omega.Protocol.Grpc,
      ports: [{ name: "admin", port: mark(9000) }],
      autoscaling: { cpuPercent: mark(50) },
      bulkhead: Bulkhead.Critical,
      tier: omega.TenantTier.Pro,
      breaker,
      release: { minutes: mark(2) },
      // Copies are named by their content, and are never protected.
      immutableConfiguration: false,
      callers: callers(mark),
      isolation: omega.Isolation.Dedicated,
      faults: omega.requestFaults({}),
    }),
    {
      ...otherWorkload,
      contract: { name: "other" },
      port: 0,
      headless: new Because("it decides whether a worker has a Service"),
      replicas: { min: 0, max: 0 },
      isAutoscaled: false,
      targetConcurrency: new Because("it decides whether KEDA scales the service"),
      drainSeconds: new Because("it sets a timeout of the Deployment, which is an option"),
      volumes: undefined,
      protectData: false,
      immutableConfiguration: true,
      secretValues: new Because("each Secret in it gets a copy"),
      adaptive: { admissionControl: true },
      callers: [],
      allowsPlaintext: true,
    },
    (mark) => ({
      ...{ release: undefined, priorityClassName: undefined, targetPort: undefined, ports: undefined },
      replicas: { min: 1, max: 1 },
      exceptions: { singleReplica: mark("it has one disk") },
      rolloutSeconds: 900,
      minReadySeconds: 20,
      revision: "1",
      volumes: [{ path: "/data", gibibytes: mark(10), storageClassName: mark("fast") }],
    }),
    (mark) => ({
      ...publicEgress(mark),
      contract: { externalHosts: [{ host: "api.example.com", protocol: omega.ExternalProtocol.Tls }] },
      secretConfiguration: undefined,
      consumerLag: {
        bootstrapServers: mark("kafka:9093"),
        subscriptions: [{ topic: mark("orders"), group: mark("api") }],
        messagesPerReplica: mark(10),
      },
    }),
  ),
  sample(
    omega.ServiceJob,
    (mark) => ({
      ...workload(mark),
      timeoutSeconds: 60,
      retries: 1,
      isIdle: true,
      dependencies: [mark("stock")],
      externalHosts: [mark("api.example.com")],
    }),
    { ...otherWorkload, jobName: "other", runsOnce: true, after: new Because("its length decides on the deadline") },
    (mark) => ({ after: [{ name: "api", revision: mark("1"), namespace: mark("other") }], waitSeconds: 90 }),
    (mark) => ({
      ...publicEgress(mark),
      schedule: "0 3 * * *",
      externalHosts: undefined,
      secretConfiguration: undefined,
    }),
  ),
  sample(
    omega.ServiceTraffic,
    (mark) => ({
      ...{
        namespace,
        service: "api",
        port: 8080,
        protocol: omega.Protocol.Http1,
        bulkhead: Bulkhead.Standard,
        breaker,
      },
      podPorts: [mark(3000)],
      callers: callers(mark),
      dependencies: [mark("stock")],
      dependencyNamespaces: { stock: mark("warehouse") },
      routedHere: [mark("stock")],
      externalHosts: [mark("api.example.com")],
      stores: [store(mark)],
      faults: omega.requestFaults({}),
    }),
    {
      service: "other",
      port: 0,
      callers: [],
      allowsPlaintext: true,
      stores: [],
      adaptive: { admissionControl: true },
    },
  ),
  sample(
    omega.ContractRegistry,
    () => ({
      namespace,
      services: [{ ...node, contract, replicas: { min: 2, max: 4 } }],
      others: [{ ...node, name: "cart" }],
    }),
    { services: [] },
  ),
  sample(
    omega.ExternalHost,
    (mark) => ({
      namespace,
      host: "api.example.com",
      breaker,
      callers: [{ service: "cart", namespace: mark("carts"), calls: [{ bulkhead: Bulkhead.Critical }] }],
    }),
    {
      protocol: omega.ExternalProtocol.Tls,
    },
    () => ({ protocol: omega.ExternalProtocol.Tcp, port: 25 }),
  ),
  sample(
    omega.ExternalStore,
    (mark) => ({ namespace, endpoint: { host: mark("db.example.com"), port: mark(5432) }, furtherPorts: [5433] }),
    {
      endpoint: { host: "db.example.com", port: 5432, startsWithTls: true },
    },
  ),
  sample(
    omega.TcpBoundary,
    () => ({
      ruleName: "db",
      namespace,
      host: "db.example.com",
      connectionsPerProxy: 5,
      clients: labels,
      connectionSeconds: 60,
      breaker,
    }),
    {},
  ),
  sample(
    omega.MeshNamespace,
    () => ({ name: namespace, labels, allowsExperiments: true, allowsBaseline: true, imageRegistry }),
    { createNamespace: false, retainOnDelete: true, inMesh: false, networkPolicy: { enabled: false } },
    (mark) => ({
      inMesh: false,
      networkPolicy: { enabled: true, allowedNamespaces: [mark("ingress")], allowedCidrs: [mark("10.0.0.0/8")] },
    }),
  ),
  sample(
    omega.ServiceMesh,
    () => ({
      version: "1.31.0",
      highlyAvailable: false,
      observabilityNamespace: "monitoring",
      priorityClassName: "high",
    }),
    { closed: false },
  ),
  sample(omega.PriorityClasses, () => ({ labels }), {}),
  sample(omega.ClusterSecret, () => ({ namespace, secretName: "psp", data: { key: "key" } }), {}),
  sample(
    omega.TenantTiers,
    (mark) => ({ namespace, tiers: [{ tier: omega.TenantTier.Pro, computeUnits: mark(100) }] }),
    {
      tiers: [{ tier: omega.TenantTier.Free, computeUnits: 100 }],
    },
  ),
  sample(
    omega.Gateway,
    (mark) => ({
      namespace: "gateway",
      hosts: [mark("api.example.com")],
      issuer: { kind: omega.IssuerKind.Issuer, name: mark("public") },
      sources: [mark("203.0.113.0/24")],
      edgeHost: "api.example.com",
      clientAuthority: "PEM",
      routesNamespace: namespace,
      routes: [...routes, { name: "orders", path: "/orders", backends: [{ service: "order" }] }],
      authentication: {
        issuer: mark("https://id.example.com"),
        audiences: [mark("shop")],
        jwksUri: mark("https://id.example.com/keys"),
      },
      limits: { maxBodyBytes: mark(4096) },
      loadBalancer: {
        annotations: { "service.beta.kubernetes.io/aws-load-balancer-nlb-target-type": mark("ip") },
        healthCheckSources: [mark("10.0.0.0/16")],
        className: mark("nlb"),
      },
      trustedProxies: 2,
      rawPaths: ["/projects"],
      replicas: { min: mark(3), max: mark(9) },
      autoscaling: { cpuPercent: 50 },
      size: omega.Size.Large,
      priorityClassName: "",
    }),
    {
      gatewayName: "other",
      routes,
      drainSeconds: new Because("it sets a timeout of the Deployment, which is an option"),
      asksForTokens: new Because("it decides which filters the proxy has"),
      readsTenantLists: new Because("it decides which tokens the proxy refuses"),
      streamsBodies: new Because("it decides which filters the proxy has"),
      passesHealthPath: new Because("it decides which filters the proxy has"),
      guests: [{ namespace: "team", routes: [] }],
      tenants: new Because("the edge creates resources for each, so they are plain everywhere"),
      tenantDomain: new Because("it belongs to the tenants"),
      previews: { domain: "preview.example.com" },
    },
  ),
  sample(
    omega.GuestRoutes,
    (mark) => ({ namespace, gateway: { namespace: mark("gateway"), hosts: [mark("api.example.com")] }, routes }),
    {
      gateway: { gatewayName: "other", namespace: "gateway", hosts: ["api.example.com"] },
      routes: [],
    },
  ),
  sample(omega.CounterStore, () => ({ namespace, image }), {}),
  sample(
    omega.RateLimiter,
    (mark) => ({
      ...{ namespace, image, breaker, gateway: omega.gatewayWorkload(), backstopRequestsPerSecond: 500 },
      redis: { host: mark("redis"), port: mark(6380), tls: mark(true), podLabels: labels, podNamespace: mark("cache") },
      requestsPerMinute: { free: mark(30) },
      replicas: { min: 3, max: 6 },
    }),
    {},
  ),
  sample(
    omega.CertificateIssuer,
    (mark) => ({
      namespace,
      acme: { email: mark("web@example.com"), server: mark("https://acme.example.com"), gatewayName: mark("edge") },
    }),
    { acme: undefined },
    (mark) => ({
      acme: {
        email: "web@example.com",
        cloudflareToken: { secretName: mark("dns"), key: "token" },
        zones: [mark("example.com")],
      },
    }),
  ),
  sample(
    omega.Operators,
    () => ({
      highlyAvailable: false,
      isMonitored: false,
      hasGatewayApi: true,
      hasArgoRollouts: true,
      kedaRoleArn: "arn:aws:iam::111122223333:role/keda",
      priorityClassName: "high",
      metrics: { gibibytes: 20 },
      vitessSource: "https://files.example.com/vitess-operator",
    }),
    {
      ...{ gatewayApi: false, prometheus: false, certManager: false, metricsServer: false, keda: false },
      ...{
        chaosMesh: true,
        argoRollouts: true,
        strimzi: true,
        strimziWatchedNamespaces: new Because("0.5.0 released it as a boolean, which programs may read"),
        dragonfly: true,
        cloudNativePg: true,
        barmanCloud: true,
        vitess: true,
      },
    },
  ),
  sample(
    omega.Observability,
    (mark) => ({
      ...{
        namespace: "monitoring",
        meshRootNamespace: "mesh",
        collectorImage: image,
        runbooksUrl: "https://example.com/runbooks",
        hasPlainCallers: true,
      },
      objectives: [{ service: "catalog", namespace: mark(namespace), availabilityPercent: mark(99.9) }],
      backend: {
        host: mark("otlp.example.com"),
        port: mark(443),
        authorization: { secretName: mark("otlp"), key: "header" },
      },
      traceSamplingPercent: 5,
      accessLogs: omega.AccessLogs.All,
    }),
    {
      receivers: [{ name: "alive", kind: omega.AlertReceiverKind.Heartbeat, secretName: "alive", key: "url" }],
      stack: observedStack,
      inMesh: false,
    },
  ),
  sample(omega.TelemetryCollector, () => ({ namespace, image, backend: { host: "otlp.example.com" } }), {
    stack: observedStack,
    inMesh: false,
  }),
  sample(omega.LogAgent, () => ({ namespace, image }), {
    stack: new Because("it is the `Observability`'s, where it decides the children"),
  }),
  sample(omega.ReleaseAnalysis, () => ({ prometheusUrl: "http://prometheus:9090", templateName: "shop-release" }), {
    judgesNewPods: true,
  }),
  sample(
    omega.ChaosExperiments,
    () => ({
      ...{
        namespace: "chaos",
        targetNamespace: namespace,
        prometheusUrl: "http://prometheus:9090",
        image,
        curlImage: image,
        scheduleName: "shop-chaos",
        experimentMinutes: 2,
      },
      targets: [{ service: "catalog", bulkhead: Bulkhead.Standard }],
      limits: { errorRatePercent: 5, p99Milliseconds: 1000 },
      window: { cron: "0 10 * * 2-4", minutes: 60 },
    }),
    { targets: [{ service: "cart", bulkhead: Bulkhead.Standard }], experiments: [omega.Experiment.ResourcePressure] },
  ),
];
