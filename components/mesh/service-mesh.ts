import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { daemonSetUpdate, releaseArgs, zoneSpread } from "../shared/helm";
import { derived } from "../shared/inputs";
import { ownerAnnotations } from "../kubernetes/owner";
import { withWaitHooks } from "../updates/hooks";
import { meshTelemetryConfig } from "./telemetry";
import { AuthorizationPolicy, MutualTlsMode, PeerAuthentication } from "./istio";

export interface ServiceMeshArgs {
  /** Version of Istio's charts. @default 1.31.6 */
  version?: pulumi.Input<string>;
  /** Whether the control plane has two or more replicas, over zones. @default true */
  highlyAvailable?: pulumi.Input<boolean>;
  /**
   * Requires mutual TLS in all namespaces, and denies requests that no policy allows. False if other applications are in the mesh: then each
   * `MeshNamespace` does it only for itself.
   * @default true
   */
  closed?: boolean;
  /** Namespace of an `Observability` that gets the proxies' traces. @default there are no traces */
  observabilityNamespace?: pulumi.Input<string>;
  /** Name of that `Observability`'s `stack`, if it has one. */
  observedStack?: pulumi.Input<string>;
  /**
   * PriorityClass of istiod, at least as high as the services'. Otherwise they evict it from a full cluster, and then no sidecar starts.
   * @default none
   */
  priorityClassName?: pulumi.Input<string>;
}

const chartRepository = "https://blob.istio.io/istio-release/charts";
export const rootNamespace = "istio-system";

/**
 * Istio in one cluster: its CRDs, control plane and CNI plug-in. By default the whole mesh requires mutual TLS, and denies
 * requests until a policy allows them.
 *
 * @see `Mesh`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { ServiceMesh } from "omega-platform";
 *
 * new ServiceMesh("mesh", { highlyAvailable: true });
 */
export class ServiceMesh extends pulumi.ComponentResource {
  /** Namespace of Istio's control plane, which also has policies for the whole mesh. */
  readonly rootNamespace: pulumi.Output<string>;
  readonly namespace: kubernetes.core.v1.Namespace;
  /** istiod's chart. */
  readonly controlPlane: kubernetes.helm.v3.Release;

  constructor(name: string, args: ServiceMeshArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:ServiceMesh", name, {}, options);
    // renovate: datasource=github-releases depName=istio/istio
    const { version = "1.31.6", highlyAvailable = true, closed = true } = args;

    const namespace = new kubernetes.core.v1.Namespace(
      `${name}-namespace`,
      {
        metadata: {
          name: rootNamespace,
          labels: { "pod-security.kubernetes.io/enforce": "privileged" },
          annotations: ownerAnnotations(),
        },
      },
      { parent: this },
    );

    const release = (chart: string, values: pulumi.Inputs, dependsOn: pulumi.Resource[]) =>
      new kubernetes.helm.v3.Release(
        `${name}-${chart}`,
        {
          name: `istio-${chart}`,
          chart,
          version,
          namespace: namespace.metadata.name,
          repositoryOpts: { repo: chartRepository },
          ...releaseArgs,
          values,
        },
        withWaitHooks(name, { parent: this, dependsOn }),
      );
    const base = release("base", {}, []);
    // The CNI plug-in redirects traffic in place of a privileged init container, so namespaces can enforce "restricted".
    const cni = release(
      "cni",
      {
        ...daemonSetUpdate,
        // A pod that starts on a new node before the plug-in has no mesh. It is deleted, so that another one starts. By default
        // the plug-in repairs the pod, which fails on EKS with Bottlerocket (istio/istio, issue 57332).
        repair: { repairPods: false, deletePods: true },
      },
      [base],
    );
    const controlPlane = release(
      "istiod",
      {
        pilot: {
          cni: { enabled: true },
          autoscaleMin: derived(highlyAvailable, (isRedundant) => (isRedundant ? 2 : 1)),
          topologySpreadConstraints: zoneSpread({ app: "istiod" }),
          env: {
            // The proxy is an init container that keeps running, so a task's pod can end with its task.
            ENABLE_NATIVE_SIDECARS: "true",
            // Until istiod has fetched an issuer's new key, gateways refuse tokens that are signed with it. Default: 20 minutes.
            PILOT_JWT_PUB_KEY_REFRESH_INTERVAL: "1m",
          },
        },
        global: {
          priorityClassName: args.priorityClassName,
          // Without this, namespaces with the standard "restricted" would refuse the proxy's container.
          proxy: { seccompProfile: { type: "RuntimeDefault" } },
        },
        meshConfig: derived([args.observabilityNamespace, args.observedStack], ([observed, stack]) => ({
          outboundTrafficPolicy: { mode: "REGISTRY_ONLY" },
          ...(observed === undefined ? {} : meshTelemetryConfig(observed, stack)),
        })),
      },
      [base, cni],
    );

    if (closed) {
      const policyOptions = { parent: this, dependsOn: [controlPlane] };
      new PeerAuthentication(
        `${name}-mutual-tls`,
        {
          metadata: { name: "default", namespace: namespace.metadata.name },
          spec: { mtls: { mode: MutualTlsMode.Strict } },
        },
        policyOptions,
      );
      new AuthorizationPolicy(
        `${name}-default-deny`,
        { metadata: { name: "default-deny", namespace: namespace.metadata.name }, spec: {} },
        policyOptions,
      );
    }

    this.rootNamespace = namespace.metadata.name;
    this.namespace = namespace;
    this.controlPlane = controlPlane;
    this.registerOutputs({ rootNamespace: this.rootNamespace });
  }
}
