import { ofChart } from "../chart-objects";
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
