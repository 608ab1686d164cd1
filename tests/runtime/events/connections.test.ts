import { Brokers } from "../../../runtime/events/brokers";
import type { Broker } from "../../../runtime/events/protocol";
import { OldBroker } from "./old-broker";

// A socket that the client loses track of keeps the process running after SIGTERM, until Kubernetes kills it.

let server: OldBroker;
let brokers: Brokers;

beforeEach(async () => {
  server = new OldBroker({}, ["an event"]);
  brokers = new Brokers("payment", await server.start(), () => undefined);
});

afterEach(async () => {
  brokers.close();
  await server.stop();
});

const partitions = [{ partition: 0, fetchOffset: "0", maxBytes: 1024 }];
const fetchFrom = (broker: Broker) => broker.fetch({ topics: [{ topic: "orders", partitions }] });
const askForMetadata = (broker: Broker) => broker.metadata(["orders"]);

test("requests at the same time share the connection that replaces an idle one", async () => {
  await brokers.askAny(fetchFrom);
  // The second one is only for fetches.
  expect(server.connections).toBe(2);
  await server.closeFirstConnection();

  await Promise.all([1, 2, 3].map(() => brokers.askAny(askForMetadata)));
  expect(server.connections).toBe(3);
});

test("work that goes on after the client is closed opens no connection", async () => {
  const closeAndAsk = async (broker: Broker) => {
    brokers.close();
    await new Promise(setImmediate);
    return askForMetadata(broker);
  };
  await expect(brokers.askAny(closeAndAsk)).rejects.toThrow("The connection was closed.");
  expect(server.connections).toBe(1);
});
