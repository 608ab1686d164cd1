import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { realSystem } from "../../../../components/database/programs/system";

test("a failed command throws with its error output, and without what else it printed", async () => {
  const running = realSystem.run("sh", ["-c", "echo a row; echo refused >&2; exit 4"], 60);
  await expect(running).rejects.toThrow(/^sh ended with 4: refused$/);
});

test("a long error keeps its start and its end", async () => {
  const running = realSystem.run("sh", ["-c", "(echo denied; seq 5000) >&2; exit 1"], 60);
  await expect(running).rejects.toThrow(/^sh ended with 1: denied[^]{1,2000}5000$/);
});

test("a missing command throws", async () => {
  await expect(realSystem.run("/none", [], 60)).rejects.toThrow("ENOENT");
});

test("a silent command is killed", async () => {
  await expect(realSystem.run("sleep", ["600"], 0.1)).rejects.toThrow("sleep hasn't ended in 0.1 seconds");
});

test("a response that stops halfway times out", async () => {
  const server = createServer((_, response) => void response.write("{"));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  try {
    await expect(realSystem.send({ method: "GET", url }, 0.5)).rejects.toThrow(/aborted/);
  } finally {
    server.close().closeAllConnections();
  }
});
