import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from "node:fs";
import { createServer, type Server, type ServerResponse } from "node:http";
import { type AddressInfo, createServer as createTcpServer, type Server as TcpServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { catalog, type ToolName } from "../../../harness/tools";
import { bareChecksum, listedChecksum } from "../../../../cli/rehearsal/toolchain/checksum";
import { provideFrom } from "../../../../cli/rehearsal/toolchain/provide";
import { redirected, release, type Release, type Timeouts } from "../../../../cli/rehearsal/toolchain/release";
import type { Checksums, Source, Tool } from "../../../../cli/rehearsal/toolchain/tool";
import { hasPython, putProgram, rejectionOf, script, scriptSource, sourceOf, toolFrom, useSandbox } from "./sandbox";

const sandbox = useSandbox();
const files = new Map<string, Buffer>();
/** Paths of the requests of a test. */
const asked: string[] = [];
let server: Server;
let origin: string;

beforeAll(async () => {
  server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? "/", "http://localhost");
    const body = files.get(pathname);
    asked.push(pathname);
    if (pathname === "/moved") response.writeHead(302, { location: "/plain" }).end();
    else if (pathname === "/circle") response.writeHead(302, { location: "/circle" }).end();
    else if (pathname === "/stalling") response.write("first bytes");
    else if (pathname === "/slow") void drip(response, files.get("/plain"));
    else if (body === undefined) response.writeHead(404).end();
    else response.end(body);
  });
  origin = await listen(server);
  const root = mkdtempSync(join(tmpdir(), "releases-"));
  const at = { cwd: root };
  mkdirSync(join(root, "tool-1.3.0"));
  putProgram(join(root, "tool-1.3.0"), "tool", script("1.3.0"));
  execFileSync("tar", ["-czf", "release.tar.gz", "tool-1.3.0"], at);
  if (hasPython) execFileSync("python3", ["-m", "zipfile", "-c", "release.zip", "tool-1.3.0/"], at);
  files.set("/plain", Buffer.from(script("1.3.0")));
  for (const name of readdirSync(root).filter((file) => file.startsWith("release.")))
    files.set(`/${name}`, readFileSync(join(root, name)));
  rmSync(root, { recursive: true });
});

async function listen(listener: Server | TcpServer): Promise<string> {
  await new Promise<void>((resolve) => listener.listen(0, "127.0.0.1", resolve));
  return `http://127.0.0.1:${(listener.address() as AddressInfo).port}`;
}

afterAll(() => {
  server.closeAllConnections();
  server.close();
});

beforeEach(() => void (asked.length = 0));
afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
});

/** Emits `part` when a download has got one. */
const downloads = new EventEmitter();

/** Sends the file in three parts, 300 ms apart by a fake clock. */
async function drip(response: ServerResponse, file: Buffer = Buffer.alloc(0)): Promise<void> {
  const third = Math.ceil(file.length / 3);
  for (const start of [0, third, 2 * third]) {
    response.write(file.subarray(start, start + third));
    await once(downloads, "part");
    jest.advanceTimersByTime(300);
  }
  response.end();
}

/** Pins what the server sends, for every platform that the tests may run on. */
function pin(path: string, sha256 = sha256Of(path)): Checksums {
  const platforms = ["linux-amd64", "linux-arm64", "darwin-amd64", "darwin-arm64"];
  return Object.fromEntries(platforms.map((platform) => [`tool@1.3.0/${platform}`, sha256]));
}

function sha256Of(path: string): string {
  return createHash("sha256")
    .update(files.get(path) ?? "")
    .digest("hex");
}

/** For what is no test of time: a busy machine is no failure. */
const patient = 60_000;

function at(
  path: string,
  more: Omit<Release, "url"> = {},
  timeouts: Timeouts = { answer: patient, stall: patient },
): Source {
  return release(() => ({ url: origin + path, ...more }), timeouts);
}

async function outcome(source: Source, checksums: Checksums): Promise<string> {
  return rejectionOf(provideFrom({ tool: toolFrom(source) }, ["tool"], { checksums }));
}

test.each<readonly [string, string | undefined]>([
  ["/plain", undefined],
  ["/release.tar.gz", "tool-1.3.0/tool"],
  ...(hasPython ? [["/release.zip", "tool-1.3.0/tool"] as const] : []),
])("%s with the pinned checksum becomes a program", async (path, member) => {
  const source = at(path, member === undefined ? {} : { member });
  const { tool } = await provideFrom({ tool: toolFrom(source) }, ["tool"], { checksums: pin(path) });
  expect(readFileSync(tool, "utf8")).toBe(script("1.3.0"));
  expect(statSync(tool).mode & 0o111).toBe(0o111);
});

test("a tool that can't be had is named before any other is built", async () => {
  const closed = createServer();
  const address = await listen(closed);
  await new Promise((resolve) => closed.close(resolve));
  const build = jest.fn(async () => undefined);
  const needsGo = { ...sourceOf(build, "built"), whyUnavailable: () => "go is not on PATH" };
  const unreachable = release(() => ({ url: `${address}/plain` }));
  const tools = { slow: toolFrom(sourceOf(build)), tool: toolFrom(unreachable, needsGo), other: toolFrom(needsGo) };
  const message = await rejectionOf(provideFrom(tools, ["slow", "tool", "other"], { checksums: pin("/plain") }));
  expect(message).toMatch(/^tool 1.3.0\n.*\n {4}not built: go is not on PATH\n.*can't be reached/m);
  expect(message).toMatch(/^other 1.3.0$/m);
  expect(build).not.toHaveBeenCalled();
});

test("a release that answers is enough, beside other tools too", async () => {
  const tools = { tool: toolFrom(at("/plain")), other: toolFrom(scriptSource("1.3.0")) };
  const { tool } = await provideFrom(tools, ["tool", "other"], { checksums: pin("/plain") });
  expect(readFileSync(tool, "utf8")).toBe(script("1.3.0"));
});

test("the location gets the tool's version and this machine's platform", async () => {
  const locate = jest.fn(() => undefined);
  await outcome(release(locate), {});
  const architecture = process.arch === "x64" ? "amd64" : process.arch;
  expect(locate).toHaveBeenCalledWith({ version: "1.3.0", os: process.platform, architecture });
});

test("a redirection is followed", async () => {
  const { tool } = await provideFrom({ tool: toolFrom(at("/moved")) }, ["tool"], { checksums: pin("/plain") });
  expect(readFileSync(tool, "utf8")).toBe(script("1.3.0"));
});

test("another checksum is refused, clearly, and the next source is used", async () => {
  const checksums = pin("/plain", "0".repeat(64));
  const lines: string[] = [];
  const tools = { tool: toolFrom(at("/plain"), scriptSource("1.3.7")) };
  const { tool } = await provideFrom(tools, ["tool"], { checksums, log: (line) => lines.push(line) });
  expect(readFileSync(tool, "utf8")).toBe(script("1.3.7"));
  expect(lines).toContain(
    `tool 1.3.0  not downloaded from its official release: ${origin}/plain refused: ` +
      `its sha256 is ${sha256Of("/plain")}, pinned is ${"0".repeat(64)}`,
  );
});

test("without any checksum nothing is downloaded", async () => {
  const reason = "official release: its project publishes no checksum, and none is pinned";
  expect(await outcome(at("/plain"), {})).toContain(reason);
  expect(asked).toEqual([]);
});

describe("a published checksum", () => {
  const wrong = "0".repeat(64);
  const published = (text: string, read = listedChecksum): Source => {
    files.set("/SUMS", Buffer.from(text));
    return at("/plain", { checksum: { url: `${origin}/SUMS`, read } });
  };

  test("vouches for a release that nobody has pinned", async () => {
    const lines: string[] = [];
    const source = published(`${wrong}  other\n${sha256Of("/plain")}  plain\n`);
    await provideFrom({ tool: toolFrom(source) }, ["tool"], { checksums: {}, log: (line) => lines.push(line) });
    expect(lines).toEqual([expect.stringMatching(/^tool 1\.3\.0 {2}downloaded from its official release {2}\d+ s$/)]);
  });

  test("is not asked for where one is pinned", async () => {
    const source = published(`${wrong}  plain`);
    await provideFrom({ tool: toolFrom(source) }, ["tool"], { checksums: pin("/plain") });
    expect(asked).toEqual(["/plain"]);
  });

  test.each([
    ["of another file", () => published(`${wrong}  plain`), `its sha256 is .*, published is ${wrong}`],
    ["that a list doesn't have", () => published(`${wrong}  other`), "SUMS refused: it doesn't name plain"],
    ["that is malformed", () => published("<html>", bareChecksum), "SUMS refused: its entry for plain is no sha256"],
  ])("%s is refused in one line, and the next source is used", async (_case, source, reason) => {
    const lines: string[] = [];
    const tools = { tool: toolFrom(source(), scriptSource("1.3.7")) };
    const { tool } = await provideFrom(tools, ["tool"], { checksums: {}, log: (line) => lines.push(line) });
    expect(readFileSync(tool, "utf8")).toBe(script("1.3.7"));
    expect(lines).toHaveLength(2);
    expect(lines[0]).toMatch(new RegExp(`^tool 1.3.0  not downloaded from its official release: .*${reason}`));
  });
});

describe("the catalogue's releases", () => {
  const platform = { os: process.platform, architecture: process.arch === "x64" ? "amd64" : process.arch };

  /** The loopback server stands for all hosts: a host's files are in a folder of its name. */
  function serve(host: string, folder: string, served: Record<string, Buffer | string>): void {
    for (const [name, contents] of Object.entries(served)) {
      files.set(`/${host}${folder}/${name}`, Buffer.from(contents));
    }
    const { fetch } = globalThis;
    jest.spyOn(globalThis, "fetch").mockImplementation((input, options) => {
      const url = new URL(String(input));
      // Without the signal that ends it after a while.
      return fetch(`${origin}/${url.host}${url.pathname}`, { ...options, signal: null });
    });
  }

  function archive(folder: string, programs: string[], version: string): Buffer {
    mkdirSync(join(sandbox.root, folder));
    for (const name of programs) putProgram(join(sandbox.root, folder), name, script(version));
    execFileSync("tar", ["-czf", "official.tar.gz", folder], { cwd: sandbox.root });
    return readFileSync(join(sandbox.root, "official.tar.gz"));
  }

  const digest = (contents: Buffer | string): string => createHash("sha256").update(contents).digest("hex");

  async function download(name: ToolName): Promise<string> {
    const tool: Tool = { ...catalog[name], sources: catalog[name].sources.slice(0, 1) };
    const { official } = await provideFrom({ official: tool }, ["official"], { checksums: {} });
    return readFileSync(official, "utf8");
  }

  // As sha256sum writes it over a release's archives.
  test.each(["pulumi"] as const)("%s: from Pulumi's archive, by its list", async (name) => {
    const { version } = catalog[name];
    const contents = archive("pulumi", ["pulumi", "pulumi-language-nodejs"], version);
    const file = `pulumi-v${version}-${platform.os}-${process.arch}.tar.gz`;
    const list = `${"0".repeat(64)}  pulumi-v${version}-windows-x64.zip\n${digest(contents)}  ${file}\n`;
    const folder = `/pulumi/pulumi/releases/download/v${version}`;
    serve("github.com", folder, { [file]: contents, [`pulumi-${version}-checksums.txt`]: list });
    expect(await download(name)).toBe(script(version));
  });

  test("helm: from its archive, by the line beside it", async () => {
    const { version } = catalog.helm;
    const folder = `${platform.os}-${platform.architecture}`;
    const file = `helm-v${version}-${folder}.tar.gz`;
    const contents = archive(folder, ["helm"], version);
    serve("get.helm.sh", "", { [file]: contents, [`${file}.sha256sum`]: `${digest(contents)}  ${file}\n` });
    expect(await download("helm")).toBe(script(version));
  });

  const onLinux = process.platform === "linux" ? test : test.skip;

  // As `shasum -a 256` writes it over a release's archives.
  onLinux("etcd: from its archive, by its list", async () => {
    const { version } = catalog.etcd;
    const folder = `etcd-v${version}-linux-${platform.architecture}`;
    const contents = archive(folder, ["etcd", "etcdctl"], version);
    const list = `${digest(contents)}  ${folder}.tar.gz\n${"0".repeat(64)}  etcd-v${version}-windows-amd64.zip\n`;
    const served = { [`${folder}.tar.gz`]: contents, SHA256SUMS: list };
    serve("github.com", `/etcd-io/etcd/releases/download/v${version}`, served);
    expect(await download("etcd")).toBe(script(version));
  });

  // The digest, without a name or a line break.
  onLinux.each(["kube-apiserver", "kubectl"] as const)("%s: the program, by the digest beside it", async (name) => {
    const { version } = catalog[name];
    const folder = `/v${version}/bin/linux/${platform.architecture}`;
    serve("dl.k8s.io", folder, { [name]: script(version), [`${name}.sha256`]: digest(script(version)) });
    expect(await download(name)).toBe(script(version));
  });
});

test("what came over TLS is not sent on to where there is none", () => {
  const from = new URL("https://github.com/pulumi/releases/1");
  expect(redirected(from, "https://objects.example.org/1").href).toBe("https://objects.example.org/1");
  expect(redirected(from, "2").href).toBe("https://github.com/pulumi/releases/2");
  expect(() => redirected(from, "http://github.com/pulumi")).toThrow(
    "redirects to http://github.com/pulumi, which isn't",
  );
  expect(() => redirected(from, "file:///etc/passwd")).toThrow("which isn't HTTPS");
});

test("redirects that never end are given up on", async () => {
  expect(await outcome(at("/circle"), pin("/plain"))).toContain("/circle redirects more than 5 times");
});

test("a platform without a release is said", async () => {
  const none = release(() => undefined);
  expect(await outcome(none, {})).toContain(`official release: none for ${process.platform}-${process.arch}`);
});

test("a missing file and a server that falls silent are reasons", async () => {
  expect(await outcome(at("/absent"), pin("/absent"))).toContain("/absent answered 404");
  const stalling = at("/stalling", {}, { answer: patient, stall: 100 });
  expect(await outcome(stalling, pin("/stalling"))).toContain("/stalling sent nothing for 100 ms");
});

test("a server that is slow, but not silent, gets the time that it needs", async () => {
  jest.useFakeTimers();
  const source = at("/slow", {}, { answer: patient, stall: 800 });
  const slow: Source = { ...source, make: (work) => source.make({ ...work, report: () => downloads.emit("part") }) };
  const { tool } = await provideFrom({ tool: toolFrom(slow) }, ["tool"], { checksums: pin("/plain") });
  expect(readFileSync(tool, "utf8")).toBe(script("1.3.0"));
});

describe("an unreachable network", () => {
  test("that refuses is a reason", async () => {
    const closed = createTcpServer();
    const address = await listen(closed);
    await new Promise((resolve) => closed.close(resolve));
    const refused = release(() => ({ url: `${address}/tool` }));
    expect(await outcome(refused, pin("/plain"))).toMatch(/127\.0\.0\.1:\d+ can't be reached \(.*ECONNREFUSED/);
  });

  test("that is silent is waited for once, for all tools of the host, and said once", async () => {
    const connections: Socket[] = [];
    const silent = createTcpServer((socket) => void connections.push(socket));
    const address = await listen(silent);
    const source = release(() => ({ url: `${address}/tool` }), { answer: 100, stall: 2_000 });
    const tool = toolFrom(source, scriptSource("1.3.0"));
    const checksums = Object.fromEntries(
      Object.entries(pin("/plain")).flatMap(([key, sha256]) =>
        ["one", "other", "later"].map((name) => [key.replace("tool@", `${name}@`), sha256]),
      ),
    );
    const lines: string[] = [];
    const options = { checksums, log: (line: string) => void lines.push(line) };
    await provideFrom({ one: tool, other: tool }, ["one", "other"], options);
    const asking = jest.spyOn(globalThis, "fetch");
    await provideFrom({ later: tool }, ["later"], options);
    silent.close();
    for (const socket of connections) socket.destroy();
    expect(asking).not.toHaveBeenCalled();
    const { host } = new URL(address);
    const reason = `${host} can't be reached (no answer in 100 ms): its releases aren't used`;
    // Once a call.
    expect(lines.filter((line) => line.includes("can't be reached"))).toEqual([reason, reason]);
  });
});
