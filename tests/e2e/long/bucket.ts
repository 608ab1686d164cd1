import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { startInside } from "../../../cli/rehearsal/cluster/nodes/inside";
import { Network, nodeAddress } from "../../../cli/rehearsal/cluster/nodes/network";
import { isReachable } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { provideNodeTools } from "../../../cli/rehearsal/cluster/nodes/tools";
import { provideTools } from "../../harness/tools";

const server = { address: nodeAddress(0), port: 8333 };

/** `database.postgres.backups` for this bucket. */
export const backups = {
  bucket: "backups",
  endpoint: `http://${server.address}:${server.port}`,
  accessKeyId: "backups",
};

/** `omega:databaseBackupKey`. */
export const backupKey = "only-for-this-test";

/**
 * SeaweedFS with one bucket, where the pods of a cluster with real nodes reach it. It ends with the cluster. Only one can run on a
 * machine, because its sockets in /tmp are named after its ports.
 *
 * @param folder for its files, which outlast the cluster
 */
export async function startBucket(cluster: string, folder: string): Promise<void> {
  const tools = await provideNodeTools();
  const { weed } = await provideTools(["weed"]);
  mkdirSync(folder, { recursive: true });
  await startInside(cluster, {
    name: "bucket",
    program: [weed, "mini", `-dir=${folder}`, `-ip=${server.address}`, "-admin.ui=false", "-webdav=false"],
    variables: { AWS_ACCESS_KEY_ID: backups.accessKeyId, AWS_SECRET_ACCESS_KEY: backupKey },
  });
  await waitFor("the bucket", () => isReachable(cluster, server, tools), 300);
  const [command = "", ...within] = Network.within(new Network(cluster).node(0));
  const input = `s3.bucket.create -name ${backups.bucket}\n`;
  execFileSync(command, [...within, weed, "shell", `-master=${server.address}:9333`], { input, stdio: "pipe" });
}
