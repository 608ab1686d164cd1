import { evaluate } from "../../policies/rules";
import { resource } from "./fixture";

test("stages of an experiment may share their parts", () => {
  // Each stage runs both of the next one: there are 2^60 ways through.
  const stages = Array.from({ length: 60 }, (_, index) =>
    ["a", "b"].map((half) => ({
      name: `${half}${index}`,
      templateType: "Parallel",
      deadline: "1h",
      children: index < 59 ? [`a${index + 1}`, `b${index + 1}`] : ["stress"],
    })),
  ).flat();
  const watch = {
    name: "watch",
    templateType: "StatusCheck",
    abortWithStatusCheck: true,
    statusCheck: { mode: "Continuous" },
  };
  const stress = { name: "stress", templateType: "StressChaos", stressChaos: { selector: { namespaces: ["shop"] } } };
  const workflow = (templates: object[]) => [resource("chaos-mesh.org/v1alpha1:Workflow", "shared", { templates })];
  const all = { name: "all", templateType: "Parallel", children: ["watch", "a0", "b0"] };
  expect(evaluate(workflow([all, watch, ...stages, stress]))).toEqual([]);
  expect(evaluate(workflow([...stages, stress])).map(({ path }) => path)).toEqual(["spec.templates[120].templateType"]);
});
