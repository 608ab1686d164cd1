import { rightsOnBrokers, withAdmin } from "../../../../cli/rehearsal/operators/kafka/operators";
import { operatorsFolder } from "../../../../cli/rehearsal/operators/start";
import { administratorIn } from "../../../../cli/rehearsal/operators/strimzi";

/** Prints the brokers' ACLs as JSON. It runs in the cluster's network and in its folder. */
async function main(): Promise<void> {
  const client = administratorIn(operatorsFolder(process.cwd()));
  console.log(JSON.stringify(await withAdmin(client, rightsOnBrokers)));
}

main().catch((error: unknown) => {
  console.error(error);
  process.exit(1);
});
