import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { storedResources } from "../../../../cli/plan/stored-state";
import { startControlPlanes } from "../../../../cli/rehearsal/cluster";
import { importImages, realCluster } from "../../../../cli/rehearsal/cluster/nodes/nodes";
import { ownRegistry } from "../../../../cli/rehearsal/cluster/nodes/registries";
import { provideNodeTools } from "../../../../cli/rehearsal/cluster/nodes/tools";
import { controlPlaneOptions } from "../../../../cli/rehearsal/environment";
import { CertificateAuthority } from "../../../../cli/rehearsal/shared/certificates";
import { rehearsalPaths } from "../../../../cli/rehearsal/shared/paths";
import { freePort, isListening } from "../../../../cli/rehearsal/shared/ports";
import { RunningProgram } from "../../../../cli/rehearsal/shared/processes";
import { nameOf } from "../../../../cli/shared/urn";
import { tlsPort } from "../../../../components/gateway/proxy";
import { Edge } from "../../../../examples/shop/run/edge";
import { Gateway } from "../../../../examples/shop/run/gateway";
import { provideTools } from "../../../harness/tools";
import { installed, pack } from "../../packed";
import { type Outcome, run, succeeded } from "../../support";
import { eventually } from "../../week/project";
import { serviceImages } from "./images";

/** examples/six-components with the package's archive, on three nodes of this machine. Only its configuration differs. */
export class DeployedExample {
  private readonly folder = mkdtempSync(join(tmpdir(), "omega-six-"));
  private readonly project = join(this.folder, "six");
  private readonly paths = rehearsalPaths(join(this.project, ".rehearsal"));
  private readonly kubeconfig = ["--kubeconfig", join(this.paths.root, "kubeconfig")];
  private readonly running: { stop(): Promise<unknown> }[] = [];

  async prepare(): Promise<void> {
    await installed("examples/six-components", await pack(this.folder), this.project);
    const registry = `${ownRegistry}/books`;
    const file = join(this.project, "Pulumi.dev.yaml");
    const { config } = parse(readFileSync(file, "utf8"));
    config["six-components:registry"] = registry;
    config["six-components:zones"] = ["local-1a", "local-1b", "local-1c"];
    // No backup is taken here, and the image of the job that deletes them needs a registry.
    config["six-components:backups"].deleteExpired = false;
    writeFileSync(file, stringify({ config }));
    const nodes = { count: 3, tools: await provideNodeTools() };
    await startControlPlanes([realCluster], { ...(await controlPlaneOptions(this.paths)), nodes });
    const images = await serviceImages(registry, join(this.folder, "services"));
    importImages(join(this.paths.controlPlanes, realCluster), images, nodes.tools);
  }

  rehearse(...argv: string[]): Promise<Outcome> {
    const env = {
      ...process.env,
      KUBECONFIG: undefined,
      OMEGA_REHEARSAL_DIR: undefined,
      PULUMI_OPTION_SKIP_PREVIEW: "true",
      PULUMI_SKIP_CHECKPOINTS: "true",
    };
    const command = "node_modules/omega-platform/bin/omega-platform.js";
    return run(process.execPath, [command, "rehearse", ...argv, "--stack", "dev"], { cwd: this.project, env });
  }

  async kubectl(namespace: string, ...argv: string[]): Promise<string> {
    const { kubectl } = await provideTools(["kubectl"]);
    return succeeded(run(kubectl, [...this.kubeconfig, "--namespace", namespace, ...argv]));
  }

  /** The deployed Worker in workerd. Only Cloudflare's addresses pass the gateway's NetworkPolicy, so its port is forwarded. */
  async startEdge(): Promise<Edge> {
    const authority = await this.createCertificate();
    const { kubectl: command } = await provideTools(["kubectl"]);
    const port = await freePort();
    const args = [
      ...this.kubeconfig,
      "--namespace=books-gateway",
      "port-forward",
      "deployment/gateway",
      `${port}:${tlsPort}`,
    ];
    const forwarding = new RunningProgram({
      command,
      args,
      folder: this.folder,
      logFile: join(this.folder, "forwarding.log"),
    });
    this.running.push(forwarding);
    await forwarding.until(() => isListening(port));
    const resources = storedResources(this.paths, "six-components/dev").map(({ type, urn, parent, inputs = {} }) => ({
      type,
      name: nameOf(urn),
      parent,
      props: inputs,
    }));
    const edge = new Edge({ resources }, new Gateway("127.0.0.1", port, authority));
    this.running.push(edge);
    await edge.start();
    return edge;
  }

  async remove(): Promise<void> {
    for (const each of this.running) await each.stop();
    await this.rehearse("stop");
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** The Secret that the example leaves to its user. @returns the CA's certificate */
  private async createCertificate(): Promise<string> {
    const authority = new CertificateAuthority(this.folder);
    const { certificate, key } = authority.issue("DNS:*.books.example");
    const secret = {
      apiVersion: "v1",
      kind: "Secret",
      type: "kubernetes.io/tls",
      metadata: { name: "books-certificate" },
      stringData: { "tls.crt": certificate, "tls.key": key },
    };
    const file = join(this.folder, "certificate.yaml");
    writeFileSync(file, stringify(secret), { mode: 0o600 });
    await this.kubectl("books-gateway", "apply", "--filename", file);
    // A forwarding ends at its first refused connection.
    const listeners = ["exec", "deployment/gateway", "--", "/usr/local/bin/pilot-agent", "request", "GET", "listeners"];
    await eventually("the gateway's listener", async () =>
      (await this.kubectl("books-gateway", ...listeners)).includes(`:${tlsPort}`),
    );
    return authority.certificate;
  }
}
