import * as pulumi from "@pulumi/pulumi";
import { derived } from "../shared/inputs";
import { disposableByDefault } from "../shared/protection";
import type { StoreEndpoint } from "../shared/store-connection";
import { ServiceEntry, VirtualService } from "./istio";

export interface ExternalStoreArgs {
  /** Name of the mesh namespace whose services use it. Other namespaces don't see it. */
  namespace: pulumi.Input<string>;
  endpoint: StoreEndpoint;
  /**
   * Further TCP ports of that host. Don't give a host a second `ExternalStore` in a namespace: the proxy's DNS would answer
   * with two addresses, of which each has only one of the ports.
   * @default none
   */
  furtherPorts?: pulumi.Input<pulumi.Input<number>[]>;
}

/**
 * A database, cache or broker outside the cluster. Clients encrypt by themselves, and proxies only see connections. They
 * distinguish hosts at one port by SNI. Without it they use the address that their DNS gives to each
 * host (`ISTIO_META_DNS_CAPTURE`, istiod's `PILOT_ENABLE_IP_AUTOALLOCATE`).
 *
 * @see `Service`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { ExternalStore } from "omega-platform";
 *
 * new ExternalStore("orders-database", { namespace: "shop", endpoint: { host: "db.example.com", port: 5432 } });
 */
export class ExternalStore extends pulumi.ComponentResource {
  readonly serviceEntry: ServiceEntry;

  constructor(name: string, args: ExternalStoreArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:ExternalStore", name, {}, disposableByDefault(options));
    const { host, port, startsWithTls = false } = args.endpoint;
    const protocol = startsWithTls ? "TLS" : "TCP";
    const portsOf = <Port>(first: Port, further: readonly Port[]) => [
      { number: first, name: protocol.toLowerCase(), protocol },
      ...further.map((number, index) => ({ number, name: `tcp-${index + 1}`, protocol: "TCP" })),
    ];
    const { furtherPorts = [] } = args;
    // A plain list stays one, so that a preview shows each port that is known.
    const ports = Array.isArray(furtherPorts)
      ? portsOf(port, furtherPorts)
      : derived({ port, furtherPorts }, (known) => portsOf(known.port, known.furtherPorts));
    const metadata = { name, namespace: args.namespace };
    const child = { parent: this };
    this.serviceEntry = new ServiceEntry(
      `${name}-service-entry`,
      {
        metadata,
        spec: {
          hosts: [host],
          ports,
          location: "MESH_EXTERNAL",
          resolution: "DNS",
          exportTo: ["."],
        },
      },
      child,
    );
    if (startsWithTls) {
      new VirtualService(
        `${name}-virtual-service`,
        {
          metadata,
          spec: {
            hosts: [host],
            gateways: ["mesh"],
            tls: [{ match: [{ port, sniHosts: [host] }], route: [{ destination: { host, port: { number: port } } }] }],
            exportTo: ["."],
          },
        },
        child,
      );
    }
    this.registerOutputs({});
  }
}
