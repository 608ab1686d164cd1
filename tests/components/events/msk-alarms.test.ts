import { ArchiveDelivery } from "../../../components/events/archive-delivery";
import { EventArchive } from "../../../components/events/event-archive";
import { EventBus } from "../../../components/events/event-bus";
import { connectionWarning } from "../../../components/events/msk/connections";
import { type PlannedResource, planProgram } from "../../../cli/plan/plan";
import { build, msk, plan } from "./fixture";

const usEast = {
  region: "us-east",
  clusterArn: "arn:aws:kafka:us-east-1:123456789012:cluster/events/11111111-1111-1111-1111-111111111111-2",
  subnetIds: ["subnet-4", "subnet-5", "subnet-6"],
};

const alarmsOf = (resources: PlannedResource[]) =>
  Object.fromEntries(
    resources
      .filter(({ type }) => type === "aws:cloudwatch/metricAlarm:MetricAlarm")
      .map(({ name, props }) => [name, `${String(props.metricName)}, none: ${String(props.treatMissingData)}`]),
  );

test("a replicator that copies nothing has no latency: its connections and failures are watched too", async () => {
  const { resources } = await build({ ...msk, isShared: true }, [usEast]);
  expect(alarmsOf(resources)).toEqual({
    "mirror-us-east-late": "ReplicationLatency, none: notBreaching",
    "mirror-us-east-failing": "ReplicatorFailure, none: notBreaching",
    "mirror-us-east-without-us-east": "KafkaClusterPingSuccessCount, none: breaching",
    "mirror-us-east-without-eu-west": "KafkaClusterPingSuccessCount, none: breaching",
  });
});

test("a Firehose stream that never read anything is an alarm, and has a way to the brokers", async () => {
  const { resources } = await planProgram(
    async () => {
      const bus = new EventBus("events", { ...msk, isArchived: true });
      new ArchiveDelivery("delivery", { bus, archive: new EventArchive("archive"), topics: [{ name: "orders" }] });
    },
    "test",
    { config: {}, secrets: [] },
  );
  expect(alarmsOf(resources)).toEqual({
    "delivery-orders-late": "DeliveryToS3.DataFreshness, none: notBreaching",
    "delivery-orders-silent": "KafkaOffsetLag, none: breaching",
  });
  const group = resources.find(({ type }) => type === "aws:ec2/securityGroup:SecurityGroup")?.props;
  expect(group?.ingress).toContainEqual(
    expect.objectContaining({ fromPort: 14_001, toPort: 14_100, cidrBlocks: ["10.1.0.0/16"] }),
  );
});

test("who may have more connections than an Express broker accepts is told", () => {
  const uses = (replicas: number) => plan.clients.map((client) => ({ client, replicas }));
  // Catalog writes, order writes and reads one topic, shipping reads two: 12 connections to each broker.
  expect(connectionWarning(uses(250))).toBeUndefined();
  expect(connectionWarning(uses(251))).toContain("may have 3012 connections to each broker, which accepts 3000");
});

test("a Firehose stream with a shortened name has its full name as an alias", async () => {
  const name = "a".repeat(50);
  const program = async () => {
    const bus = new EventBus("events", { ...msk, isArchived: true });
    new ArchiveDelivery("delivery", { bus, archive: new EventArchive("archive"), topics: [{ name }] });
  };
  const { resources } = await planProgram(program, "test", { config: {}, secrets: [] });
  const stream = resources.find(({ type }) => type.endsWith(":FirehoseDeliveryStream"));
  expect(stream?.name).toHaveLength(56);
  expect(stream?.formerUrns).toContainEqual(expect.stringContaining(`::delivery-${name}`));
});
