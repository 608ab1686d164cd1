import { planned } from "../planned";

test("KEDA has its role before it starts, for the bus that comes later, and the one that it had stays", async () => {
  const { resources } = await planned("prod-us-east", {}, false);
  const made = (name: string, type = "") => resources.find((each) => each.name === name && each.type.endsWith(type));
  const { Statement: statements } = JSON.parse(String(made("events-scaler-policy")?.props.policy)) as {
    Statement: { Action: string[]; Resource: string[] }[];
  };
  const connect = statements.find(({ Action }) => Action.includes("kafka-cluster:Connect"))?.Resource[0] ?? "";
  // Named by Pulumi: after the resource, and seven digits.
  expect(made("events-cluster")?.props.clusterName).toBeUndefined();
  expect(connect).toBe("arn:aws:kafka:us-east-1:*:cluster/events-cluster-*");
  const order = resources.map(({ name }) => name);
  expect(order.indexOf("events-scaler-association")).toBeLessThan(order.indexOf("operators-keda"));
  expect(JSON.stringify(made("operators-keda")?.props.values)).toContain("role/events-scaler-role");
  expect(made("events-scaler-association")?.formerUrns).toContainEqual(
    expect.stringContaining("omega:index:EventBus$omega:index:MskEngine$omega:index:PodRole$aws:eks"),
  );
});
