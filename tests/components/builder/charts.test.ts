import { type ChartChange, ChartChanges } from "../../../components/builder/charts";
import { prometheus, prometheusValues } from "../../../components/foundation/operators/monitoring";

const values = prometheusValues({ highlyAvailable: false }, {});
const pinned = values.prometheus.prometheusSpec.image.tag;
const ownTag = { prometheus: { prometheusSpec: { image: { tag: "v4.0.0" } } } };

test.each<[ChartChange, string | undefined]>([
  [{}, pinned],
  [{ version: "99.0.0" }, undefined],
  [{ version: "99.0.0", values: ownTag }, "v4.0.0"],
])("after the change %j, Prometheus' tag is %s", (change, tag) => {
  const release = new ChartChanges({ [prometheus.chart]: change }).applyTo({ name: prometheus.chart, values });
  expect(release).toHaveProperty("values.prometheus.prometheusSpec.image", { tag });
});
