import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { charts } from "../../components/foundation/operators/charts";
import { prometheusValues } from "../../components/foundation/operators/monitoring";
import { projectRoot } from "../../cli/shared/paths";

const page = readFileSync(join(projectRoot, "docs/operations/operations.md"), "utf8");

test("the page has the commands that upgrade the CRDs of charts for which Helm doesn't", () => {
  const { strimzi, chaosMesh } = charts;
  expect(page).toContain(`helm show crds ${strimzi.chart} --version ${strimzi.version} |`);
  expect(page).toContain(
    `helm show crds ${chaosMesh.chart} --repo ${chaosMesh.repository} --version ${chaosMesh.version} |`,
  );
});

test("a Prometheus of one's own needs what the platform's has", () => {
  const [, values = ""] = /^```yaml\n(prometheus:\n.+?)^```/ms.exec(page) ?? [];
  expect(parse(values)).toHaveProperty("alertmanager");
  expect(prometheusValues({ highlyAvailable: true }, {})).toMatchObject(parse(values) as object);
});
