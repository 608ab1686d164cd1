import { randomInt } from "node:crypto";
import { connect, createServer } from "node:net";

const taken = new Set<number>();

/** A free TCP port of loopback, below those that the kernel gives to outgoing connections. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = randomInt(20_000, 32_000);
    if (taken.has(port)) continue;
    taken.add(port);
    if (await isPortFree(port)) return port;
  }
}

/** It holds the port for a moment, in which a starting program can't bind it. Wait for a program with `isListening`. */
export function isPortFree(port: number): Promise<boolean> {
  const server = createServer();
  return new Promise((resolve) => {
    server.once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}

/** @param address a port of loopback, or the path of a Unix socket. A socket's file exists before its server listens. */
export function isListening(address: number | string): Promise<boolean> {
  const socket = typeof address === "number" ? connect(address, "127.0.0.1") : connect({ path: address });
  return new Promise<boolean>((resolve) => {
    socket.on("connect", () => resolve(true)).on("error", () => resolve(false));
  }).finally(() => socket.destroy());
}
