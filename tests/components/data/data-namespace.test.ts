import { DataNamespace } from "../../../components";
import { planProgram } from "../../../cli/plan/plan";
import { connects, type Policy } from "../../operators/network";

test.each<[number[] | undefined, number[]]>([
  [undefined, [5432, 9187]],
  [[9187], [9187]],
  [[], []],
])("with metricsPorts %j Prometheus reaches %j, and its neighbours nothing", async (metricsPorts, open) => {
  const program = async () => void new DataNamespace("data", { name: "data", metricsPorts });
  const { resources } = await planProgram(program, "dev", { config: {}, secrets: [] }, false);
  const spec = resources.find(({ type }) => type.endsWith(":NetworkPolicy"))?.props.spec as Policy["spec"];
  const reachedBy = (name: string) => {
    const from = { namespace: "monitoring", labels: { "app.kubernetes.io/name": name } };
    return [5432, 9187].filter((port) => connects([{ namespace: "data", spec }], from, { namespace: "data" }, port));
  };
  expect(["prometheus", "prometheus-agent", "grafana"].map(reachedBy)).toEqual([open, open, []]);
});
