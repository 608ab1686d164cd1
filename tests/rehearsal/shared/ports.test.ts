import { once } from "node:events";
import { createServer } from "node:net";
import { freePort, isListening } from "../../../rehearsal/shared/ports";

test("a program can bind its port while somebody waits for it", async () => {
  const port = await freePort();
  expect(await isListening(port)).toBe(false);
  const looks = Array.from({ length: 20 }, () => isListening(port));
  // The first look has begun, and none has ended.
  await new Promise((resolve) => process.nextTick(resolve));
  const server = createServer((socket) => socket.destroy()).listen(port, "127.0.0.1");
  try {
    await once(server, "listening");
    await Promise.all(looks);
    expect(await isListening(port)).toBe(true);
  } finally {
    server.close();
  }
});
