import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo } from "node:net";
import { join } from "node:path";
import { connect, createServer } from "node:tls";
import { InternalAuthority } from "../../components";
import { Certificate, serverCertificateSpec } from "../../components/certificates/certificates";
import { waitFor } from "../../cli/rehearsal/cluster/api/wait";
import { definitionsOf } from "../../cli/rehearsal/cluster/definitions";
import { provideTools } from "../harness/tools";
import { emittedObjects } from "./data-plane/emitted";
import { RunningProgram } from "../../cli/rehearsal/shared/processes";
import { TestRehearsal } from "./support";

jest.setTimeout(1_800_000);

const rehearsal = new TestRehearsal();
const kubectl = (command: string, input?: object) => rehearsal.kubectl(command, input);
const host = "database.database.svc.cluster.local";
let controller: RunningProgram;

/** A key of a Secret that cert-manager has written. */
function secretText(namespace: string, name: string, key: string): string {
  const { data } = JSON.parse(kubectl(`get secret ${name} -n ${namespace} -o json`)) as {
    data: Record<string, string>;
  };
  return Buffer.from(data[key] ?? "", "base64").toString();
}

/** What a server shows and what a client trusts, as their pods would have read it now. */
const shownAndTrusted = () => ({
  cert: secretText("database", "server", "tls.crt"),
  key: secretText("database", "server", "tls.key"),
  ca: secretText("shop", "stores-trust", "ca.crt"),
});

/** As `cmctl renew` does it. */
async function renew(namespace: string, name: string): Promise<void> {
  const revision = () => {
    const certificate = JSON.parse(kubectl(`get certificate ${name} -n ${namespace} -o json`));
    return { certificate, number: Number(certificate.status.revision) };
  };
  const { certificate, number } = revision();
  certificate.status.conditions.push({
    ...{ type: "Issuing", status: "True", reason: "ManuallyTriggered", message: "renewed by hand" },
    lastTransitionTime: new Date().toISOString(),
  });
  kubectl("replace --subresource=status -f -", certificate);
  await waitFor(`${name} to be renewed`, async () => revision().number > number, 300);
}

/** Whether a client that trusts `ca` takes a connection to a server with the certificate, by its name. */
async function connects(shown: { cert: string; key: string }, ca: string): Promise<boolean> {
  const server = createServer(shown, (socket) => socket.on("error", () => undefined).end());
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const socket = connect({ host: "127.0.0.1", port: (server.address() as AddressInfo).port, servername: host, ca });
  try {
    await once(socket, "secureConnect");
    return socket.authorized;
  } finally {
    socket.destroy();
    server.close();
  }
}

beforeAll(async () => {
  const tools = await provideTools(["cert-manager-controller"]);
  await rehearsal.startClusters(["one"], [definitionsOf("cert-manager")]);
  // The controller does here what these stages stand for.
  const simulated = kubectl("get stages -o name")
    .split("\n")
    .filter((name) => /\/(certificate|clusterissuer)(-fail)?$/.test(name));
  expect(simulated).toHaveLength(4);
  kubectl(`delete ${simulated.join(" ")}`);
  for (const name of ["cert-manager", "database", "shop"]) kubectl(`create namespace ${name}`);
  const { paths } = rehearsal;
  controller = new RunningProgram({
    ...{ command: tools["cert-manager-controller"], args: [paths.kubeconfig] },
    ...{ folder: paths.root, logFile: join(paths.root, "cert-manager.log") },
  });
  const objects = await emittedObjects(() => {
    const authority = new InternalAuthority("stores");
    authority.trustIn("shop", "shop");
    new Certificate(
      "server",
      {
        metadata: { name: "server", namespace: "database" },
        spec: serverCertificateSpec("server", [host], authority.reference),
      },
      {},
    );
  });
  objects.forEach((object) => kubectl("apply -f -", object));
  kubectl("wait certificate --all --all-namespaces --for=condition=Ready --timeout=300s");
});

afterAll(async () => {
  await controller?.stop();
  await rehearsal.remove();
});

test("clients connect before, while and after the stores' authority and their certificates are renewed", async () => {
  const before = shownAndTrusted();
  await renew("cert-manager", "stores-authority");
  await renew("database", "server");
  await renew("shop", "stores-trust");
  const after = shownAndTrusted();

  const [formerly, now] = [before.ca, after.ca].map((text) => new X509Certificate(text));
  expect(now?.serialNumber).not.toBe(formerly?.serialNumber);
  expect(after.cert).not.toBe(before.cert);
  expect(after.key).not.toBe(before.key);
  for (const shown of [before, after]) {
    for (const { ca } of [before, after]) expect(await connects(shown, ca)).toBe(true);
  }
});
