import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Kafka, logLevel } from "kafkajs";
import { provideTools } from "../../toolchain";
import { run } from "../../toolchain/command";
import { type Certificate, CertificateAuthority } from "../../shared/certificates";
import { freePort, isListening } from "../../shared/ports";
import { RunningProgram } from "../../shared/processes";
import { type Broker, brokerName, brokerProperties, certificatesIn, javaOptions, propertiesOf } from "./properties";

interface Node extends Broker {
  folder: string;
}

interface Tools {
  java: string;
  jars: string;
  /** Of the nodes' JVMs. */
  options: string[];
}

interface Credentials {
  username: string;
  password: string;
}

/** As the services' library takes it. */
interface Connection {
  brokers: string[];
  certificateAuthority: string;
  authentication: Credentials;
}

/**
 * Real Kafka: KRaft nodes, each in a rack of its own, on loopback. As Strimzi makes them,
 * clients come by TLS and SCRAM-SHA-512, brokers and the administrator by certificates, and nobody may do what no ACL allows.
 */
export class KafkaCluster {
  private readonly running = new Map<number, RunningProgram>();

  private constructor(
    private readonly folder: string,
    private readonly tools: Tools,
    private readonly authority: CertificateAuthority,
    private readonly identity: Certificate,
    private readonly nodes: Node[],
  ) {}

  /**
   * @param configuration of all brokers, beside what this test bed needs.
   * @param passwords by user: known from the start, for Kafka's own tool would take a process of Java for each.
   * @param size number of brokers
   * @param hasOwnController whether a further node is the controller, so that a killed broker causes no election, as in a stack.
   * Otherwise each broker is a controller too
   * @param furtherJavaOptions of the nodes. They override the usual ones
   */
  static async start(
    configuration: Record<string, unknown>,
    passwords: ReadonlyMap<string, string>,
    size = 3,
    hasOwnController = false,
    furtherJavaOptions: readonly string[] = [],
  ): Promise<KafkaCluster> {
    const { kafka, "java-runtime": runtime } = await provideTools(["kafka", "java-runtime"]);
    const folder = mkdtempSync(join(tmpdir(), "omega-kafka-"));
    const authority = new CertificateAuthority(folder);
    const certificate = authority.issue("IP:127.0.0.1", `/${brokerName}`);
    writeFileSync(join(folder, "broker.pem"), certificate.key + certificate.certificate, { mode: 0o600 });
    const connection = { "security.protocol": "SSL", ...certificatesIn(folder) };
    writeFileSync(join(folder, "administrator.properties"), propertiesOf(connection));
    const nodes: Node[] = [];
    for (let id = 1; id <= size + Number(hasOwnController); id += 1) {
      const ports = { client: await freePort(), replication: await freePort(), controller: await freePort() };
      const loopback = "127.0.0.1";
      const role = hasOwnController ? (id > size ? "controller" : "broker") : undefined;
      nodes.push({ id, role, address: loopback, host: loopback, folder: join(folder, `node-${id}`), ports });
    }
    const tools = {
      java: join(runtime, "bin/java"),
      jars: join(kafka, "*"),
      options: [...javaOptions, ...furtherJavaOptions],
    };
    const cluster = new KafkaCluster(folder, tools, authority, certificate, nodes);
    try {
      await cluster.format(configuration, passwords);
      await Promise.all(nodes.map(({ id }) => cluster.startNode(id)));
    } catch (error) {
      await cluster.stop();
      throw error;
    }
    return cluster;
  }

  /** How a service reaches it. */
  connection(authentication: Credentials): Connection {
    const brokers = this.brokers.map(({ ports }) => `127.0.0.1:${ports.client}`);
    return { brokers, certificateAuthority: this.authority.certificate, authentication };
  }

  /** Its administrator's client, who may do anything. */
  client(): Kafka {
    const { ca, cert, key } = this.administrator;
    return administratorClient(
      this.brokers.map(({ ports }) => `127.0.0.1:${ports.replication}`),
      { ca, cert, key },
    );
  }

  /** For what that client can't do. */
  get administrator() {
    const { certificate: cert, key } = this.identity;
    const [first] = this.nodes;
    return { host: "127.0.0.1", port: first?.ports.replication ?? 0, ca: this.authority.certificate, cert, key };
  }

  /** Output of one of Kafka's own tools, as its administrator. */
  tool(main: string, ...parameters: string[]): Promise<string> {
    const replication = this.brokers.map(({ ports }) => `127.0.0.1:${ports.replication}`).join();
    const connection = ["--bootstrap-server", replication, "--command-config", "administrator.properties"];
    const argv = [...javaOptions, "-cp", this.tools.jars, main, ...connection, ...parameters];
    return run(this.tools.java, argv, { folder: this.folder });
  }

  async startNode(id: number): Promise<void> {
    const { folder, role, ports } = this.node(id);
    const { java, jars, options } = this.tools;
    const program = new RunningProgram({
      command: java,
      args: [...options, "-cp", jars, "kafka.Kafka", "server.properties"],
      folder,
      logFile: join(folder, "log"),
    });
    this.running.set(id, program);
    await program.until(async () => (role === "controller" ? isListening(ports.controller) : this.isServing(id)));
  }

  async kill(id: number): Promise<void> {
    await this.running.get(id)?.stop();
  }

  async stop(): Promise<void> {
    await Promise.all([...this.running.values()].map((program) => program.stop()));
    rmSync(this.folder, { recursive: true, force: true });
  }

  private get brokers(): Node[] {
    return this.nodes.filter(({ role }) => role !== "controller");
  }

  private node(id: number): Node {
    const found = this.nodes.find((node) => node.id === id);
    if (found === undefined) throw new Error(`There is no node ${id}.`);
    return found;
  }

  /** Whether the others know it as a broker. */
  private async isServing(id: number): Promise<boolean> {
    const admin = this.client().admin({ retry: { retries: 0 } });
    try {
      await admin.connect();
      const { brokers, controller } = await admin.describeCluster();
      return controller !== null && brokers.some(({ nodeId }) => nodeId === id);
    } catch {
      return false;
    } finally {
      await admin.disconnect();
    }
  }

  private async format(configuration: Record<string, unknown>, passwords: ReadonlyMap<string, string>): Promise<void> {
    // It may begin with a dash, and must not be taken for an option.
    const clusterId = randomBytes(16).toString("base64url");
    const users = [...passwords].flatMap(([name, password]) => [
      "--add-scram",
      `SCRAM-SHA-512=[name=${name},iterations=4096,password=${password}]`,
    ]);
    await Promise.all(
      this.nodes.map(async (node) => {
        mkdirSync(node.folder);
        const properties = { ...configuration, ...brokerProperties(node, this.nodes, this.folder) };
        writeFileSync(join(node.folder, "server.properties"), propertiesOf(properties), { mode: 0o600 });
        const parameters = ["format", `--cluster-id=${clusterId}`, "--config", "server.properties", ...users];
        const argv = [...javaOptions, "-cp", this.tools.jars, "kafka.tools.StorageTool", ...parameters];
        // In a file: passwords must not be in a list of processes.
        writeFileSync(join(node.folder, "format"), argv.join("\n"), { mode: 0o600 });
        await run(this.tools.java, ["@format"], { folder: node.folder });
      }),
    );
  }
}

export function administratorClient(brokers: string[], ssl: { ca: string; cert: string; key: string }): Kafka {
  // In milliseconds. Brokers that share two cores with everything else need more than kafkajs' second.
  return new Kafka({ clientId: "administrator", brokers, ssl, connectionTimeout: 30_000, logLevel: logLevel.NOTHING });
}
