import { Refusal } from "../../../programs/errors";
import type { System } from "../../../programs/system";
import { listVariable, numberVariable, variable } from "../../../programs/variables";
import { Control } from "../control";

/** The resharding of one keyspace. */
export class Workflow {
  readonly control: Control;
  readonly name: string;
  readonly shards: { old: string[]; new: string[] };
  /** The number of pairs of an old and a new shard that overlap. */
  readonly streams: number;

  constructor(
    readonly system: System,
    readonly keyspace: string,
  ) {
    this.control = new Control(system, { fix: "If the database doesn't exist yet, remove reshardTo and reshardStep" });
    this.name = variable(system, "WORKFLOW");
    this.shards = { old: listVariable(system, "OLD_SHARDS"), new: listVariable(system, "NEW_SHARDS") };
    this.streams = numberVariable(system, "STREAMS");
  }

  /** Arguments of vtctldclient for this workflow. */
  args(command: "Reshard" | "VDiff" | "MoveTables", ...rest: string[]): string[] {
    return [command, "--target-keyspace", this.keyspace, "--workflow", this.name, "--format=json", ...rest];
  }

  async exists(): Promise<boolean> {
    const names = await this.control.read<string[]>(["Workflow", "--keyspace", this.keyspace, "list"], Array.isArray);
    return names.includes(this.name);
  }

  /** Runs a query whose result is one number, on a shard's primary. */
  async numberFrom(shard: string, query: string): Promise<number> {
    const primary = await this.control.primaryOf(this.keyspace, shard);
    const [value] = await this.control.select(primary, query);
    if (typeof value !== "number") throw this.failure(`shard ${shard} has no result for ${query}`);
    return value;
  }

  log(line: string): void {
    this.system.log(`${this.keyspace}: ${line}`);
  }

  failure(reason: string): Error {
    return new Error(`${this.keyspace}: ${reason}`);
  }

  refusal(reason: string): Refusal {
    return new Refusal(`${this.keyspace}: ${reason}`);
  }
}
