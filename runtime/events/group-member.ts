import type { Consumer, ConsumerConfig, ConsumerRunConfig, Kafka } from "kafkajs";

const restartMilliseconds = 500;

export interface Membership {
  consumer: Omit<ConsumerConfig, "retry" | "allowAutoTopicCreation">;
  /** A new group has no earlier position, so it starts with their oldest records. */
  topics: string[];
  run: ConsumerRunConfig;
  /** @param restarts true after a temporary error */
  onCrash: (error: Error, restarts: boolean) => void;
}

/**
 * kafkajs' own consumer, for reading dead letters. kafkajs ignores a stop while it joins its group, and reads on afterwards. It
 * also doesn't say when it joins again after a crash, so restarts are made here.
 */
export class GroupMember {
  private readonly consumer: Consumer;
  private isJoining = false;
  private isStopped = false;
  private restart: NodeJS.Timeout | undefined;

  constructor(
    kafka: Kafka,
    private readonly membership: Membership,
  ) {
    let temporary: Error | undefined;
    // The client asks only after a temporary error.
    const restartOnFailure = async (error: Error): Promise<boolean> => {
      temporary = error;
      return false;
    };
    this.consumer = kafka.consumer({
      ...membership.consumer,
      allowAutoTopicCreation: false,
      retry: { restartOnFailure },
    });
    this.consumer.on(this.consumer.events.CRASH, ({ payload: { error } }) => this.crashed(error, error === temporary));
  }

  /** @throws if the brokers can't be reached, or refuse access */
  start(): Promise<void> {
    return this.join(async () => {
      await this.consumer.connect();
      await this.consumer.subscribe({ topics: this.membership.topics, fromBeginning: true });
    });
  }

  /** Waits for the current batches. It doesn't wait for a join, which can take minutes: the member leaves when that ends. */
  async stop(): Promise<void> {
    this.isStopped = true;
    clearTimeout(this.restart);
    if (!this.isJoining) await this.consumer.disconnect();
  }

  private async join(prepare?: () => Promise<void>): Promise<void> {
    if (this.isStopped) return;
    this.isJoining = true;
    try {
      await prepare?.();
      if (!this.isStopped) await this.consumer.run(this.membership.run);
    } finally {
      this.isJoining = false;
      if (this.isStopped) await this.consumer.disconnect();
    }
  }

  private crashed(error: Error, restarts: boolean): void {
    if (this.isStopped) return;
    const again = () => void this.join().catch((failure: Error) => this.crashed(failure, false));
    if (restarts) this.restart = setTimeout(again, restartMilliseconds);
    this.membership.onCrash(error, restarts);
  }
}
