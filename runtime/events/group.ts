import { AssignerProtocol } from "kafkajs";
import { assign, protocolsFor, topicsOf } from "./assignor";
import { isRefusal, typeOf } from "./broker-errors";
import { type Brokers, byTopic, closeMilliseconds, startTries } from "./brokers";
import type { Log } from "./kafka";
import { orTimeout, pause } from "./pause";
import type { Address, Broker } from "./protocol";
import type { Wait } from "./stalls";

export interface Position {
  readonly topic: string;
  readonly partition: number;
  /** Of the next record. Undefined if the group has never read the partition. */
  offset: string | undefined;
  /** Leader epoch of the log at that offset, if it is known. */
  epoch?: number | undefined;
}

/** Work on the partitions that a member has until the next rebalance. */
export interface Reading {
  /** What may be committed. */
  readonly positions: readonly Position[];
  readonly waits: Wait[];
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
  log: Log;
}

/** A rebalance stops all members until the last one has heard of it, with a heartbeat. Offsets are committed as often. */
const heartbeatMilliseconds = 1_000;
/** After this time without a heartbeat a member's partitions go to the others. */
const sessionMilliseconds = 30_000;
/** Tries of the last commit and of leaving. */
const leaveTries = 3;

/** kafkajs' version of a commit has no field for the epoch, so it is kept in the commit's metadata. */
const epochPrefix = "leader-epoch=";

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
  /** Undefined unless it is joining. */
  private joiningSince: number | undefined;
  private reading: Reading | undefined;
  private readingEnd: Promise<true> | undefined;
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

  get waits(): Wait[] {
    const since = this.joiningSince;
    return since === undefined ? (this.reading?.waits ?? []) : [{ work: `joining ${this.options.groupId}`, since }];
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
    if (this.joiningSince !== undefined) return;
    await this.endReading();
    if (this.running !== undefined) await orTimeout(closeMilliseconds, this.running);
    this.brokers.close();
  }

  private async run(joined: () => void): Promise<void> {
    const { signal } = this.stopping;
    const fail = (error: unknown): void => {
      if (!signal.aborted) this.failure = error instanceof Error ? error : new Error(String(error));
      this.stopping.abort();
    };
    while (!signal.aborted) {
      this.joiningSince = performance.now();
      const positions = await this.brokers.retry(() => this.join(), Infinity, signal).catch(fail);
      this.joiningSince = undefined;
      if (positions === undefined || signal.aborted) break;
      const reading = this.options.read(positions, fail);
      this.reading = reading;
      this.readingEnd = undefined;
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
    const timeouts = { sessionTimeout: sessionMilliseconds, rebalanceTimeout };
    const groupProtocols = protocolsFor(topics);
    try {
      const { memberId, generationId, members } = await this.ask((broker) =>
        broker.joinGroup({ groupId, memberId: this.memberId, groupProtocols, ...timeouts }),
      );
      Object.assign(this, { memberId, generationId, heardAt: performance.now() });
      await this.refresh();
      // Only the leader gets the members. Another version of the service may have further topics.
      const further = new Set(members.flatMap(topicsOf).filter((topic) => !topics.includes(topic)));
      await Promise.allSettled([...further].map((topic) => this.brokers.refresh(topic)));
      const groupAssignment = assign(members, (topic) => this.brokers.partitionsOf(topic).length);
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
      partitions.map(({ partition, offset, metadata }) => ({
        topic,
        partition,
        offset: Number(offset) < 0 ? undefined : offset,
        epoch: metadata?.startsWith(epochPrefix) === true ? Number(metadata.slice(epochPrefix.length)) : undefined,
      })),
    );
  }

  /** Returns when the group rebalances, the number of partitions has changed, or the member stops. @throws a refusal */
  private async stay(reading: Reading): Promise<void> {
    const { signal } = this.stopping;
    const partitions = (): number => this.options.topics.flatMap((topic) => this.brokers.partitionsOf(topic)).length;
    const before = partitions();
    const beat = async (): Promise<void> => {
      await this.heartbeat();
      await this.commit(reading);
    };
    try {
      while (partitions() === before) {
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
    const stopped = this.endReading();
    while ((await orTimeout(heartbeatMilliseconds, stopped)) !== true) await this.heartbeat().catch(() => undefined);
    await this.brokers.retry(() => this.commit(reading), leaveTries).catch(() => undefined);
  }

  /** Waits for the running handlers, as long as the group waits for a member. */
  private endReading(): Promise<true> {
    const { reading } = this;
    const { groupId: group, rebalanceMilliseconds, log } = this.options;
    const end = async (): Promise<true> => {
      const stopped = Promise.resolve(reading?.stop()).then(() => true);
      if ((await orTimeout(rebalanceMilliseconds, stopped)) !== true) {
        log({ level: "error", message: "a handler has not ended, and its event will be handled again", group });
      }
      return true;
    };
    this.readingEnd ??= end();
    return this.readingEnd;
  }

  private async heartbeat(): Promise<void> {
    const sentAt = performance.now();
    await this.ask((broker) => broker.heartbeat(this.identity));
    this.heardAt = sentAt;
  }

  private async commit({ positions }: Reading): Promise<void> {
    const moved = positions.flatMap((position) => {
      const { topic, partition, offset, epoch } = position;
      const metadata = epoch === undefined ? null : `${epochPrefix}${epoch}`;
      return offset === undefined || offset === this.committed.get(position)
        ? []
        : { position, topic, partition, offset, metadata };
    });
    if (moved.length === 0) return;
    const topics = byTopic(moved, ({ partition, offset, metadata }) => ({ partition, offset, metadata }));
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
