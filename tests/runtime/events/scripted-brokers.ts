import type { PartitionMetadata } from "kafkajs";
import type { FetchedPartition } from "../../../runtime/events/answers";
import { Brokers } from "../../../runtime/events/brokers";
import type { Broker } from "../../../runtime/events/protocol";

const never = new Promise<never>(() => undefined);

/** A broker for each partition, and a group of one member. tests/e2e/kafka has real ones. */
export class ScriptedBrokers extends Brokers {
  joins = 0;
  isSilent = false;
  partitions = 3;

  constructor(private readonly batches: readonly { partition: number; offsets: number[] }[]) {
    super("test", { brokers: [], authentication: { username: "", password: "" } }, () => undefined);
  }

  override partitionsOf(): PartitionMetadata[] {
    return Array.from(
      { length: this.partitions },
      (_, partitionId) => ({ partitionId, leader: partitionId }) as PartitionMetadata,
    );
  }

  override async refresh(): Promise<void> {}

  override askAny<Answer>(request: (broker: Broker) => Promise<Answer>): Promise<Answer> {
    return this.ask(0, request);
  }

  override ask<Answer>(_node: unknown, request: (broker: Broker) => Promise<Answer>): Promise<Answer> {
    return this.isSilent ? never : request(this.broker as Broker);
  }

  private readonly broker: Partial<Broker> = {
    findGroupCoordinator: async () => ({ coordinator: { host: "", port: 0 } }),
    joinGroup: async ({ groupProtocols }) => {
      this.joins += 1;
      const members = groupProtocols.slice(0, 1).map(({ metadata }) => ({ memberId: "one", memberMetadata: metadata }));
      return { generationId: this.joins, leaderId: "one", memberId: "one", members };
    },
    syncGroup: async ({ groupAssignment }) => groupAssignment[0] ?? never,
    offsetFetch: async ({ topics }) => ({
      responses: topics.map(({ topic, partitions }) => ({
        topic,
        partitions: partitions.map(({ partition }) => ({ partition, offset: "-1", metadata: null })),
      })),
    }),
    listOffsets: async () => ({ responses: [{ topic: "", partitions: [{ partition: 0, offset: "0" }] }] }),
    heartbeat: async () => undefined,
    leaveGroup: async () => undefined,
    fetch: async ({ topics }) => {
      const partitions = topics.flatMap((each) =>
        each.partitions.flatMap((asked) => this.next(each.topic, asked.partition, asked.fetchOffset)),
      );
      return partitions.length === 0 ? never : { clientSideThrottleTime: 0, partitions };
    },
  };

  private next(topic: string, partition: number, from: string): FetchedPartition[] {
    const found = this.batches.find((batch) => batch.partition === partition && batch.offsets.includes(Number(from)));
    if (found === undefined) return [];
    const blank = { epoch: 0, timestamp: "0", key: null, value: null, headers: {} };
    const records = found.offsets.map((offset) => ({ ...blank, offset: String(offset) }));
    const batch = {
      epoch: 0,
      lastOffset: Math.max(...found.offsets),
      producerId: undefined,
      isControl: false,
      records,
    };
    return [{ topic, partition, error: undefined, lastStableOffset: 0, aborted: [], batches: [batch] }];
  }
}
