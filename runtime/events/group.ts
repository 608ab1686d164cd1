import { AssignerProtocol, type Cluster, PartitionAssigners } from "kafkajs";
import { type Brokers, byTopic, isRefusal, startTries, typeOf } from "./brokers";
import { orTimeout, pause } from "./pause";
import type { Address, Broker } from "./protocol";

export interface Position {
  topic: string;
  partition: number;
  /** Of the next record. Undefined if the group has never read the partition. */
  offset: string | undefined;
}

/** Work on the partitions that a member has until the next rebalance. */
export interface Reading {
  /** What may be committed. */
  readonly positions: readonly Position[];
  /** Returns when the running handlers have ended. */
  stop(): Promise<void>;
}

export interface GroupOptions {
  groupId: string;
  topics: string[];
  /** How long the group waits for a member to join again. */
  rebalanceMilliseconds: number;
  /** @param fail ends the membership for good */
  read: (positions: Position[], fail: (error: unknown) => void) => Reading;
  /** Called once, when the membership has ended for good. */
  onFailure: (error: Error) => void;
}

/** A rebalance stops all members until the last one has heard of it, with a heartbeat. Offsets are committed as often. */
const heartbeatMilliseconds = 1_000;
/** After this time without a heartbeat a member's partitions go to the others. */
const sessionMilliseconds = 30_000;
/** Tries of the last commit and of leaving. */
const leaveTries = 3;

const rebalanceErrors = ["REBALANCE_IN_PROGRESS", "ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID"];

/**
 * Membership in a consumer group. It outlasts a lost coordinator: the member keeps its id and its partitions, and goes on with
 * the next one. kafkajs' own consumer joins anew, and the group then waits until the old member's session has expired.
 */
export class Group {
  private coordinator: Address | undefined;
  private memberId = "";
  private generationId = -1;
  private heardAt = -Infinity;
  private isJoining = false;
  private readonly committed = new Map<Position, string | undefined>();
  private readonly stopping = new AbortController();
  private running: Promise<void> | undefined;
  private failure: Error | undefined;

  constructor(
    private readonly brokers: Brokers,
    private readonly options: GroupOptions,
  ) {}

  /** False if the session may have expired, e.g. because the process was frozen. */
  get isMember(): boolean {
    return performance.now() - this.heardAt < sessionMilliseconds;
  }

  /**
   * Returns when it has joined, or has ended.
   *
   * @throws if the brokers can't be reached, or refuse access to a topic
   */
  async start(): Promise<void> {
    if (this.running !== undefined || this.stopping.signal.aborted) return;
    await this.brokers.retry(() => this.refresh(), startTries, this.stopping.signal);
    await new Promise<void>((joined) => {
      if (this.running !== undefined) return joined();
      this.running = this.run(joined).finally(joined);
    });
  }

  /** Waits for the running handlers. It doesn't wait for a join, which can take minutes: the member leaves when that ends. */
  async stop(): Promise<void> {
    this.stopping.abort();
    if (this.running === undefined) this.brokers.close();
    else if (!this.isJoining) await this.running;
  }

  private async run(joined: () => void): Promise<void> {
    const { signal } = this.stopping;
    const fail = (error: unknown): void => {
      if (!signal.aborted) this.failure = error instanceof Error ? error : new Error(String(error));
      this.stopping.abort();
    };
    while (!signal.aborted) {
      this.isJoining = true;
      const positions = await this.brokers.retry(() => this.join(), Infinity, signal).catch(fail);
      this.isJoining = false;
      if (positions === undefined || signal.aborted) break;
      const reading = this.options.read(positions, fail);
      this.committed.clear();
      for (const position of reading.positions) this.committed.set(position, position.offset);
      joined();
      await this.stay(reading).catch(fail);
      await this.handOver(reading);
    }
    const { groupId } = this.options;
    const leave = () => this.ask((broker) => broker.leaveGroup({ groupId, memberId: this.memberId }));
    if (this.memberId !== "") await this.brokers.retry(leave, leaveTries).catch(() => undefined);
    this.brokers.close();
    if (this.failure !== undefined) this.options.onFailure(this.failure);
  }

  private async join(): Promise<Position[]> {
    const { groupId, topics, rebalanceMilliseconds: rebalanceTimeout } = this.options;
    const cluster = { findTopicPartitionMetadata: (topic: string) => this.brokers.partitionsOf(topic) } as Cluster;
    const assigner = PartitionAssigners.roundRobin({ cluster, groupId, logger: this.brokers.logger });
    const timeouts = { sessionTimeout: sessionMilliseconds, rebalanceTimeout };
    const groupProtocols = [assigner.protocol({ topics })];
    try {
      const { memberId, generationId, leaderId, members } = await this.ask((broker) =>
        broker.joinGroup({ groupId, memberId: this.memberId, groupProtocols, ...timeouts }),
      );
      Object.assign(this, { memberId, generationId, heardAt: performance.now() });
      await this.refresh();
      const groupAssignment = memberId === leaderId ? await assigner.assign({ members, topics }) : [];
      const { memberAssignment } = await this.ask((broker) =>
        broker.syncGroup({ groupId, memberId, generationId, groupAssignment }),
      );
      return await this.positionsOf(AssignerProtocol.MemberAssignment.decode(memberAssignment)?.assignment ?? {});
    } catch (error) {
      // As an outage, so that it is tried again.
      throw rebalanceErrors.includes(typeOf(error))
        ? new Error("The group has changed again.", { cause: error })
        : error;
    }
  }

  private async positionsOf(assignment: Record<string, number[]>): Promise<Position[]> {
    const { groupId } = this.options;
    // The leader may be another version of the service, with other topics.
    const topics = Object.entries(assignment)
      .filter(([topic]) => this.options.topics.includes(topic))
      .map(([topic, numbers]) => ({ topic, partitions: numbers.map((partition) => ({ partition, offset: "" })) }));
    if (topics.length === 0) return [];
    const { responses } = await this.ask((broker) => broker.offsetFetch({ groupId, topics }));
    return responses.flatMap(({ topic, partitions }) =>
      partitions.map(({ partition, offset }) => ({
        topic,
        partition,
        offset: Number(offset) < 0 ? undefined : offset,
      })),
    );
  }

  /** Returns when the group rebalances, partitions were added, or the member stops. @throws a refusal */
  private async stay(reading: Reading): Promise<void> {
    const { signal } = this.stopping;
    const partitions = (): number => this.options.topics.flatMap((topic) => this.brokers.partitionsOf(topic)).length;
    const before = partitions();
    const beat = async (): Promise<void> => {
      await this.heartbeat();
      await this.commit(reading);
    };
    try {
      while (partitions() <= before) {
        await pause(heartbeatMilliseconds, signal);
        if (signal.aborted) return;
        await this.brokers.retry(beat, Infinity, signal);
      }
    } catch (error) {
      if (isRefusal(error) && !rebalanceErrors.includes(typeOf(error))) throw error;
    }
  }

  /** The next owner begins only when the handlers here have ended. Without the commit it would repeat the last second's events. */
  private async handOver(reading: Reading): Promise<void> {
    const stopped = reading.stop().then(() => true);
    while ((await orTimeout(heartbeatMilliseconds, stopped)) !== true) await this.heartbeat().catch(() => undefined);
    await this.brokers.retry(() => this.commit(reading), leaveTries).catch(() => undefined);
  }

  private async heartbeat(): Promise<void> {
    const sentAt = performance.now();
    await this.ask((broker) => broker.heartbeat(this.identity));
    this.heardAt = sentAt;
  }

  private async commit({ positions }: Reading): Promise<void> {
    const moved = positions.flatMap((position) => {
      const { topic, partition, offset } = position;
      return offset === undefined || offset === this.committed.get(position)
        ? []
        : { position, topic, partition, offset };
    });
    if (moved.length === 0) return;
    const topics = byTopic(moved, ({ partition, offset }) => ({ partition, offset }));
    await this.ask((broker) => broker.offsetCommit({ ...this.identity, topics }));
    for (const { position, offset } of moved) this.committed.set(position, offset);
  }

  private get identity(): { groupId: string; memberId: string; groupGenerationId: number } {
    return { groupId: this.options.groupId, memberId: this.memberId, groupGenerationId: this.generationId };
  }

  private async refresh(): Promise<void> {
    await Promise.all(this.options.topics.map((topic) => this.brokers.refresh(topic)));
  }

  /** Asks the coordinator, which is looked up again after an outage. */
  private async ask<Answer>(request: (broker: Broker) => Promise<Answer>): Promise<Answer> {
    const lookup = { groupId: this.options.groupId, coordinatorType: 0 } as const;
    try {
      this.coordinator ??= (await this.brokers.askAny((broker) => broker.findGroupCoordinator(lookup))).coordinator;
      const { host, port } = this.coordinator;
      return await this.brokers.ask({ host, port }, request);
    } catch (error) {
      if (typeOf(error) === "UNKNOWN_MEMBER_ID") this.memberId = "";
      if (!isRefusal(error)) this.coordinator = undefined;
      throw error;
    }
  }
}
