import { setTimeout as sleep } from "node:timers/promises";
import { operatorsFolder } from "../../../cli/rehearsal/operators/start";
import { administratorIn } from "../../../cli/rehearsal/operators/strimzi";
import { recordsOf } from "../kafka/services";

/**
 * Calls the shop's brokers, from the cluster's network and in its folder:
 *
 * - `records TOPIC…` prints all records, as JSON
 * - `join GROUP=TOPIC…` lets another member join each group of consumers, and leave again
 */
async function main([command, ...argv]: string[]): Promise<void> {
  const client = () => administratorIn(operatorsFolder(process.cwd()));
  if (command === "records") return console.log(JSON.stringify(await recordsOf({ client }, argv)));
  await Promise.all(
    argv.map(async (pair) => {
      const [groupId = "", topic = ""] = pair.split("=");
      const member = client().consumer({ groupId });
      await member.connect();
      await member.subscribe({ topics: [topic] });
      const joined = new Promise((resolve) => member.on(member.events.GROUP_JOIN, resolve));
      // What it reads stays unread for the group.
      await member.run({ autoCommit: false, eachMessage: async () => undefined });
      await Promise.race([joined, sleep(30_000)]);
      await member.disconnect();
    }),
  );
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(error);
  process.exit(1);
});
