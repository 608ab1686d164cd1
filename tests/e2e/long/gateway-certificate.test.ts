import type { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { connect } from "node:tls";
import { stringify } from "yaml";
import { startControlPlanes } from "../../../cli/rehearsal/cluster";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { definitionsOf } from "../../../cli/rehearsal/cluster/definitions";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { forwardService, importImages, realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { provideNodeTools } from "../../../cli/rehearsal/cluster/nodes/tools";
import { controlPlaneOptions } from "../../../cli/rehearsal/environment";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { answerTo } from "../../../examples/shop/run/http";
import { provideTools } from "../../harness/tools";
import { type Outcome, ProjectCopy, run, succeeded } from "../support";
import { acmeImages, acmePod, acmeServer, createAcmeAccount } from "./acme";

// A gateway's certificate by ACME, in a cluster that has the Gateway API's CRDs already: in real pods, with Istio and enforced
// NetworkPolicies. The second test goes on from the first.
// Pebble is the CA. cert-manager's controllers run with the configuration file that its chart renders from the stack's values, but
// without its main program, webhook and RBAC. The pod's hosts file stands in for the DNS record.

jest.setTimeout(1_200_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("a gateway with the cluster's own Gateway API", onNodes);
else test.skip(`a gateway with the cluster's own Gateway API: ${obstacle}`, () => undefined);

const stack = "site";
const host = "site.example.com";
const web = { name: "web", image: "ghcr.io/stefanprodan/podinfo:6.7.1", port: 9898, replicas: 1 };
const config = {
  "omega:operators": { gatewayApi: false, metricsServer: false, highlyAvailable: false },
  "omega:gateway": { hosts: [host], sources: ["internet"], acme: { email: "web@example.com", server: acmeServer } },
  "omega:services": [{ ...web, routes: [{ path: "/", isPublic: true }] }],
};

function onNodes(): void {
  const project = new ProjectCopy();
  const file = (name: string): string => join(project.root, name);
  const paths = rehearsalPaths(project.rehearsal);
  const cluster = join(paths.controlPlanes, realCluster);
  let address = "";

  const status = (timeout: string): Promise<Outcome> =>
    run(
      process.execPath,
      ["bin/omega-platform.js", "rehearse", "status", `--stack=${stack}`, "--wait", `--timeout=${timeout}`],
      {
        cwd: project.root,
        env: project.environment(),
      },
    );

  async function startCertManager(configMap?: string): Promise<void> {
    writeFileSync(file("acme.json"), JSON.stringify(acmePod({ ip: address, hostnames: [host] }, configMap)));
    await project.kubectl("replace", "--force", "-f", file("acme.json"));
  }

  /** Creates the ConfigMap that cert-manager's own chart renders from the values of the stack's release. */
  async function applyPlannedConfiguration(): Promise<void> {
    const tools = await provideTools(["helm", "cert-manager-chart"]);
    const helm = (...argv: string[]): Promise<string> =>
      succeeded(run(tools.helm, [...argv, "--namespace=cert-manager", `--kubeconfig=${paths.kubeconfig}`]));
    writeFileSync(file("values.json"), await helm("get", "values", "cert-manager", "--output=json"));
    const chart = join(tools["cert-manager-chart"], "deploy/charts/cert-manager");
    const only = "--show-only=templates/controller-config.yaml";
    writeFileSync(
      file("config.yaml"),
      await helm("template", "cert-manager", chart, "--values", file("values.json"), only),
    );
    await project.kubectl("apply", "-f", file("config.yaml"));
  }

  /** Pebble keeps accounts and orders in its memory, so the next one doesn't know them. */
  async function forgetOrder(): Promise<void> {
    const inGateway = (...argv: string[]): Promise<string> => project.kubectl("-n", "site-gateway", ...argv);
    await project.kubectl("-n", "cert-manager", "delete", "pod/acme");
    await inGateway("delete", "certificaterequests", "--all");
    const issuer = (await inGateway("get", "issuers", "-o=name")).trim();
    await inGateway(
      "patch",
      issuer,
      "--subresource=status",
      "--type=json",
      '--patch=[{"op":"remove","path":"/status"}]',
    );
  }

  /** Throws the error again, with what the cluster knows about the gateway. */
  async function withEvidence(error: unknown): Promise<never> {
    const questions = [
      "get pods,endpointslices -A -o wide",
      "get gateways.gateway.networking.k8s.io,httproutes,certificates,challenges -A -o yaml",
      "get events -A --field-selector=type=Warning",
      "-n site-gateway logs deployment/gateway --tail=40",
      "-n istio-system logs deployment/istiod --tail=40",
      "-n cert-manager logs pod/acme --all-containers --tail=20",
    ];
    const answers = await Promise.all(questions.map((each) => project.kubectl(...each.split(" ")).catch(String)));
    throw new Error([String(error), ...answers].join("\n\n"));
  }

  beforeAll(async () => {
    const tools = await provideNodeTools();
    await startControlPlanes([realCluster], { ...(await controlPlaneOptions(paths)), nodes: { count: 1, tools } });
    await project.kubectl("apply", "--server-side", "-f", definitionsOf("gateway-api"));
    await project.kubectl("wait", "--for=condition=Established", "crd", "--all");
    writeFileSync(file(`Pulumi.${stack}.yaml`), stringify({ config }));
    const output = await succeeded(project.update({ stack, environment: { OMEGA_NODES: "real" } }));
    expect(output).toContain("gateway: no address, because a rehearsal gets no certificate by ACME");
    address = await project.kubectl("-n", "site-gateway", "get", "service/gateway", "-o=jsonpath={.spec.clusterIP}");

    // The rehearsal's cert-manager has no controllers for ACME.
    await project.kubectl("-n", "cert-manager", "scale", "deployment/cert-manager", "--replicas=0");
    const pair = ["-keyout", file("tls.key"), "-out", file("tls.crt")];
    const names = ["-subj", "/CN=pebble", "-addext", "subjectAltName=IP:127.0.0.1"];
    await succeeded(run("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", ...pair, ...names]));
    importImages(cluster, await acmeImages(project.root), tools);
    await createAcmeAccount(project);
  });
  afterAll(() => project.remove());

  test("with cert-manager's defaults the certificate doesn't come, and status --wait fails with the reason", async () => {
    await startCertManager();
    const refusal = "gateway api is not enabled";
    const reasons = () => project.kubectl("get", "challenges", "-A", "-o=jsonpath={.items[*].status.reason}");
    await waitFor("a refused challenge", async () => (await reasons()).includes(refusal), 300);
    const { code, output } = await status("0");
    expect(output).toMatch(/^certificate\/gateway-tls +site-gateway +not ready/m);
    expect(output).toMatch(new RegExp(`^ {2}${host}: .*${refusal}`, "m"));
    expect(output).toMatch(/Not healthy after 0 s: .*certificate\/gateway-tls/);
    expect(code).toBe(1);
  });

  test("with the values that the stack plans Pebble issues it, and the gateway answers with it", async () => {
    expect(await project.kubectl("get", "namespaces")).not.toContain("gateway-api");
    await applyPlannedConfiguration();
    await forgetOrder();
    await startCertManager("cert-manager");
    expect(await succeeded(status("10m")).catch(withEvidence)).not.toMatch(/^certificate\//m);

    const port = await forwardService(cluster, { name: "gateway", address, port: 443 }, await provideNodeTools());
    const to = { host: "127.0.0.1", port, servername: host, rejectUnauthorized: false };
    async function servedCertificate(): Promise<X509Certificate | undefined> {
      const socket = connect(to);
      await once(socket, "secureConnect");
      const certificate = socket.getPeerX509Certificate();
      socket.destroy();
      return certificate;
    }
    const listens = () => servedCertificate().then(Boolean, () => false);
    await waitFor("the gateway's listener for HTTPS", listens, 120).catch(withEvidence);
    const certificate = await servedCertificate();
    expect([certificate?.checkHost(host), certificate?.issuer]).toEqual([host, expect.stringContaining("Pebble")]);
    const answer = await answerTo(request({ ...to, agent: false, path: "/api/info", headers: { host } }));
    if (answer.status !== 200) await withEvidence(JSON.stringify(answer));
    expect(JSON.parse(answer.body).hostname).toMatch(/^web-/);
  });
}
