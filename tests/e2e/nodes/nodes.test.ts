import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { isPortFree } from "../../../cli/rehearsal/shared/ports";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { Network } from "../../../cli/rehearsal/cluster/nodes/network";
import { realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { ProjectCopy, run, succeeded } from "../support";

// The life of a node that `make up` makes for a small stack. Tests of the platform on real nodes share the shop's cluster.

jest.setTimeout(900_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("a small stack in containers", onNode);
else test.skip(`a small stack in containers: ${obstacle}`, () => undefined);

function onNode(): void {
  const project = new ProjectCopy();
  const network = new Network(join(project.rehearsal, "control-planes", realCluster));
  let port = 0;

  // The command chooses the nodes.
  const make = (command: string) =>
    succeeded(project.omega(command, { stack: "hello", environment: { OMEGA_NODES: "" } }));

  const status = () =>
    run(process.execPath, ["bin/omega-platform.js", "rehearse", "status", "--stack=hello"], {
      cwd: project.root,
      env: project.environment(),
    });

  async function up(): Promise<void> {
    const output = await make("up");
    port = Number(/podinfo: http:\/\/127\.0\.0\.1:(\d+)/.exec(output)?.[1]);
  }

  /** podinfo keeps what is sent to /store in /data, by its SHA-1. */
  const ask = async (path: string, options?: RequestInit) =>
    (await fetch(`http://127.0.0.1:${port}${path}`, { ...options, headers: { connection: "close" } })).text();
  const fileName = "f".repeat(40);
  let stored = "";

  afterAll(async () => {
    await project.remove();
    // Also those of a test that failed.
    expect(readdirSync("/run/netns").filter((name) => name.startsWith(network.name))).toEqual([]);
    expect(existsSync(`/sys/fs/cgroup/cpu/${network.name}`) || existsSync(`/sys/fs/cgroup/${network.name}`)).toBe(
      false,
    );
  });

  test("answers at the address that the command prints", async () => {
    await up();
    expect(JSON.parse(await ask("/version"))).toHaveProperty("version");
  });

  test("status repeats that address", async () => {
    expect(await succeeded(status())).toContain(`podinfo: http://127.0.0.1:${port}`);
  });

  test("reads its files, and writes to its volume without being root, behind a NetworkPolicy", async () => {
    const file = join(project.root, "Pulumi.hello.yaml");
    const { config } = parse(readFileSync(file, "utf8")) as { config: { "omega:services": object[] } };
    Object.assign(config["omega:services"][0] ?? {}, {
      replicas: 1,
      files: [{ path: `/data/${fileName}`, text: "of the stack file" }],
      volumes: [{ path: "/data", gibibytes: 1 }],
    });
    writeFileSync(file, stringify({ config: { ...config, "omega:networkPolicy": { enabled: true } } }));
    await up();
    expect(await ask(`/store/${fileName}`)).toBe("of the stack file");
    ({ hash: stored } = JSON.parse(await ask("/store", { method: "POST", body: "kept" })) as { hash: string });
    expect(await ask(`/store/${stored}`)).toBe("kept");
  });

  test("make stop ends open connections, and the next make up has the volume's data", async () => {
    const connection = connect(port, "127.0.0.1");
    connection.write("GET /version HTTP/1.1\r\nhost: here\r\n\r\n");
    await once(connection, "data");
    await Promise.all([once(connection.resume(), "close"), make("stop")]);
    expect(await status()).toMatchObject({ code: 1, output: expect.stringContaining("of stack hello is stopped") });
    await up();
    expect(await ask(`/store/${stored}`)).toBe("kept");
  });

  test("make down frees the address", async () => {
    await make("down");
    expect(await isPortFree(port)).toBe(true);
  });
}
