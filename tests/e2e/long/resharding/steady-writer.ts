import { setTimeout as sleep } from "node:timers/promises";
import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";

/** Writes one row after another until it is stopped. A write that fails isn't repeated. */
export class SteadyWriter<Row> {
  readonly acknowledged: Row[] = [];
  readonly errors: string[] = [];
  private isStopped = false;
  private readonly ended: Promise<void>;

  /** @param write gets a text that no other write has */
  constructor(write: (unique: string) => Promise<Row>) {
    this.ended = this.keepWriting(write);
  }

  /** Waits for enough writes in a row to have reached each shard. */
  async recovered(): Promise<void> {
    let errors = -1;
    let before = 0;
    const isSteady = async (): Promise<boolean> => {
      if (errors !== this.errors.length) before = this.acknowledged.length;
      errors = this.errors.length;
      return this.acknowledged.length >= before + 30;
    };
    await waitFor("steady writes", isSteady, 300).catch((cause: unknown) => {
      throw new Error(`The last write that failed: ${this.errors.at(-1)}`, { cause });
    });
  }

  stop(): Promise<void> {
    this.isStopped = true;
    return this.ended;
  }

  private async keepWriting(write: (unique: string) => Promise<Row>): Promise<void> {
    for (let count = 0; !this.isStopped; count += 1) {
      try {
        this.acknowledged.push(await write(`written-${count}`));
      } catch (error) {
        this.errors.push(String(error));
      }
      await sleep(100);
    }
  }
}
