import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer, text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { stringify } from "yaml";
import { runLabel } from "../../../components/kubernetes/names";
import { images } from "../../../components/shared/images";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { ProjectCopy, succeeded } from "../support";

// `run` in real pods, through the real kubectl, API server, kubelet and containerd.

jest.setTimeout(1_200_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("run", onNodes);
else test.skip(`run: ${obstacle}`, () => undefined);

const small = { replicas: 1, resources: { cpu: "10m", memory: "128Mi" } };
const services = [
  { ...small, name: "podinfo", image: "ghcr.io/stefanprodan/podinfo:6.7.1", port: 9898 },
  // For its sh, cat, grep and sleep.
  {
    ...small,
    name: "tools",
    image: images.postgres,
    command: ["sleep", "1d"],
    port: "none",
    configuration: { "odd.name": "kept" },
  },
];

function onNodes(): void {
  const project = new ProjectCopy();
  const writeStack = (further = {}) =>
    writeFileSync(
      join(project.root, "Pulumi.try.yaml"),
      stringify({ config: { "omega:services": services, ...further } }),
    );
  beforeAll(async () => {
    writeStack();
    await succeeded(project.update({ stack: "try", environment: { OMEGA_NODES: "real" } }));
  });
  afterAll(() => project.remove());

  const command = [process.execPath, "bin/omega-platform.js", "rehearse", "run", "--stack=try"];
  const options = { cwd: project.root, env: project.environment() };
  const start = (...argv: string[]) => spawn(process.execPath, [...command.slice(1), ...argv], options);
  const inShell = (script: string) => start("tools", "-i", "--", "sh", "-c", script);
  async function endOf(child: ChildProcessWithoutNullStreams) {
    const [errors, [code]] = await Promise.all([text(child.stderr), once(child, "exit")]);
    return { code: code as number, errors };
  }
  const pods = async () =>
    (await project.kubectl("-n", "try", "get", "pods", `--selector=${runLabel}`, "--output=name"))
      .split("\n")
      .filter(Boolean);
  afterEach(() => waitFor("the pod to be deleted", async () => (await pods()).length === 0, 120));

  test("an image needs no shell", async () => {
    const child = start("podinfo", "--", "./podinfo", "--version");
    expect(await Promise.all([text(child.stdout), endOf(child)])).toMatchObject([
      expect.stringMatching(/^[\d.]+\n$/),
      { code: 0 },
    ]);
  });

  test("every byte arrives, also after a reader's long pause, and none is in the pod's log", async () => {
    // The sockets on the way take tens of megabytes each, depending on the kernel. So the input goes on until they are full.
    const chunks: Buffer[] = [];
    let isPaused = true;
    function* megabytes() {
      while (chunks.length < 1_000) {
        if (!isPaused) return;
        chunks.push(randomBytes(1_000_000));
        yield chunks.at(-1);
      }
    }
    const child = inShell("cat; echo apart >&2; exit 7");
    const end = endOf(child);
    Readable.from(megabytes(), { highWaterMark: 1 }).pipe(child.stdin);
    await once(child.stdout, "readable");
    const isBlocked = async () => {
      const before = chunks.length;
      await sleep(5_000);
      return chunks.length === before;
    };
    await waitFor("the input to block", isBlocked, 300);
    // Longer than kubectl waits over WebSockets.
    await sleep(70_000);
    expect(child.stdin.writableFinished).toBe(false);
    isPaused = false;
    const input = Buffer.concat(chunks);
    const [pod = ""] = await pods();
    expect(await project.kubectl("-n", "try", "logs", pod, "--container=tools")).toBe("");
    expect([(await buffer(child.stdout)).equals(input), await end]).toEqual([true, { code: 7, errors: "apart\n" }]);
  });

  test("the command has variables whose names a shell drops", async () => {
    const child = start("tools", "--", "grep", "-q", "odd.name=kept", "/proc/self/environ");
    expect(await endOf(child)).toMatchObject({ code: 0 });
  });

  const cuts: Record<string, (child: ChildProcessWithoutNullStreams) => unknown> = {
    "was deleted": async () => project.kubectl("-n", "try", "delete", ...(await pods()), "--wait=false"),
    "the connection to the pod ended": ({ pid }) =>
      process.kill(Number(execFileSync("pgrep", ["-P", String(pid), "kubectl"]))),
    EPIPE: ({ stdout }) => stdout.destroy(),
  };

  test.each(Object.entries(cuts))(
    "output that is cut short fails, though the command ends with 0: %s",
    async (reason, cut) => {
      const child = inShell("trap 'exit 0' TERM PIPE; while echo row; do sleep 1; done");
      const end = endOf(child);
      await once(child.stdout, "data");
      await cut(child);
      expect(await end).toEqual({ code: 1, errors: expect.stringMatching(`the output is cut short: .*${reason}`) });
    },
  );

  test("Ctrl-C deletes the pod", async () => {
    const child = inShell("echo started; sleep 1000");
    const end = endOf(child);
    await once(child.stdout, "data");
    child.kill("SIGINT");
    expect(await end).toMatchObject({ code: 130 });
  });

  test("a shell has the user's terminal", async () => {
    const child = spawn(
      "script",
      ["--quiet", "--return", "--command", `${command.join(" ")} tools`, "/dev/null"],
      options,
    );
    const [output, end] = [text(child.stdout), endOf(child)];
    child.stdin.write("test -t 0 && test -t 1 && echo terminal-$((1 + 1)); exit 5\n");
    expect([await output, (await end).code]).toEqual([expect.stringContaining("terminal-2"), 5]);
  });

  test("where the mirror lacks BusyBox, the image's own shell serves", async () => {
    writeStack({ "omega:mirror": "omega.local/mirror" });
    const child = start("tools", "--", "sh", "-c", "exit 4");
    expect(await endOf(child)).toEqual({
      code: 4,
      errors: expect.stringMatching(/^warning: BusyBox.*omega.local\/mirror/),
    });
  });
}
