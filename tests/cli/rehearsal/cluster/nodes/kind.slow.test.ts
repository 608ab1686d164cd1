import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { summary } from "../../../../../cli/rehearse/summary";
import type { StoredResource } from "../../../../../cli/plan/stored-state";
import { apiOf } from "../../../../../cli/rehearsal/cluster/control-plane/kubeconfig";
import { endKind, kindEngine } from "../../../../../cli/rehearsal/cluster/nodes/kind";
import { type Environment, isOnKind, rememberCluster } from "../../../../../cli/rehearsal/environment";
import { isInstalled } from "../../../../../cli/rehearsal/providers/kubernetes/helm-program";
import { CertificateAuthority } from "../../../../../cli/rehearsal/shared/certificates";
import { rehearsalPaths } from "../../../../../cli/rehearsal/shared/paths";
import { catalog, kindNodeImage } from "../../../../../cli/rehearsal/toolchain/catalog";

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), "omega-kind-"))));
afterEach(() => {
  jest.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

const runs = "exit 0";
const stopped = "exit 1";

/** With nothing on PATH but these scripts. */
function engineAmong(programs: Record<string, string>, provider = ""): Promise<string> {
  for (const [name, script] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  jest.replaceProperty(process, "env", { PATH: folder, KIND_EXPERIMENTAL_PROVIDER: provider });
  return kindEngine(rehearsalPaths(folder));
}

test.each([
  [{ docker: runs, podman: runs }, "", "docker"],
  [{ docker: runs, podman: runs }, "podman", "podman"],
  [{ docker: stopped, podman: runs }, "", "podman"],
  [{ docker: "echo podman version 5.4.2", podman: runs }, "", "podman"],
])("of %j and with the provider %j, the engine is %s", async (programs, provider, engine) => {
  expect(await engineAmong(programs, provider)).toBe(engine);
});

test.each([
  [{}, "", "kind needs docker or podman on PATH: install it"],
  [{ docker: runs }, "podman", "kind needs podman on PATH: install it"],
  [{ docker: stopped }, "", "the engine of docker doesn't answer: start it. `docker version` shows the reason"],
  [{ docker: runs }, "nerdctl", 'KIND_EXPERIMENTAL_PROVIDER: "nerdctl" must be docker or podman'],
])("%j with the provider %j is refused: %s", async (programs, provider, message) => {
  await expect(engineAmong(programs, provider)).rejects.toThrow(message);
});

test("a rehearsal without kind's cluster stops and is deleted without an engine", async () => {
  jest.replaceProperty(process, "env", { PATH: folder });
  const paths = rehearsalPaths(folder);
  expect([await endKind(paths, "stop"), await endKind(paths, "delete")]).toEqual([[], []]);
});

test("a stack is in kind only by choice, then stays there, and never with the user's own cluster", () => {
  const paths = rehearsalPaths(folder);
  const choices = [{}, { nodes: "kind" }, { nodes: "real" }, { nodes: "kind", kubeconfig: "own" }];
  expect(choices.map((choice) => isOnKind(paths, "hello", choice))).toEqual([false, true, false, false]);
  rememberCluster(paths, "hello", {}, { kind: {} } as Environment);
  expect(choices.map((choice) => isOnKind(paths, "hello", choice))).toEqual([true, true, false, false]);
});

test("a run with simulated pods names the option, unless the stack needs AWS", () => {
  const endOf = (type: string, hasSimulatedNodes: boolean) =>
    summary("hello", [{ custom: true, type } as StoredResource], { hasSimulatedNodes } as Environment);
  expect(endOf("kubernetes:core/v1:Service", true)).toContain("make up STACK=hello NODES=kind");
  expect(endOf("kubernetes:core/v1:Service", false)).not.toContain("NODES=kind");
  expect(endOf("aws:eks/cluster:Cluster", true)).not.toContain("NODES=kind");
});

test("one chart can be left out of those that Helm installs", () => {
  jest.replaceProperty(process, "env", { OMEGA_HELM: "helm", OMEGA_RECORDED_CHART: "metrics-server" });
  expect(["metrics-server", "istiod"].map((chart) => isInstalled({ chart }))).toEqual([false, true]);
});

test("kind's nodes have the Kubernetes of every other rehearsal", () => {
  const minor = catalog.kubectl.version.replace(/\.\d+$/, "");
  expect(kindNodeImage).toMatch(new RegExp(`^kindest/node:v${minor}\\.\\d+@sha256:[0-9a-f]{64}$`));
});

test("the client shows the certificate that kind's kubeconfig has in place of a token", async () => {
  const authority = new CertificateAuthority(folder, 1);
  const [own, client] = [authority.issue("IP:127.0.0.1"), authority.issue("DNS:admin")];
  const tls = { ca: authority.certificate, cert: own.certificate, key: own.key, requestCert: true };
  const server = createServer(tls, ({ headers }, response) => response.end(JSON.stringify([headers.authorization])));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const [name, base64] = ["kind-omega", (text: string) => Buffer.from(text).toString("base64")];
  const address = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const cluster = { server: address, "certificate-authority-data": base64(authority.certificate) };
  const user = { "client-certificate-data": base64(client.certificate), "client-key-data": base64(client.key) };
  const file = join(folder, "kubeconfig");
  writeFileSync(file, stringify({ clusters: [{ name, cluster }], users: [{ name, user }], "current-context": name }));
  const answer = await apiOf(file)
    .request("/")
    .finally(() => server.close().closeAllConnections());
  expect(answer).toEqual([null]);
});
