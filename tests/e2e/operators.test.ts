import { createPrivateKey, X509Certificate } from "node:crypto";
import { join } from "node:path";
import { CertificateIssuer, Gateway } from "../../components";
import { definitionsOf } from "../../cli/rehearsal/cluster/definitions";
import { provideTools } from "../harness/tools";
import { emittedObjects } from "./data-plane/emitted";
import { addressesOf, removeStages } from "./controllers";
import { RunningProgram } from "../../cli/rehearsal/shared/processes";
import { TestRehearsal } from "./support";

// cert-manager's controllers are real. Pods are simulated.

jest.setTimeout(1_800_000);

const rehearsal = new TestRehearsal();
const { paths } = rehearsal;
const kubectl = (command: string, input?: object) => rehearsal.kubectl(command, input);
const apply = (object: object) => kubectl("apply -f -", object);
const hosts = ["shop.example.com", "api.shop.example.com"];
/** The gateway's certificate and its Secret. */
const tls = "gateway-tls";
let controller: RunningProgram;

function secretData(name: string, key: string): Buffer {
  const { data } = JSON.parse(kubectl(`get secret ${name} -n gateway -o json`)) as { data: Record<string, string> };
  return Buffer.from(data[key] ?? "", "base64");
}

/** What cert-manager is asked for by a gateway whose certificate an authority of its own issues. */
async function applyCertificates(): Promise<void> {
  const objects = await emittedObjects(() => {
    const { reference } = new CertificateIssuer("gateway", { namespace: "gateway" });
    new Gateway("gateway", {
      ...{ namespace: "gateway", routesNamespace: "shop", routes: [] },
      ...{ hosts, issuer: reference, sources: ["203.0.113.0/24"] },
    });
  });
  const needed = objects.filter(({ apiVersion }) => apiVersion.startsWith("cert-manager.io/"));
  expect(needed.map(({ kind }) => kind).sort()).toEqual(["Certificate", "Certificate", "Issuer", "Issuer"]);
  needed.forEach(apply);
}

beforeAll(async () => {
  const tools = await provideTools(["cert-manager-controller"]);
  await rehearsal.startClusters(["one"], [definitionsOf("cert-manager")]);
  removeStages(kubectl, ["certificate", "issuer", "clusterissuer"]);
  for (const name of ["cert-manager", "gateway"]) kubectl(`create namespace ${name}`);
  controller = new RunningProgram({
    ...{ command: tools["cert-manager-controller"], args: [paths.kubeconfig], folder: paths.root },
    logFile: join(paths.root, "controller.log"),
  });
  await applyCertificates();
  kubectl(`wait certificate/${tls} -n gateway --for=condition=Ready --timeout=60s`);
});

afterAll(async () => {
  await controller?.stop();
  await rehearsal.remove();
});

test("cert-manager issues a certificate for the gateway's hosts, signed by its authority", () => {
  const leaf = new X509Certificate(secretData(tls, "tls.crt"));
  const authority = new X509Certificate(secretData("gateway-authority", "tls.crt"));
  expect(authority.ca).toBe(true);
  expect(authority.verify(authority.publicKey)).toBe(true);
  expect(leaf.checkIssued(authority)).toBe(true);
  expect(leaf.verify(authority.publicKey)).toBe(true);
  expect(leaf.ca).toBe(false);
  expect(leaf.subjectAltName).toBe(hosts.map((host) => `DNS:${host}`).join(", "));
  expect(leaf.checkHost("api.shop.example.com")).toBe("api.shop.example.com");
  expect(leaf.checkHost("other.example.com")).toBeUndefined();
  for (const { publicKey } of [leaf, authority]) {
    expect([publicKey.asymmetricKeyType, publicKey.asymmetricKeyDetails?.namedCurve]).toEqual(["ec", "prime256v1"]);
  }
  expect(new X509Certificate(secretData(tls, "ca.crt")).fingerprint256).toBe(authority.fingerprint256);
  expect(Date.parse(leaf.validTo) - Date.parse(leaf.validFrom)).toBe(2160 * 3_600_000);
});

test("its private key is the certificate's, and is replaced when it is gone", () => {
  const first = secretData(tls, "tls.key").toString();
  kubectl(`delete secret ${tls} -n gateway`);
  kubectl(`wait secret/${tls} -n gateway --for=create --timeout=60s`);
  kubectl(`wait certificate/${tls} -n gateway --for=condition=Ready --timeout=60s`);
  const key = secretData(tls, "tls.key").toString();
  expect(key).not.toBe(first);
  expect(new X509Certificate(secretData(tls, "tls.crt")).checkPrivateKey(createPrivateKey(key))).toBe(true);
});

test("the controller listens nowhere", () => {
  expect(addressesOf(controller)).toEqual([]);
});
