import { ProjectCopy, succeeded } from "./support";

jest.setTimeout(600_000);

describe("a stack whose data must not go", () => {
  const project = new ProjectCopy().reduce(["events", "certManager"]);
  afterAll(() => project.remove());

  const setting = "omega:scope: single";
  const shipments = / +- events:\n +- shipment\.\*\n +name: shipments\n/;
  const names = async (kind: string): Promise<string[]> => {
    const printed = await project.kubectl("-n", "kafka", "get", kind, "-o", "name");
    return printed.split("\n").flatMap((line) => line.split("/")[1]?.trim() ?? []);
  };

  test("comes up", async () => {
    project.edit("Pulumi.dev.yaml", setting, `${setting}\n  omega:allowDataDeletion: false`);
    project.edit("Pulumi.dev.yaml", "name: carts\n", "name: carts\n        partitions: 12\n");
    await succeeded(project.update());
    expect(await names("kafkatopics.kafka.strimzi.io")).toContain("shipments");
  });

  test("keeps a topic that its file leaves out, and says what would delete it", async () => {
    const undo = project.edit("Pulumi.dev.yaml", shipments, "");
    const { code, output } = await project.omega("up");
    undo();
    expect(output).toContain("KafkaTopic shipments-topic: holds data, and is not deleted.");
    expect(output).toContain("set omega:allowDataDeletion: true");
    expect(code).toBe(1);
    expect(await names("kafkatopics.kafka.strimzi.io")).toContain("shipments");
  });

  test("refuses fewer partitions than there are, before anything is made", async () => {
    const undo = project.edit("Pulumi.dev.yaml", "partitions: 12", "partitions: 6");
    const { code, output } = await project.omega("up");
    undo();
    expect(output).toContain('events.topics[1].partitions: gives "carts" 6 partitions, but it already has 12');
    expect(output).not.toContain("Update, with the policy pack");
    expect(code).toBe(1);
  });

  test("survives make down with its data, and says what it kept", async () => {
    const output = await succeeded(project.omega("down"));
    expect(output).toContain("Kept, because they hold data");
    expect(output).toMatch(/^ {4}Kafka events-kafka$/m);
    expect(await names("kafkas.kafka.strimzi.io")).toEqual(["omega"]);
    expect(await project.kubectl("get", "deployments", "-A", "-o", "name")).not.toContain("catalog");
  });

  test("is whole again by make up, and lets go of its data once its file says so", async () => {
    project.edit("Pulumi.dev.yaml", "omega:allowDataDeletion: false", "omega:allowDataDeletion: true");
    project.edit("Pulumi.dev.yaml", "partitions: 12", "partitions: 18");
    await succeeded(project.update());
    expect(await project.kubectl("get", "deployments", "-A", "-o", "name")).toContain("catalog");
    project.edit("Pulumi.dev.yaml", shipments, "");
    await succeeded(project.update());
    expect(await names("kafkatopics.kafka.strimzi.io")).not.toContain("shipments");
    expect(await succeeded(project.omega("down"))).not.toContain("Kept");
    expect(await project.kubectl("get", "namespaces", "-o", "name")).not.toContain("kafka");
  });
});
