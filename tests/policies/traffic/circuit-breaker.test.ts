import { mutant, resource, without } from "../fixture";
import { type Disconnected, testDisconnected, testSound, testWeakened } from "../reports";
import { exactOnly } from "../exact-rules";

const outlier = "spec.trafficPolicy.outlierDetection";
const noRule = [["Service/catalog", "metadata.name"]] as const;

testWeakened([
  ["circuit-breaker", "DestinationRule/catalog", outlier, undefined],
  ["circuit-breaker", "DestinationRule/catalog", `${outlier}.consecutive5xxErrors`, 0, 1001],
  ["circuit-breaker", "DestinationRule/catalog", `${outlier}.splitExternalLocalOriginErrors`, true],
  ["circuit-breaker", "DestinationRule/catalog", `${outlier}.maxEjectionPercent`, undefined, 10, 49],
  ["circuit-breaker", "DestinationRule/catalog", `${outlier}.baseEjectionTime`, "0s", "999ms", "soon", 30],
  ["circuit-breaker", "DestinationRule/catalog", `${outlier}.minHealthPercent`, 51],
  ["circuit-breaker", "DestinationRule/orders", `${outlier}.minHealthPercent`, 51],
  ["circuit-breaker", "DestinationRule/catalog", "spec.trafficPolicy.portLevelSettings[0].outlierDetection", undefined],
  [
    "circuit-breaker",
    "DestinationRule/catalog",
    "spec.subsets[1].trafficPolicy.outlierDetection.maxEjectionPercent",
    undefined,
  ],
]);

testDisconnected([
  ["no rule", "circuit-breaker", exactOnly.filter(({ type }) => !/DestinationRule/.test(type)), ...noRule],
  ...["other", "catalog.shop", "catalog.shop.svc", "catalog.data.svc.cluster.local", "*.data.svc.cluster.local"].map(
    (host): Disconnected => [
      `host ${host}`,
      "circuit-breaker",
      mutant("DestinationRule/catalog", "spec.host", host, exactOnly),
      ...noRule,
    ],
  ),
  [
    "a rule of another namespace",
    "circuit-breaker",
    mutant("DestinationRule/catalog", "metadata.namespace", "data", exactOnly),
    ...noRule,
  ],
  [
    "a rule for some callers",
    "circuit-breaker",
    mutant("DestinationRule/catalog", "spec.workloadSelector", { matchLabels: { app: "cart" } }, exactOnly),
    ...noRule,
  ],
  [
    "a Service that is no longer headless",
    "circuit-breaker",
    mutant("Service/orders-peers", "spec.clusterIP", undefined),
    ["Service/orders-peers", "metadata.name"],
  ],
  ...["*", ".", undefined].map((value): Disconnected => [
    `a Service that is exported to ${value}`,
    "circuit-breaker",
    mutant("Service/topology", 'metadata.annotations["networking.istio.io/exportTo"]', value),
    ["Service/topology", "metadata.name"],
  ]),
  [
    "a rule of the root namespace behind a weaker one of the Service's own",
    "circuit-breaker",
    [
      ["DestinationRule/catalog", "metadata.namespace", "istio-system"] as const,
      ["DestinationRule/catalog", "spec.host", "catalog.shop.svc.cluster.local"] as const,
      ["DestinationRule/orders", `${outlier}.maxEjectionPercent`, 10] as const,
    ].reduce((stack, [target, path, value]) => mutant(target, path, value, stack), without("Service/orders")),
    ["DestinationRule/orders", `${outlier}.maxEjectionPercent`],
  ],
]);

testSound([["circuit-breaker", "without a mesh", [resource("core/v1:Service", "web", { ports: [{ port: 80 }] })]]]);
