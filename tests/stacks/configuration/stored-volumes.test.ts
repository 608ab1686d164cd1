import { StoredState } from "../../../components/shared/stored-state";
import { eventArchiveWarnings } from "../../../stacks/events/archive";
import { storedArchive } from "../../../stacks/events/stored-archive";
import { validate } from "../../../stacks/validation";
import { plannedSections } from "../planned";

const topics = [{ name: "orders", events: ["order.*"], kind: "event-store" }];
const archive = { kafkaImage: "registry.example.com/kafka:1", bucket: { name: "old-events", region: "us-east-1" } };
const before = {
  ...{ scope: "services", environment: "dev", regions: [{ name: "us-east" }] },
  services: [{ name: "web", image: "registry.example.com/web:1.0.0", cache: {} }],
  events: { topics, namespace: "kafka", brokers: { gibibytes: 20, storageClassName: "fast" } },
  eventArchive: archive,
  cache: { namespace: "cache", gibibytes: 2, snapshots: {} },
};

type Stored = Record<string, Record<string, unknown>>;
let inputs: Stored;
const stateWith = (status: object): Stored =>
  Object.fromEntries(
    Object.entries(inputs).map(([urn, props]) => [
      urn,
      { ...props, metadata: { ...(props.metadata as object), generation: 2 }, status },
    ]),
  );
const ready = { observedGeneration: 2, conditions: [{ type: "Ready", status: "True" }] };

beforeAll(async () => {
  const { resources } = await plannedSections("dev", before, false);
  inputs = Object.fromEntries(resources.map(({ urn, props }) => [urn, props]));
});

const errorsOf = (change: object, status: object = ready) =>
  validate({ ...before, ...change }, [], undefined, undefined, StoredState.of(stateWith(status))).errors.map(
    ({ path, reason }) => `${path}: ${reason}`,
  );
const brokers = (given: object) => ({ events: { topics, brokers: given } });

test.each<[string, object, RegExp[]]>([
  ["no change", {}, []],
  ["larger volumes for brokers", brokers({ gibibytes: 200, storageClassName: "fast" }), []],
  [
    "smaller ones, of the default class",
    brokers({ gibibytes: 10 }),
    [
      /^events.brokers.gibibytes: is 10, .*: set it to at least 20$/,
      /^events.brokers.storageClassName: .*: set it to fast$/,
    ],
  ],
  ["a new bus in another namespace", { events: { topics, namespace: "events", brokers: { gibibytes: 10 } } }, []],
  ["a smaller cache", { cache: { gibibytes: 1, snapshots: {} } }, []],
  [
    "a larger cache",
    { cache: { gibibytes: 4, snapshots: {} } },
    [/^cache.gibibytes: is 4, which needs 8 GiB .* at 4: enlarge/],
  ],
  ["a larger cache with enlarged volumes", { cache: { gibibytes: 4, snapshots: { gibibytes: 8 } } }, []],
  ["a larger cache without snapshots", { cache: { gibibytes: 4 } }, []],
  [
    "a class for the snapshots",
    { cache: { snapshots: { storageClassName: "fast" } } },
    [/^cache.snapshots.storageClassName: .*: leave it out$/],
  ],
])("after an update, %s", (_, change, errors) => {
  expect(errorsOf(change)).toEqual(errors.map((error) => expect.stringMatching(error)));
});

test.each([
  ["hasn't seen the last change", { ...ready, observedGeneration: 1 }],
  ["has failed", { ...ready, conditions: [{ type: "NotReady", status: "True" }] }],
])("the brokers' volumes may change back if Strimzi %s", (_, status) => {
  expect(errorsOf(brokers({ gibibytes: 10 }), status)).toEqual([]);
});

test("another bucket for the archive, or none, gets a warning", () => {
  const warningsOf = (eventArchive: object | undefined) => {
    const { sections } = validate({ ...before, eventArchive }, []);
    return sections && eventArchiveWarnings(sections, storedArchive(StoredState.of(inputs)));
  };
  expect(warningsOf(archive)).toEqual([]);
  expect(warningsOf({ ...archive, bucket: { ...archive.bucket, name: "new-events" } })).toEqual([
    expect.stringMatching(/^eventArchive.bucket: has changed, but only the bucket old-events/),
  ]);
  expect(warningsOf(undefined)).toEqual([expect.stringMatching(/^eventArchive: is missing/)]);
});

test("the scope services has no PriorityClasses, so no store names one", () => {
  const stores = Object.values(inputs).filter(({ kind }) => /^(Kafka|Dragonfly)/.test(String(kind)));
  expect(stores).not.toEqual([]);
  expect(JSON.stringify(stores)).not.toContain("priorityClassName");
});
