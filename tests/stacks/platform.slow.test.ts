import { planned, plannedFullStack } from "./planned";
import { fullStack } from "./full-stack";

/** Other stacks read them: one that changes its meaning needs another `outputsVersion`. */
test.each(["dev", "prod", "prod-us-east", "saas-dev"])("the outputs of %s", async (stack) => {
  expect((await planned(stack)).outputs).toMatchSnapshot();
});

/** With anything in the place of what a preview can't know. */
function whatever(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(whatever);
  if (typeof value !== "object" || value === null) return value;
  if ("__pulumiUnknown" in value) return expect.anything();
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, whatever(item)]));
}

test("an update asks for what its preview said", async () => {
  const preview = await plannedFullStack();
  const update = await plannedFullStack({}, false);
  const byUrn = ({ resources }: typeof preview) => new Map(resources.map((resource) => [resource.urn, resource]));
  expect(byUrn(update)).toEqual(new Map([...byUrn(preview)].map(([urn, resource]) => [urn, whatever(resource)])));
});

test("a service is a few lines of configuration", async () => {
  const services = fullStack().config["omega:services"] as object[];
  const wishes = {
    ...services[0],
    name: "wishes",
    owns: ["wishes"],
    routes: [],
    dependencies: [{ service: "catalog" }],
    publishes: [],
    consumes: ["product.*"],
    replicas: { min: 2, max: 4 },
    database: { keyspace: "shop", connectionsPerReplica: 3 },
  };
  const { resources: before } = await plannedFullStack();
  const { resources: after } = await plannedFullStack({ "omega:services": [...services, wishes] });
  const added = after.filter(({ urn }) => !before.some((resource) => resource.urn === urn));
  expect(added.map(({ type }) => type.split(":").at(-1)).sort()).toEqual([
    "AgenticService",
    "AuthorizationPolicy",
    "ConfigMap",
    "Deployment",
    "DestinationRule",
    "DestinationRule",
    "DestinationRule",
    "DestinationRule",
    "DestinationRule",
    "DestinationRule",
    "EventClient",
    "EventSubscription",
    "HorizontalPodAutoscaler",
    "KafkaTopic",
    "KafkaTopic",
    "KafkaTopic",
    "KafkaUser",
    "NetworkPolicy",
    "PodDisruptionBudget",
    "RandomPassword",
    "RandomPassword",
    "Secret",
    "Secret",
    "Secret",
    "Secret",
    "Secret",
    "Service",
    "ServiceAccount",
    "ServiceTraffic",
    "Sidecar",
    "StrimziClient",
    "TcpBoundary",
    "TcpBoundary",
    "TcpBoundary",
    "TcpBoundary",
    "TcpBoundary",
    "VirtualService",
  ]);
  const policy = after.find(({ name }) => name === "catalog-from-wishes")?.props;
  expect(JSON.stringify(policy)).toContain("cluster.local/ns/shop/sa/wishes");
});

test("a wrong configuration throws every error at once", async () => {
  const wrong = plannedFullStack({
    "omega:scope": "galaxy",
    "omega:unknown": 1,
    "omega:services": [{ name: "catalog" }],
  });
  await expect(wrong).rejects.toThrow(/scope: .*\n.*services\[0\]\.image: is missing.*unknown: is not known here/s);
});

test("inherited sections come from the other stack's file", async () => {
  await expect(planned("prod-us-east", { "omega:inherits": "nowhere" })).rejects.toThrow(
    "inherits: Pulumi.nowhere.yaml does not exist",
  );
});

test("without EKS a region needs no cloud", async () => {
  const { resources } = await plannedFullStack();
  expect(resources.filter(({ type }) => type.startsWith("aws:"))).toEqual([]);
});

test("the kill switch takes away all that experiments need", async () => {
  const chaos = fullStack().config["omega:chaos"] as object;
  const found = async (change: Record<string, unknown>) => {
    const { resources } = await plannedFullStack(change);
    const containing = (kind: string, text: string) =>
      resources
        .filter(({ props }) => props.kind === kind && JSON.stringify(props).includes(text))
        .map(({ name }) => name);
    return {
      schedules: containing("Schedule", "chaos-mesh.org/"),
      faults: containing("VirtualService", '"fault":'),
      optedIn: containing("Namespace", "chaos-mesh.org/inject"),
      callers: containing("AuthorizationPolicy", "x-omega-chaos"),
    };
  };
  expect(await found({})).toEqual({
    schedules: ["chaos-schedule"],
    faults: ["catalog-virtual-service"],
    optedIn: ["shop-namespace"],
    callers: ["chaos-catalog-traffic"],
  });
  expect(await found({ "omega:chaos": { ...chaos, enabled: false } })).toEqual({
    schedules: [],
    faults: [],
    optedIn: [],
    callers: [],
  });
});
