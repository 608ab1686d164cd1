import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { createInterface } from "node:readline";
import { provideTools } from "./tools";

const delayMilliseconds = 200;

/**
 * A proxy on loopback that delivers the events of a cluster's watches late, as a busy API server does.
 *
 * @param file gets the proxy's kubeconfig
 */
export async function startLateWatches(kubeconfig: string, file: string) {
  const { kubectl } = await provideTools(["kubectl"]);
  const signedIn = spawn(kubectl, ["--kubeconfig", kubeconfig, "proxy", "--port=0"], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  const [line] = (await once(createInterface(signedIn.stdout), "line")) as [string];
  const port = Number(line.split(":").at(-1));
  let watches = 0;
  const server = createServer((incoming, outgoing) => {
    const { url: path = "", method, headers } = incoming;
    const isWatch = /[?&]watch=(true|1)/.test(path);
    if (isWatch) watches += 1;
    const deliver = (send: () => unknown) => (isWatch ? setTimeout(send, delayMilliseconds) : send());
    const forwarded = request({ host: "127.0.0.1", port, path, method, headers }, (answer) => {
      outgoing.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
      answer.on("data", (chunk) => deliver(() => outgoing.write(chunk)));
      answer.on("end", () => deliver(() => outgoing.end()));
    });
    forwarded.on("error", () => outgoing.destroy());
    outgoing.on("close", () => forwarded.destroy());
    incoming.pipe(forwarded);
  });
  // Only the client closes idle connections, so that no request meets one that is closing.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const config = {
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name: "late", cluster: { server: address } }],
    contexts: [{ name: "late", context: { cluster: "late" } }],
    "current-context": "late",
  };
  writeFileSync(file, JSON.stringify(config));
  return {
    delayedWatches: () => watches,
    stop: () => {
      signedIn.kill();
      server.close().closeAllConnections();
    },
  };
}
