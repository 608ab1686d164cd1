import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { messageOf } from "../../../../cli/shared/errors";
import type { Gateway } from "../../../../examples/shop/run/gateway";
import { host } from "./stack-file";

/** What service.ts answers. */
export interface Answer {
  service: string;
  release: string;
  handled: Record<string, number>;
}

/** It is a POST, because the gateway would hide a failed GET by trying again. @throws unless the status is 200 */
export async function ask(gateway: Gateway, path: string): Promise<Answer> {
  const response = await gateway.send({ host, path, method: "POST", headers: {}, body: undefined });
  const body = await text(response);
  if (response.statusCode === 200) return JSON.parse(body) as Answer;
  // Without its id, failures with the same reason are counted together.
  const reason = body.replace(/,"correlationId":"[^"]*"/, "");
  throw new Error(`${response.statusCode} ${reason.slice(0, 60)}`);
}

const pauseMilliseconds = 250;

/** Four requests a second on each path. They don't wait for each other, so a request that hangs hides no others. */
export class Traffic {
  /** How many requests have failed, by path and reason. */
  readonly failures: Record<string, number> = {};
  private readonly requests: Promise<unknown>[] = [];
  private readonly sending: Promise<void>;
  private isStopping = false;

  constructor(
    private readonly gateway: Gateway,
    private readonly paths: readonly string[],
  ) {
    this.sending = this.keepSending();
  }

  get sent(): number {
    return this.requests.length;
  }

  /** Waits for the last answers. */
  async stop(): Promise<void> {
    this.isStopping = true;
    await this.sending;
    await Promise.all(this.requests);
  }

  private async keepSending(): Promise<void> {
    while (!this.isStopping) {
      for (const path of this.paths) this.requests.push(this.send(path));
      await sleep(pauseMilliseconds);
    }
  }

  private async send(path: string): Promise<void> {
    try {
      await ask(this.gateway, path);
    } catch (error) {
      const failure = `${path}: ${messageOf(error)}`;
      this.failures[failure] = (this.failures[failure] ?? 0) + 1;
    }
  }
}
