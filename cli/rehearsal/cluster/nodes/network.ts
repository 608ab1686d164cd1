import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";

/** All clusters have the same addresses, because their networks are apart from each other and from the machine's. */
export const controlPlaneAddress = "10.88.0.1";
export const nodeAddress = (index: number): string => `10.88.0.${index + 11}`;
export const podRange = (index: number): string => `10.244.${index}.0/24`;
/** The rehearsal makes up load balancers' addresses in it. The first node takes their traffic. */
const loadBalancerRange = "192.0.2.0/24";

/** A network of its own for a control plane, and one for each of its nodes, joined by a bridge. */
export class Network {
  /** Name of the control plane's network namespace. */
  readonly name: string;

  /** @param folder the control plane's, which makes the names unique on the machine */
  constructor(folder: string) {
    this.name = `omega-${createHash("sha256").update(folder).digest("hex").slice(0, 6)}`;
  }

  node(index: number): string {
    return `${this.name}-${index + 1}`;
  }

  /** Beginning of a command line that runs in one of the namespaces. */
  static within(namespace: string): string[] {
    return ["nsenter", `--net=/run/netns/${namespace}`, "--"];
  }

  /** Makes what is missing of it. */
  create(nodes: number): void {
    this.ensure(this.name, () => {
      this.configure(this.name, [
        "link set lo up",
        "link add nodes type bridge",
        "link set nodes up",
        `addr add ${controlPlaneAddress}/24 dev nodes`,
      ]);
    });
    for (let index = 0; index < nodes; index++) this.ensure(this.node(index), () => this.join(index));
  }

  private ensure(namespace: string, configure: () => void): void {
    if (existsSync(namespaceFile(namespace))) return;
    ip("netns", "add", namespace);
    try {
      configure();
    } catch (error) {
      ip("netns", "delete", namespace);
      throw error;
    }
  }

  /** Connects a node with the control plane and the nodes before it. */
  private join(index: number): void {
    const node = this.node(index);
    const routeTo = (other: number): string => `route add ${podRange(other)} via ${nodeAddress(other)}`;
    const others = Array.from({ length: index }, (_, other) => other);
    this.configure(this.name, [
      `link add node${index + 1} type veth peer name eth0 netns ${node}`,
      `link set node${index + 1} master nodes up`,
      routeTo(index),
      ...(index === 0 ? [`route add ${loadBalancerRange} via ${nodeAddress(0)}`] : []),
    ]);
    this.configure(node, [
      "link set lo up",
      `addr add ${nodeAddress(index)}/24 dev eth0`,
      "link set eth0 up",
      // Without a default route, nothing could send to a Service's address. The control plane's network forwards nothing.
      `route add default via ${controlPlaneAddress}`,
      ...others.map(routeTo),
    ]);
    for (const other of others) this.configure(this.node(other), [routeTo(index)]);
  }

  exists(): boolean {
    return existsSync(namespaceFile(this.name));
  }

  /** Its links and rules disappear with it. */
  remove(): void {
    if (!this.exists()) return;
    const all = ip("netns", "list")
      .split("\n")
      .flatMap((line) => line.split(" ")[0] ?? []);
    for (const name of all) {
      if (name === this.name || name.startsWith(`${this.name}-`)) ip("netns", "delete", name);
    }
  }

  private configure(namespace: string, commands: string[]): void {
    execFileSync("ip", ["-n", namespace, "-batch", "-"], { input: `${commands.join("\n")}\n`, stdio: "pipe" });
  }
}

const namespaceFile = (name: string): string => `/run/netns/${name}`;

function ip(...parameters: string[]): string {
  return execFileSync("ip", parameters, { encoding: "utf8", stdio: "pipe" });
}
