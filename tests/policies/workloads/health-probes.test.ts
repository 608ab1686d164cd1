import type { ResourceUnderTest } from "../../../policies/rules";
import { app, cart, type Change, changed, places, pod, type Stack, tables, web } from "../cases";
import { ofChart } from "../chart-objects";
import { one } from "../defects";
import { mutant } from "../fixture";
import { object, variables } from "../reliability-fixture";
import { testDisconnected, testWeakened } from "../reports";
import { testReworded } from "../reworded";

const probes = tables("health-probes");
const liveness = `${app}.livenessProbe`;
const ready = { httpGet: { path: "/ready", port: "http" } };
probes.bad(web, `${liveness}.httpGet.port`, "admin", 9090);
probes.good(web, `${liveness}.httpGet.port`, 8080);
probes.badAt(`${web} ${liveness}.grpc.port`, [web, liveness, { grpc: { port: 9000 } }]);
probes.bad(web, liveness, ready, { ...ready, periodSeconds: 5, failureThreshold: 6 });
probes.good(web, liveness, { ...ready, failureThreshold: 6 });
probes.bad(cart, `${app}.readinessProbe`, undefined);

probes.good(web, `${app}.startupProbe`, undefined);

const onAdminPort: Change = [web, `${liveness}.httpGet.port`, 8081];
probes.goodWith(onAdminPort, [web, `${app}.readinessProbe.httpGet.port`, 8081]);
probes.goodWith(onAdminPort, [web, `${app}.args`, ["--health-probe-bind-address=:8081"]]);
probes.goodWith(onAdminPort, [web, `${app}.command`, ["serve", "--admin-port", "8081"]]);
probes.goodWith(onAdminPort, [web, `${app}.env`, variables({ MANAGEMENT_SERVER_PORT: "8081" })]);
probes.badAt(`${web} ${liveness}.httpGet.port`, onAdminPort, [web, `${app}.args`, ["--port=18081", "--limit=80810"]]);

test("a container without a startup probe is reported if the setting probes lists it", () => {
  const stack = changed([[web, `${app}.startupProbe`, undefined]]);
  const settings = { probes: ["startupProbe", "readinessProbe", "livenessProbe"] };
  expect(places("health-probes", stack, settings)).toEqual([`${web} ${app}.startupProbe`]);
});

const knative = (...containers: object[]): Stack => [
  object("serving.knative.dev/v1:Service", "web", { spec: { template: { spec: { containers } } } }),
];
const serving = { ports: [{ containerPort: 8080 }] };
probes.accepts("a Knative sidecar without a probe", knative({ name: "proxy" }, { ...serving, livenessProbe: ready }));
probes.catches(
  "Knative's serving container without a probe",
  knative({ name: "proxy" }, serving),
  `Service/web ${pod}.containers[1].livenessProbe`,
);
probes.catches(
  "Knative's only container without a port or a probe",
  knative({ name: "web" }),
  `Service/web ${liveness}`,
);

const checked = JSON.stringify([{ healthCheck: { command: ["CMD", "check"] } }]);
const [oldTask, newTask] = [checked, "[{}]"].map((containerDefinitions, index) =>
  one("aws:ecs/taskDefinition:TaskDefinition", `task-${index}`, { family: "app", containerDefinitions }),
) as [ResourceUnderTest, ResourceUnderTest];
const running = (task: ResourceUnderTest): Stack => [
  oldTask,
  newTask,
  {
    ...one("aws:ecs/service:Service", "app", { taskDefinition: "app" }),
    propertyDependencies: { taskDefinition: [task.urn] },
  },
];
probes.accepts("an ECS service whose own task of a family has a health check", running(oldTask));
probes.catches(
  "an ECS service if only another task of its family has a health check",
  running(newTask),
  "Service/app taskDefinition",
);

const attached = (region: string): Stack => [
  one("aws:autoscaling/group:Group", "web", { name: "web", region: "eu-west-1" }),
  one("aws:autoscaling/attachment:Attachment", "web", { autoscalingGroupName: "web", region }),
];
probes.catches(
  "an Auto Scaling group that ignores its load balancer",
  attached("eu-west-1"),
  "Group/web healthCheckType",
);
probes.accepts("an Auto Scaling group whose namesake in another region has a load balancer", attached("us-east-1"));

function controller(portNames: string[], given: object): ResourceUnderTest {
  const ports = portNames.map((name, index) => ({ name, containerPort: 8080 + index }));
  return object("apps/v1:Deployment", "web", { spec: { template: { spec: { containers: [{ ports, ...given }] } } } });
}
const healthz = { httpGet: { path: "/healthz", port: 8080 } };
const equalProbes = { livenessProbe: healthz, readinessProbe: healthz };
const onlyLiveness = { livenessProbe: healthz };
probes.accepts("a chart's controller without a readiness probe", [ofChart(controller(["http-metrics"], onlyLiveness))]);
probes.accepts("a chart's controller with equal probes", [ofChart(controller(["metrics", "healthz"], equalProbes))]);
probes.adds("a chart's controller without any probe", [ofChart(controller(["metrics"], {}))], `${web} ${liveness}`);
probes.adds(
  "a chart's webhook with equal probes",
  [ofChart(controller(["metrics", "https"], equalProbes))],
  `${web} ${liveness}`,
);
probes.adds(
  "a chart's container without ports and with equal probes",
  [ofChart(controller([], equalProbes))],
  `${web} ${liveness}`,
);
probes.finds(
  "the program's own controller without a readiness probe",
  [controller(["metrics"], onlyLiveness)],
  `${web} ${app}.readinessProbe`,
);

const container = "spec.template.spec.containers[0]";

testWeakened([
  ["health-probes", "Deployment/catalog", `${container}.readinessProbe`, undefined, { periodSeconds: 5 }],
  ["health-probes", "StatefulSet/orders", `${container}.livenessProbe`, undefined, { httpGet: undefined }],
  ["health-probes", "Deployment/catalog", "spec.template.spec.initContainers[1].livenessProbe", undefined],
]);

testDisconnected([
  [
    "a pod that is always restarted",
    "health-probes",
    mutant(
      "Pod/shell",
      "metadata.annotations",
      { "omega-policies/single-replica": "a shell" },
      mutant("Pod/shell", "spec.restartPolicy", undefined),
    ),
    ...["readiness", "liveness"].map((kind) => ["Pod/shell", `spec.containers[0].${kind}Probe`] as const),
  ],
]);

testReworded("health-probes", {
  type: "kubernetes:apps/v1:Deployment",
  props: {
    metadata: { name: "app", namespace: "shop" },
    spec: { template: { spec: { containers: [{ name: "worker" }] } } },
  },
  words: "counts as ready before it works",
  fingerprint: "a7c5b8deb3ddcda7",
});
