import { evaluate } from "../../../policies/rules";
import { alone } from "../cases";
import { ofChart } from "../chart-objects";
import { one } from "../defects";
import { object } from "../reliability-fixture";
import { reported } from "../shared-causes";

function withSecrets(name: string, ...variables: string[]) {
  const containers = [{ name, env: variables.map((variable) => ({ name: variable, value: "hunter2" })) }];
  return object("apps/v1:Deployment", name, {
    spec: { template: { spec: { containers, initContainers: containers } } },
  });
}

const api = withSecrets("api", "DB_PASSWORD");
const worker = withSecrets("worker", "DB_PASSWORD");

test.each([
  ["one variable in two containers", 1, [api]],
  ["one variable in two workloads of a chart", 1, [ofChart(api), ofChart(worker)]],
  ["one variable in two charts", 2, [ofChart(api), ofChart(worker, "mail")]],
  ["one variable in two workloads of the program", 2, [api, worker]],
  ["two variables", 2, [withSecrets("api", "DB_PASSWORD", "API_KEY")]],
])("for %s a report has %i violations", (_, count, stack) => {
  expect(reported("sealed-bindings", stack)).toHaveLength(count);
});

const environmentVariables = { DB_PASSWORD: "hunter2", AWS_SECRET_ACCESS_KEY: "foobarbaz", PORT: "8080" };
const envs = Object.entries(environmentVariables).map(([name, value]) => ({ name, value }));
const template = { containers: [{ envs }] };

test.each([
  ["gcp:cloudrun/service:Service", { template: { spec: template } }],
  ["gcp:cloudrunv2/service:Service", { template }],
  ["gcp:cloudrunv2/workerPool:WorkerPool", { template }],
  ["gcp:cloudrunv2/job:Job", { template: { template } }],
  ["gcp:cloudfunctions/function:Function", { environmentVariables }],
  ["gcp:cloudfunctionsv2/function:Function", { serviceConfig: { environmentVariables } }],
  ["azure-native:app:ContainerApp", { template: { containers: [{ env: envs }] } }],
  ["azure:containerapp/app:App", { template }],
])("the password of a %s is reported from 0.6.0 on, and its placeholder isn't", (type, props) => {
  expect(evaluate([one(type, "app", props)], alone("sealed-bindings"))).toMatchObject([
    { since: "0.6.0", message: expect.stringContaining("DB_PASSWORD") },
  ]);
});
