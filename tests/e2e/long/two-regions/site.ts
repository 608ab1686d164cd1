import { chmodSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { brokerName } from "../../../../cli/rehearsal/operators/kafka/properties";
import { Workplace } from "../../../harness/workplace";
import { type Certificate, CertificateAuthority } from "../../../../cli/rehearsal/shared/certificates";
import { RunningProgram } from "../../../../cli/rehearsal/shared/processes";
import type { Tools } from "../../../../cli/rehearsal/toolchain/provide";

export const toolNames = ["kafka", "java-runtime", "mirror-maker", "postgres", "redis-server"] as const;

/** The one password of all users of Kafka and Redis. */
export const password = "two-regions";

interface Start {
  /** Of its folder and its log. */
  name: string;
  command: string;
  args: string[];
  environment?: Record<string, string>;
  /** For PostgreSQL, which refuses to be root. */
  isUnprivileged?: boolean;
}

/** What both regions share: a folder, the tools, and one certificate for all servers. It knows each process and server, and ends them. */
export class Site {
  readonly place = new Workplace();
  /** Has `ca.crt`, `tls.crt`, `tls.key` and Kafka's `broker.pem`. */
  readonly certificates = this.place.folder("certificates");
  readonly identity: Certificate & { authority: string };
  private readonly programs: RunningProgram[] = [];
  private readonly ends: (() => unknown)[] = [];
  /** After a failure, other parts may still be starting. */
  private isStopped = false;

  /** @param hosts further names in the certificate */
  constructor(
    readonly tools: Tools<(typeof toolNames)[number]>,
    hosts: readonly string[] = [],
  ) {
    const names = ["IP:127.0.0.1", ...hosts.map((host) => `DNS:${host}`)];
    const authority = new CertificateAuthority(this.certificates);
    const { certificate, key } = authority.issue(names.join(), `/${brokerName}`);
    this.identity = { certificate, key, authority: authority.certificate };
    this.place.file("certificates/tls.crt", certificate);
    this.place.file("certificates/broker.pem", key + certificate);
    chmodSync(this.place.file("certificates/tls.key", key), 0o600);
  }

  start({ name, command, args, environment = {}, isUnprivileged = false }: Start): RunningProgram {
    if (this.isStopped) throw new Error(`${name} would outlive the test.`);
    const account = isUnprivileged ? this.place.account : undefined;
    const folder = this.place.folder(name);
    const program = new RunningProgram({ command, args, environment, folder, logFile: this.logOf(name), account });
    this.programs.push(program);
    return program;
  }

  logOf(name: string): string {
    return join(this.place.root, `${name}.log`);
  }

  atEnd(end: () => unknown): void {
    if (this.isStopped) end();
    else this.ends.push(end);
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all(this.programs.map(kill));
    for (const end of this.ends) await end();
    await this.place.remove();
  }
}

/** SIGKILL for a program and its children. Those of PostgreSQL would go on for a moment. */
export async function kill(program: RunningProgram | undefined): Promise<void> {
  if (program?.pid === undefined) return;
  process.kill(program.pid, "SIGSTOP");
  for (const child of childrenOf(program.pid)) process.kill(child, "SIGKILL");
  await program.stop();
}

/** Each thread has its own list. Istio's agent starts Envoy from any of its threads. */
function childrenOf(parent: number): number[] {
  const files = readdirSync(`/proc/${parent}/task`).map((thread) => `/proc/${parent}/task/${thread}/children`);
  const lists = files.filter((file) => existsSync(file)).map((file) => readFileSync(file, "utf8"));
  return lists.flatMap((list) => list.split(" ").filter(Boolean).map(Number));
}
