import { readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { run } from "../../../../cli/rehearsal/shared/outcome";
import { provideTools } from "../../../harness/tools";
import type { Workplace } from "../../../harness/workplace";
import { succeeded } from "../../support";
import type { Updates } from "../resharding/updates";

/** Runs the commands of a section. @param own values in place of those in its first block */
export type Follow = (title: string, own?: Record<string, string>) => Promise<void>;

function blocksOf(title: string): string[] {
  const page = readFileSync(join(__dirname, "../../../../docs/operations/vitess-restore.md"), "utf8");
  const section = page.split("\n## ").find((text) => text.startsWith(title))!;
  return [...section.matchAll(/```sh\n([^]*?)```/g)].map(([, commands = ""]) => commands);
}

/**
 * Gives each shard the batch replica that the page needs.
 *
 * @param user the login that inserts the rows
 * @param shards each as `<keyspace>/<shard>`
 */
export async function prepareRestores(
  { vitess, control }: Updates,
  place: Workplace,
  user: string,
  shards: string[],
): Promise<Follow> {
  const tools = await provideTools(["mysql-client", "vtctldclient"]);
  const clients = dirname(place.installed(tools["mysql-client"]));
  // Tablets look for them beside mysqld.
  for (const name of ["mysql", "mysqlbinlog"])
    symlinkSync(join(clients, name), join(dirname(vitess.stores.program), name));
  const sockets = place.folder("sockets");
  for (const shard of shards) {
    const { alias, server } = await vitess.addReplica(shard, ["--init-tablet-type=rdonly"]);
    symlinkSync(server.socket, join(sockets, `database-vttablet-${alias}-f2d9f9ce`));
  }
  const env = {
    PATH: `${clients}:/usr/bin:/bin`,
    VTCTLDCLIENT: tools.vtctldclient,
    CONTROL: control.CONTROL,
    SOCKETS: sockets,
    PASSWORD: vitess.login(user, user).password,
  };
  return async (title, own = {}) => {
    const [examples, ...steps] = blocksOf(title);
    const standIn = readFileSync(join(__dirname, "kubectl.sh"), "utf8");
    const assignments = Object.entries(own).map(([name, value]) => `${name}=${value}`);
    const script = [standIn, ...blocksOf("Connect vtctldclient"), examples, ...assignments, ...steps]
      .join("\n")
      .replace("--port 13306", `--port ${vitess.address.port}`)
      .replace("--user order", `--user ${user}`);
    await succeeded(run("/bin/bash", ["-euc", script], { env, cwd: place.root }));
  };
}

/** A whole second, after all earlier writes and before all later ones. */
export async function nextSecond(): Promise<string> {
  await sleep(1000);
  const second = `${new Date().toISOString().slice(0, 19)}Z`;
  await sleep(1000);
  return second;
}
