import { chmodSync } from "node:fs";
import type { BackupArgs } from "../../../../components";
import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";
import { Workplace } from "../../../harness/workplace";
import { run } from "../../../../cli/rehearsal/shared/outcome";
import { freePort, isListening } from "../../../../cli/rehearsal/shared/ports";
import { provideTools } from "../../../harness/tools";

const [name, folder] = ["backups", "staging"];
const key = { AWS_ACCESS_KEY_ID: "backups", AWS_SECRET_ACCESS_KEY: "only-for-this-test" };

/** SeaweedFS as the bucket, and the AWS CLI in version 1, which has the same commands as the image's version 2. */
export class Bucket {
  /** Path of the AWS CLI. */
  client = "";
  /** In the place of the mounted Secret. */
  environment: Record<string, string> = {};
  private readonly place = new Workplace();
  private endpoint = "";

  async start(): Promise<void> {
    const { weed, awscli, python } = await provideTools(["weed", "awscli", "python"]);
    const port = await freePort();
    const args = ["mini", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", `-s3.port=${port}`, "-s3.port.iceberg=0"];
    args.push("-admin.ui=false", "-webdav=false", "-master.telemetry=false", `-s3.port.grpc=${await freePort()}`);
    for (const part of ["master", "volume", "filer", "admin"]) {
      args.push(`-${part}.port=${await freePort()}`, `-${part}.port.grpc=${await freePort()}`);
    }
    await this.place.start("weed", this.place.program(weed), args, () => isListening(port), key);
    this.endpoint = `http://127.0.0.1:${port}`;
    const credentials = [
      "[default]",
      ...Object.entries(key).map(([part, value]) => `${part.toLowerCase()} = ${value}`),
    ];
    this.environment = {
      AWS_SHARED_CREDENTIALS_FILE: this.place.file("credentials", `${credentials.join("\n")}\n`),
      AWS_EC2_METADATA_DISABLED: "true",
    };
    this.client = this.place.file("aws", `#!/bin/sh\nPYTHONPATH=${awscli} exec ${python} -m awscli "$@"\n`);
    chmodSync(this.client, 0o755);
    const isMade = () => this.s3("mb", `s3://${name}`).then(Boolean, () => false);
    await waitFor("the bucket", isMade, 300);
  }

  get settings(): BackupArgs {
    return {
      ...{ bucket: name, folder, region: "us-east-1", endpoint: this.endpoint },
      ...{
        credentials: { name: "backups", key: "credentials" },
        intervalHours: 6,
        retentionDays: 30,
        deleteExpired: true,
      },
    };
  }

  /** What the operator 2.17 makes of these settings, for vtctld and the tablets. */
  get flags(): string[] {
    return [
      ...[
        "--backup-storage-implementation=s3",
        "--s3-backup-aws-region=us-east-1",
        `--s3-backup-aws-endpoint=${this.endpoint}`,
      ],
      ...[`--s3-backup-storage-bucket=${name}`, `--s3-backup-storage-root=${folder}/database`],
    ];
  }

  /** @param path `<keyspace>/<shard>/<backup>` or a part of it */
  url(path: string): string {
    return `s3://${name}/${folder}/database/${path}`;
  }

  /**
   * The names of a shard's backups, by their files. SeaweedFS goes on listing an emptied folder for a while, which S3 doesn't. So
   * `GetBackups` may still name a removed backup.
   *
   * @param shard `<keyspace>/<shard>`
   */
  async backupsOf(shard: string): Promise<string[]> {
    const files = await this.s3("ls", "--recursive", this.url(`${shard}/`));
    return [...new Set(files.match(new RegExp(`(?<=/${shard}/)[^/\\n]+(?=/.)`, "g")))];
  }

  async s3(...argv: string[]): Promise<string> {
    const env = { ...this.environment, AWS_ENDPOINT_URL: this.endpoint, AWS_DEFAULT_REGION: "us-east-1" };
    const { code, output } = await run(this.client, ["s3", ...argv], { env });
    if (code !== 0) throw new Error(`aws s3 ${argv.join(" ")} ended with ${code}: ${output}`);
    return output;
  }

  remove(): Promise<void> {
    return this.place.remove();
  }
}
