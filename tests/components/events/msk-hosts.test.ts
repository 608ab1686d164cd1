import * as pulumi from "@pulumi/pulumi";
import { planProgram } from "../../../cli/plan/plan";
import { EventBus } from "../../../components/events/event-bus";
import { oneBrokerPerZone } from "../../../components/events/msk/engine";
import { msk, plan } from "./fixture";

test.each([true, false])("a service bootstraps at hosts that its proxy knows, in a plan: %s", async (isPreview) => {
  const program = async () => {
    const bus = new EventBus("events", msk);
    const [connection] = plan.clients.map((client) => bus.connectionOf(client));
    const known = connection?.endpoints.map(({ host, port }) => pulumi.interpolate`${host}:${port}`);
    return { known, servers: connection?.environment.KAFKA_BOOTSTRAP_SERVERS };
  };
  const { outputs } = await planProgram(program, "test", { config: {}, secrets: [] }, isPreview);
  expect(outputs.known).toHaveLength(3);
  expect(String(outputs.servers).split(",")).toEqual(outputs.known);
});

test("the bootstrap list has the oldest broker of each zone, in whichever order AWS lists them", () => {
  const subnets = ["a", "a", "b", "c", "b", "c"];
  const nodes = subnets.map((clientSubnet, index) => ({
    brokerId: index + 1,
    clientSubnet,
    endpoints: [`b-${index + 1}`],
  }));
  expect(oneBrokerPerZone(nodes.reverse())).toBe("b-1:9098,b-3:9098,b-4:9098");
});
