import { Command } from "../../programs/command";
import type { Check } from "../../programs/json";
import type { System } from "../../programs/system";
import { variable } from "../../programs/variables";
import { Obstacle, retry } from "../../programs/wait";

/** Numbers of Vitess' `topodata.TabletType`. */
export const tabletTypes = { primary: 1, replica: 2, rdonly: 3, backup: 6 };

export interface TabletAlias {
  cell: string;
  uid: number;
}

export interface Tablet {
  alias: TabletAlias;
  keyspace: string;
  shard: string;
  type?: number;
  tags?: Record<string, string>;
}

type Row = (string | number | null)[];

export const aliasText = ({ cell, uid }: TabletAlias): string => `${cell}-${String(uid).padStart(10, "0")}`;

export const pollSeconds = 5;
/** For one command. The second is vtctldclient's own default. */
export const timeouts = { read: 120, change: 3600 };

/** A restart of vtctld, or a failover, takes less. */
const defaultRetrySeconds = 60;

/** vtctld at the address in `CONTROL`. Reads are repeated after a failure. Changes aren't, because they may have taken effect. */
export class Control {
  readonly client: Command;
  private readonly noAnswer: Obstacle;

  constructor(
    readonly system: System,
    { retrySeconds = defaultRetrySeconds, fix }: { retrySeconds?: number; fix?: string } = {},
  ) {
    this.client = new Command(system, "vtctldclient", ["--server", variable(system, "CONTROL")]);
    this.noAnswer = new Obstacle("Vitess doesn't answer", retrySeconds, { fix });
  }

  read<Answer>(args: string[], isComplete: Check<Answer>): Promise<Answer> {
    return this.retry(() => this.client.json(args, isComplete, timeouts.read));
  }

  change(args: string[], timeoutSeconds = timeouts.change): Promise<string> {
    return this.client.text(args, timeoutSeconds);
  }

  retry<Value>(call: () => Promise<Value>): Promise<Value> {
    return retry(this.system, this.noAnswer, call, { pollSeconds });
  }

  /** At least one. Without `--strict` Vitess would leave out the cells that it can't read. */
  tablets(...filters: string[]): Promise<[Tablet, ...Tablet[]]> {
    const args = ["GetTablets", "--format=json", "--strict", ...filters];
    return this.read<[Tablet, ...Tablet[]]>(args, (tablets) => tablets[0]?.alias !== undefined);
  }

  /** @returns the tablet's alias */
  async primaryOf(keyspace: string, shard: string): Promise<string> {
    const record = await this.read<{ shard: { primary_alias: TabletAlias } }>(
      ["GetShard", `${keyspace}/${shard}`],
      (answer) => Boolean(answer.shard?.primary_alias),
    );
    return aliasText(record.shard.primary_alias);
  }

  /** @returns the first column */
  async select(tablet: string, query: string): Promise<Row> {
    const args = ["ExecuteFetchAsDBA", "--json", tablet, query];
    const { rows } = await this.read<{ fields: unknown[]; rows: Row[] | null }>(args, ({ fields }) =>
      Array.isArray(fields),
    );
    return (rows ?? []).map(([value = null]) => value);
  }
}
