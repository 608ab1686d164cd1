import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort, isListening } from "../../../../cli/rehearsal/shared/ports";

test("a port is listening only while a server has it", async () => {
  const port = await freePort();
  const server = createServer().listen(port, "127.0.0.1");
  await once(server, "listening");
  expect(await isListening(port)).toBe(true);
  await once(server.close(), "close");
  expect(await isListening(port)).toBe(false);
});

test("a Unix socket is listening only while a server accepts on it, although its file exists", async () => {
  const folder = mkdtempSync(join(tmpdir(), "omega-socket-"));
  const path = join(folder, "socket");
  expect(await isListening(path)).toBe(false);
  const script = 'require("node:net").createServer().listen(process.argv[1], () => console.log("listening"))';
  const server = spawn(process.execPath, ["-e", script, path]);
  await once(server.stdout, "data");
  const whileRunning = await isListening(path);
  server.kill("SIGKILL");
  await once(server, "exit");
  expect([whileRunning, existsSync(path), await isListening(path)]).toEqual([true, true, false]);
  rmSync(folder, { recursive: true });
});

test("a program can bind its port whenever it likes, while somebody waits for it", async () => {
  const port = await freePort();
  const script = `const server = require("node:net").createServer((socket) => socket.destroy());
    const bind = (left) => left && server.listen(${port}, "127.0.0.1", () => server.close(() => bind(left - 1)));
    bind(2000);`;
  const program = spawn(process.execPath, ["-e", script], { stdio: "ignore" });
  while (program.exitCode === null && program.signalCode === null) {
    await isListening(port);
    await new Promise(setImmediate);
  }
  expect(program.exitCode).toBe(0);
});
