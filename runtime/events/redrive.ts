import type { Admin, Kafka } from "kafkajs";
import { Brokers } from "./brokers";
import { type DeadLetter, type Ends, readDeadLetters } from "./dead-letter-reader";
import { type DeadLetterFilter, DeadLetterTask, isChosen, isFiltering, NewestLetters, summaryOf } from "./dead-letters";
import { deleteGroup, refuseUnread } from "./groups";
import { kafkaClient, type Log } from "./kafka";
import { purgeEnds } from "./purge";
import { RecordStore } from "./record-store";
import { afterDeath } from "./retry";
import type { KafkaConnection, Subscription } from "./settings";

export interface DeadLetterOptions {
  /** Name of the operator. Its groups are `<operator>.<group>`. */
  operator: string;
  connection: KafkaConnection;
  subscription: Subscription;
  task: DeadLetterTask;
  /** Default: all letters. */
  filter?: DeadLetterFilter;
  /** Needed to purge: by partition the offset before which it deletes, as `list` printed it. */
  before?: Ends;
  log: Log;
  /** Milliseconds without a record after which it gives up. Default 60,000. */
  idleMilliseconds?: number;
  /** Stops after the current dead letter. */
  signal?: AbortSignal;
}

/** Numbers of dead letters, and the end of the list. */
export interface DeadLetterCounts {
  /** Dead letters at the start. */
  there: number;
  /** Those that the filter selects. */
  chosen: number;
  /** Selected letters that aren't sent, because a newer one has the same event. */
  superseded: number;
  sent: number;
  deleted: number;
  /** `<partition>:<offset>,…`: all letters before these were listed. Only without a filter, and if there are any. */
  before?: string;
}

/** Tries to send a letter, for some twenty seconds. Without a limit a job would wait for its deadline. */
const sendTries = 24;

/**
 * Does one task with the dead letters that are there at the start. Of several letters of one event it sends only the newest. It
 * deletes handled letters, so another run continues where it stopped. If it is killed, some sent letters may not be deleted yet.
 * With a filter it deletes none, because Kafka deletes only from the beginning of a topic.
 */
export async function handleDeadLetters(options: DeadLetterOptions): Promise<DeadLetterCounts> {
  const { operator, connection, subscription, task, log } = options;
  const kafka = kafkaClient(operator, connection, log);
  const offsets = await administer(kafka, async (admin) => {
    if (task === DeadLetterTask.DeleteGroup) await deleteGroup(admin, subscription.group);
    return admin.fetchTopicOffsets(subscription.deadLetterTopic);
  });
  const filled = offsets.filter(({ low, high }) => Number(low) < Number(high));
  const there = filled.reduce((sum, { low, high }) => sum + Number(high) - Number(low), 0);
  const ends = new Map(filled.map(({ partition, high }) => [partition, Number(high)]));
  const counts = { there, chosen: 0, superseded: 0, sent: 0, deleted: 0 };
  const job = new DeadLetterJob(kafka, options, counts);
  switch (task) {
    case DeadLetterTask.DeleteGroup:
      return counts;
    case DeadLetterTask.Purge: {
      const { until, deleted } = purgeEnds(options.before ?? new Map(), offsets);
      for (const [partition, before] of until) await job.delete(partition, before);
      return { ...counts, chosen: deleted, deleted };
    }
    case DeadLetterTask.List:
      if (there > 0) await job.list(ends);
      return isFiltering(options.filter ?? {}) || there === 0 ? counts : { ...counts, before: printed(ends) };
    case DeadLetterTask.Redrive:
      if (there > 0) await job.redrive(ends);
      return counts;
  }
}

/** On a connection of its own: the client doesn't repeat these requests when a broker has closed an older one. */
async function administer<Result>(kafka: Kafka, work: (admin: Admin) => Promise<Result>): Promise<Result> {
  const admin = kafka.admin();
  await admin.connect();
  try {
    return await work(admin);
  } finally {
    await admin.disconnect();
  }
}

const printed = (ends: Ends): string => [...ends].map(([partition, end]) => `${partition}:${end}`).join(",");

class DeadLetterJob {
  private readonly filter: DeadLetterFilter;

  constructor(
    private readonly kafka: Kafka,
    private readonly options: DeadLetterOptions,
    private readonly counts: DeadLetterCounts,
  ) {
    this.filter = options.filter ?? {};
  }

  async list(ends: Ends): Promise<void> {
    await this.read(ends, async (letter) => {
      if (!isChosen(this.filter, letter.value)) return;
      this.counts.chosen += 1;
      this.report("dead letter", letter);
    });
  }

  async redrive(ends: Ends): Promise<void> {
    await administer(this.kafka, (admin) => refuseUnread(admin, this.options.subscription));
    const newest = new NewestLetters();
    await this.read(ends, async (letter) => {
      if (isChosen(this.filter, letter.value)) newest.add(letter);
    });
    const { operator, connection, log } = this.options;
    const records = new RecordStore(new Brokers(operator, connection, log), { tries: sendTries });
    await records.connect();
    let done = 0;
    const handle = async (letter: DeadLetter) => {
      done += 1;
      if (!isChosen(this.filter, letter.value)) return;
      this.counts.chosen += 1;
      if (!newest.has(letter)) {
        this.counts.superseded += 1;
        return;
      }
      this.report("dead letter is sent again", letter);
      const { topic, ...forward } = afterDeath(this.options.subscription, letter, Date.now());
      const { key, value } = letter;
      // One by one, because all together could exceed the topic's quota. Stops at the first failure.
      await records.store(topic, { key, value, ...forward });
      this.counts.sent += 1;
    };
    const deleteHandled = async (partition: number, before: number) => {
      await this.delete(partition, before);
      this.counts.deleted += done;
      done = 0;
    };
    try {
      await this.read(ends, handle, isFiltering(this.filter) ? undefined : deleteHandled);
    } finally {
      await records.disconnect();
    }
  }

  async delete(partition: number, before: number): Promise<void> {
    const { deadLetterTopic: topic } = this.options.subscription;
    const partitions = [{ partition, offset: String(before) }];
    await administer(this.kafka, async (admin) => {
      // The client finds a partition's broker only after another request for its topic.
      await admin.fetchTopicOffsets(topic);
      await admin.deleteTopicRecords({ topic, partitions });
    });
  }

  private async read(
    ends: Ends,
    handle: (letter: DeadLetter) => Promise<void>,
    handled?: (partition: number, before: number) => Promise<void>,
  ): Promise<void> {
    const { operator, connection, log, subscription, idleMilliseconds = 60_000, signal } = this.options;
    const { group, deadLetterTopic: topic } = subscription;
    await readDeadLetters({
      brokers: new Brokers(operator, connection, log),
      log,
      groupId: `${operator}.${group}`,
      topic,
      ends,
      idleMilliseconds,
      signal,
      handle,
      handled,
    });
  }

  private report(message: string, letter: DeadLetter): void {
    const { topic, partition, offset } = letter;
    this.options.log({ level: "info", message, topic, partition, offset, ...summaryOf(letter) });
  }
}
