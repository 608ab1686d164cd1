import type { EventHandler } from "../../../runtime/events/delivery";
import { InterruptionError, OutageError } from "../../../runtime/events/outage";
import { type Handling, PartitionQueue } from "../../../runtime/events/partition-queue";
import type { FetchedRecord } from "../../../runtime/events/record-batches";
import { failureHeaders } from "../../../runtime/events/retry";
import { EventValidator } from "../../../runtime/events/schemas";
import { Slots } from "../../../runtime/events/slots";
import { gate } from "../service/fixture";
import { event, schemas, subscription } from "./fixture";

beforeEach(() => void jest.useFakeTimers({ now: 1_000_000 }));
afterEach(() => void jest.useRealTimers());

const validator = new EventValidator(schemas);
const [retry = { topic: "" }] = subscription.retryTopics;
const text = JSON.stringify(event);
const named = (correlationId: string) => JSON.stringify({ ...event, correlationId });
const pass = (milliseconds = 0) => jest.advanceTimersByTimeAsync(milliseconds);

/** A queue that gets these values, at offsets from 1 on. */
function queueOf(
  values: (string | null)[],
  handle: EventHandler,
  changes: Partial<Handling & { topic: string; headers: object }> = {},
) {
  const { topic = "orders", headers = {} } = changes;
  const forwarded: string[] = [];
  const listeners = { onRoom: jest.fn(), onFailure: jest.fn() };
  const handling: Handling = {
    receiver: { subscription, validator, handlers: { "order.created": handle } },
    ...{ slots: new Slots(10), isMember: () => true, log: () => undefined },
    store: async ({ offset }, forward) => void forwarded.push(`${offset} to ${forward.topic}`),
    ...changes,
  };
  const queue = new PartitionQueue({ topic, partition: 0, offset: "1" }, handling, listeners);
  const records = values.map((value, index) => ({
    offset: String(index + 1),
    headers,
    value: value === null ? null : Buffer.from(value),
  }));
  queue.add(records as FetchedRecord[], String(values.length + 1));
  return { queue, forwarded, ...listeners };
}

test("a record counts as read once it is handled, of a type that nobody wants, or a deletion", async () => {
  const handle = jest.fn();
  const { queue, forwarded } = queueOf(
    [text, JSON.stringify({ ...event, type: "order.cancelled", data: {} }), null],
    handle,
  );
  await pass();
  expect([handle.mock.calls, forwarded, queue.offset]).toEqual([[[event]], [], "4"]);
});

test("a failed one counts as read once it is stored in the retry topic, and the next follows", async () => {
  const { queue, forwarded } = queueOf([text, text], jest.fn().mockRejectedValueOnce(new Error("no")));
  await pass();
  expect([forwarded, queue.offset]).toEqual([[`1 to ${retry.topic}`], "3"]);
});

test("one that can't be stored elsewhere comes again, and what is behind it", async () => {
  const refusal = new Error("not authorized");
  const handle = jest.fn().mockRejectedValue(new Error("no"));
  const { queue, onFailure } = queueOf([text, text], handle, { store: () => Promise.reject(refusal) });
  await pass();
  expect([handle.mock.calls.length, onFailure.mock.calls, queue.offset]).toEqual([1, [[refusal]], "1"]);
});

test("an event of a newer version is handled by readers that know only older ones", async () => {
  const handle = jest.fn();
  const newer = { ...event, version: 99, data: { ...event.data, colour: "red" } };
  queueOf([JSON.stringify(newer)], handle);
  await pass();
  expect(handle.mock.calls).toEqual([[newer]]);
});

test.each([
  ["no JSON", "{"],
  ["no envelope", "{}"],
  ["data of another form", JSON.stringify({ ...event, data: {} })],
  ["data of a newer form that older readers can't read", JSON.stringify({ ...event, version: 99, data: {} })],
])("what is %s is a dead letter without an attempt", async (_, value) => {
  const handle = jest.fn();
  const { queue, forwarded } = queueOf([value], handle);
  await pass();
  expect([forwarded, queue.offset]).toEqual([[`1 to ${subscription.deadLetterTopic}`], "2"]);
  expect(handle).not.toHaveBeenCalled();
});

test("a record before its time holds up its partition until then, unless the queue stops", async () => {
  const waiting = { topic: retry.topic, headers: { [failureHeaders.notBefore]: "1002000" } };
  const queues = [1, 2].map(() => queueOf([text, text], jest.fn(), waiting).queue);
  await pass(1_999);
  expect(queues.map(({ offset }) => offset)).toEqual(["1", "1"]);
  await queues[1]?.stop();
  await pass(1);
  expect(queues.map(({ offset }) => offset)).toEqual(["3", "1"]);
});

test("during an outage a partition waits in order, counts no attempt, and leaves its slot to others", async () => {
  const handled: string[] = [];
  const slots = new Slots(1);
  const handle: EventHandler = async ({ correlationId }) => {
    if (correlationId === "first" && Date.now() < 1_600_000) throw new OutageError("The database is down.");
    handled.push(correlationId);
  };
  const { forwarded } = queueOf([named("first"), named("second")], handle, { slots });
  queueOf([named("elsewhere")], handle, { slots });
  await pass(602_000);
  expect([handled, forwarded]).toEqual([["elsewhere", "first", "second"], []]);
});

test("an event that breaks its connection each time doesn't hold up its partition for ever", async () => {
  const handle = jest.fn().mockRejectedValue(new InterruptionError("The connection was lost."));
  const { forwarded } = queueOf([text], handle);
  await pass(600_000);
  expect([handle.mock.calls.length, forwarded]).toEqual([3, [`1 to ${retry.topic}`]]);
});

test("stopping waits for the running handler, and leaves the rest", async () => {
  const { opened, open } = gate();
  const { queue } = queueOf([text, text], () => opened);
  const stopped = jest.fn();
  void queue.stop().then(stopped);
  await pass(60_000);
  expect(stopped).not.toHaveBeenCalled();
  open();
  await pass();
  expect([stopped.mock.calls.length, queue.offset]).toEqual([1, "2"]);
});

test("a queue stops also if a failed record can't be stored, and leaves that to the next owner", async () => {
  const { queue } = queueOf(["{"], jest.fn(), { store: () => gate().opened });
  await pass(60_000);
  await Promise.all([queue.stop(), pass(5_000)]);
  expect(queue.offset).toBe("1");
});

test("nothing is handled while the partition may belong to another replica", async () => {
  const { queue } = queueOf([text], jest.fn(), { isMember: () => Date.now() >= 1_005_000 });
  await pass(4_000);
  expect(queue.offset).toBe("1");
  await pass(2_000);
  expect(queue.offset).toBe("2");
});

test("a full queue asks for more once, before it is empty", async () => {
  const { queue, onRoom } = queueOf(Array<string>(500).fill(text), jest.fn());
  const asked: number[] = [];
  onRoom.mockImplementation(() => asked.push(Number(queue.offset)));
  expect(queue.hasRoom).toBe(false);
  await pass();
  expect(asked).toHaveLength(1);
  expect(asked[0]).toBeLessThan(450);
});
