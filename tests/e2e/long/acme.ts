import { join } from "node:path";
import { definitionsOf } from "../../../cli/rehearsal/cluster/definitions";
import type { Image } from "../../../cli/rehearsal/cluster/nodes/image-archive";
import { writeFileSync } from "node:fs";
import { provideTools } from "../../harness/tools";
import type { ProjectCopy } from "../support";

const namespace = "cert-manager";
const pebbleImage = "omega.local/pebble:1";
const managerImage = "omega.local/cert-manager-acme:1";

/** @param folder has tls.crt and tls.key, for Pebble's own API */
export async function acmeImages(folder: string): Promise<Image[]> {
  const tools = await provideTools(["pebble", "cert-manager-acme"]);
  const pebble = { listenAddress: "127.0.0.1:14000", certificate: "/tls.crt", privateKey: "/tls.key", httpPort: 80 };
  writeFileSync(join(folder, "pebble.json"), JSON.stringify({ pebble }));
  const settings = ["tls.crt", "tls.key", "pebble.json"].map((name) => [`/${name}`, join(folder, name)]);
  return [
    {
      name: pebbleImage,
      files: { "/pebble": tools.pebble, ...Object.fromEntries(settings) },
      command: ["/pebble", "-config", "/pebble.json"],
      environment: { PEBBLE_VA_NOSLEEP: "1", PEBBLE_WFE_NONCEREJECT: "0" },
    },
    { name: managerImage, files: { "/manager": tools["cert-manager-acme"] }, command: ["/manager"], user: "1000" },
  ];
}

/**
 * Prepares the cluster, and returns a pod with cert-manager and Pebble, and the ClusterIssuer `letsencrypt`.
 *
 * @param proxy stands in for the DNS records of the hosts
 */
export async function acmeObjects(project: ProjectCopy, proxy: { ip: string; hostnames: string[] }): Promise<object[]> {
  await project.kubectl("apply", "--server-side", "-f", definitionsOf("cert-manager"));
  await project.kubectl("wait", "--for=condition=Established", "crd", "--all");
  await project.kubectl("create", "namespace", namespace);
  await project.kubectl("-n", namespace, "create", "serviceaccount", "acme");
  await project.kubectl(
    "create",
    "clusterrolebinding",
    "acme",
    "--clusterrole=cluster-admin",
    `--serviceaccount=${namespace}:acme`,
  );
  const containers = [
    { name: "pebble", image: pebbleImage },
    { name: "manager", image: managerImage, args: [`--solver-image=${managerImage}`] },
  ];
  const acme = {
    server: "https://127.0.0.1:14000/dir",
    skipTLSVerify: true,
    privateKeySecretRef: { name: "account" },
    solvers: [{ http01: { ingress: { ingressClassName: "traefik", serviceType: "ClusterIP" } } }],
  };
  const spec = { serviceAccountName: "acme", hostAliases: [proxy], containers };
  return [
    { apiVersion: "v1", kind: "Pod", metadata: { name: "acme", namespace }, spec },
    { apiVersion: "cert-manager.io/v1", kind: "ClusterIssuer", metadata: { name: "letsencrypt" }, spec: { acme } },
  ];
}
