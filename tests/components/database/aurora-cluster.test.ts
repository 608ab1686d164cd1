import type * as pulumi from "@pulumi/pulumi";
import { AuroraCluster } from "../../../components";
import { planProgram } from "../../../cli/plan/plan";

/** The resources of a cluster, and the options that its instances were given. */
async function made(engineVersion?: string) {
  const instances: { name: string; resource: pulumi.Resource; dependsOn: unknown }[] = [];
  const record: pulumi.ResourceTransformation = ({ type, name, resource, opts }) => {
    if (type.endsWith(":ClusterInstance")) instances.push({ name, resource, dependsOn: opts.dependsOn });
    return undefined;
  };
  const placement = { region: "us-east-1", cidrBlock: "10.0.0.0/16", vpcId: "vpc-1", clusterName: "shop" };
  const args = {
    ...{ clusterName: "shop", isPrimary: true, connectionBudget: 500, engineVersion },
    placement: { ...placement, subnetIds: ["subnet-1", "subnet-2"] },
    recovery: { pointSeconds: 300, timeSeconds: 3600 },
  };
  const program = async () => void new AuroraCluster("database", args, { transformations: [record] });
  const { resources } = await planProgram(program, "test", { config: {}, secrets: [] }, false);
  return { resources, instances };
}

test("instances are created and resized one at a time", async () => {
  const { instances } = await made();
  const nameOf = (resource: unknown) => instances.find((each) => each.resource === resource)?.name;
  expect(instances.map(({ dependsOn }) => (dependsOn as unknown[]).map(nameOf))).toEqual([
    [],
    ["database-instance-0"],
    ["database-instance-1"],
  ]);
});

test.each([
  ["16.8", undefined],
  ["17.7", "pending-reboot"],
])("in version %s, TLS is required with the apply method that RDS reports", async (version, applyMethod) => {
  const { resources } = await made(version);
  const group = resources.find(({ type }) => type.endsWith(":ClusterParameterGroup"));
  expect(group?.props.parameters).toContainEqual({ name: "rds.force_ssl", value: "1", applyMethod });
});
