import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";
import { packagesEnvironment } from "../../../../cli/rehearsal/cluster/nodes/nodes";
import type { RunningProgram } from "../../../../cli/rehearsal/shared/processes";
import { get } from "../../../../examples/shop/run/http";
import { publishedDefinitions } from "../../../../scripts/definitions/published";
import type { Mesh, MeshObject } from "../../../harness/mesh/mesh";
import { provideTools } from "../../../harness/tools";
import type { Planned } from "../two-regions/planned";
import { kill, type Site } from "../two-regions/site";
import { catalogOf } from "./plans";

const kinds = ["ServiceEntry", "VirtualService", "DestinationRule", "Sidecar"];
const podAddress = "198.18.0.1";
/** istiod gives each external host an address in this block. */
const allocatedBlock = "240.240.0.0/16";
const statusPort = 15_020;

/** Arguments of `env` for a Node program whose traffic is captured. The group is that of capture.nft. */
export const inPod = (...argv: string[]): string[] => [
  "setpriv",
  "--regid=65532",
  "--clear-groups",
  process.execPath,
  ...argv,
];

/** Only for the network of tests/isolated.sh. */
export async function captureTraffic(): Promise<void> {
  const { "node-packages": packages } = await provideTools(["node-packages"]);
  execFileSync("ip", ["address", "add", `${podAddress}/32`, "dev", "lo"]);
  execFileSync("ip", ["route", "add", "local", allocatedBlock, "dev", "lo", "src", podAddress]);
  execFileSync("env", [...packagesEnvironment({ packages }), "nft", "--file", join(__dirname, "capture.nft")]);
}

/** The proxy of `catalog`: Istio's agent with its DNS server, and Envoy. */
export class Sidecar {
  private agent: RunningProgram | undefined;

  constructor(
    private readonly site: Site,
    private readonly mesh: Mesh,
  ) {}

  /** Starts anew, with the plan's routing in place of the earlier one. No object is adapted. */
  async follow(planned: Planned): Promise<void> {
    const { mesh } = this;
    await kill(this.agent);
    mesh.kubectl(`delete ${kinds.join()} --all --namespace shop --wait=false`);
    const objects = kinds.flatMap((kind) => planned.all<MeshObject>(kind));
    mesh.apply(objects.filter(({ metadata }) => metadata.namespace === "shop"));
    await waitFor("addresses of the external hosts", async () => this.areAddressesAllocated(), 120);
    await this.start(JSON.parse(String(catalogOf(planned).annotations["proxy.istio.io/config"])));
  }

  private areAddressesAllocated(): boolean {
    const listed = this.mesh.kubectl("get ServiceEntry --namespace shop --output json");
    const { items } = JSON.parse(listed) as { items: { status?: { addresses?: unknown } }[] };
    return items.every(({ status }) => status?.addresses !== undefined);
  }

  private async start(planned: { proxyMetadata: Record<string, string> }): Promise<void> {
    const tools = await provideTools(["pilot-agent", "envoy", "istio-bootstrap"]);
    const config = {
      ...planned,
      discoveryAddress: `127.0.0.1:${this.mesh.xdsPort}`,
      controlPlaneAuthPolicy: "NONE",
      binaryPath: tools.envoy,
      proxyBootstrapTemplatePath: join(tools["istio-bootstrap"], "tools/packaging/common/envoy_bootstrap.json"),
    };
    // As Istio's injection sets them.
    const environment = {
      ...planned.proxyMetadata,
      PROXY_CONFIG: JSON.stringify(config),
      POD_NAME: "catalog-0",
      POD_NAMESPACE: "shop",
      INSTANCE_IP: podAddress,
      ISTIO_META_CLUSTER_ID: "Kubernetes",
      ISTIO_META_INTERCEPTION_MODE: "REDIRECT",
      ISTIO_META_ISTIO_VERSION: publishedDefinitions.istio.version,
      // Otherwise the agent asks the clouds' metadata servers where it runs.
      CLOUD_PLATFORM: "none",
    };
    this.site.place.file("sidecar/etc/istio/pod/labels", 'app.kubernetes.io/name="catalog"\n');
    this.site.place.folder("sidecar/etc/istio/proxy");
    // The agent needs a CA to start, although no connection to a store has mutual TLS.
    this.site.place.file("sidecar/var/run/secrets/istio/root-cert.pem", this.site.identity.authority);
    const args = ["proxy", "sidecar", "--domain=shop.svc.cluster.local"];
    this.agent = this.site.start({ name: "sidecar", command: tools["pilot-agent"], args, environment });
    const isReady = async () => (await get(statusPort, "/healthz/ready").catch(() => undefined))?.status === 200;
    await this.agent.until(isReady);
  }
}
