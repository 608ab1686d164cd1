import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { Bulkhead, priorityClassName } from "../mesh/bulkheads";
import { restricted, terminationDrainSeconds, zoneSpread } from "../service/pod";
import { containerResources, resourceRequirements, type Size } from "../service/size";
import type { GatewayArgs } from "./gateway-args";
import { isOpen } from "./internet";
import { requestLimits, type RequestLimits } from "./limits";
import type { GatewayWorkload } from "./rate-limiter-access";
import { defaultIdleSeconds, type GatewayRoute, isStream, longestRouteSeconds, streamHours } from "./routes";

/** Port for TLS in the gateway's pods. It needs no privilege. */
export const tlsPort = 8443;

/** Port of the proxy's readiness check. */
export const statusPort = 15021;

/** Labels of a gateway's pods. */
export function gatewayPodLabels(name: string): Record<string, string> {
  return { "app.kubernetes.io/name": name, "gateway.networking.k8s.io/gateway-name": name };
}

/** The gateway's pods and their ServiceAccount, for components that serve only this gateway. */
export function gatewayWorkload(gatewayName = defaultGatewayName): GatewayWorkload {
  return { labels: gatewayPodLabels(gatewayName), serviceAccount: gatewayName };
}

export const defaultGatewayName = "gateway";

export interface ProxyConfigurationArgs {
  routes: GatewayRoute[];
  limits: RequestLimits;
  /** Proxies between the caller and this gateway. */
  trustedProxies: number;
  /** Seconds for running requests to end, after the load balancer sends no more. */
  drainSeconds?: number;
}

/** Number of proxies in front of a gateway that append to `x-forwarded-for`. */
export const proxiesBefore = ({
  trustedProxies,
  sources,
}: Pick<GatewayArgs, "trustedProxies" | "sources">): pulumi.Input<number> =>
  trustedProxies ?? (isOpen(sources) ? 0 : 1);

/**
 * The proxy's own settings. Istio's profile for the edge (since 1.31) also limits streams and windows, merges slashes, and
 * redirects paths with escaped slashes. So services see the path that decided on access.
 */
export function proxyConfiguration(args: ProxyConfigurationArgs) {
  const { routes, limits, trustedProxies, drainSeconds = terminationDrainSeconds } = args;
  const { headerSeconds, requestSeconds } = requestLimits(limits);
  return {
    // Limits hold for each worker thread, so there is one, and more replicas instead.
    concurrency: 1,
    terminationDrainDuration: `${drainSeconds}s`,
    // New rules of access replace the listener. By default the old one would close its streams after 45 s.
    drainDuration: `${streamHours * 3600}s`,
    gatewayTopology: { numTrustedProxies: trustedProxies, forwardClientCertDetails: "SANITIZE" },
    proxyHeaders: { server: { disabled: true }, envoyDebugHeaders: { disabled: true } },
    connectionSettings: {
      profile: "EDGE",
      httpRequestHeadersTimeout: `${headerSeconds}s`,
      // An upload may take hours: see `streamPatches`.
      httpRequestTimeout: routes.some(isStream) ? "0s" : `${requestSeconds}s`,
      // Longer than any route waits for an answer. A value for these routes would restart the pods at some new routes.
      httpStreamIdleTimeout: `${longestRouteSeconds + 5}s`,
      httpIdleTimeout: `${defaultIdleSeconds}s`,
      // Some services read `x_omega_tenant` as the same header.
      httpHeadersWithUnderscoresAction: "HEADERS_WITH_UNDERSCORES_DROP_HEADER",
    },
  };
}

export interface GatewayPodArgs {
  name: string;
  serviceAccountName: pulumi.Input<string>;
  size: Size;
  /** "" for none. @default that of critical services */
  priorityClassName?: string;
  /** Seconds in which the load balancer learns that a replica is leaving, before the replica stops. */
  leavingSeconds: number;
  /** Seconds for running requests to end after that. */
  drainSeconds?: number;
}

/** Istio's injector adds image, arguments and certificates of its own version. */
export function gatewayPodSpec(args: GatewayPodArgs): types.input.core.v1.PodSpec {
  const { name, serviceAccountName, size, leavingSeconds, drainSeconds = terminationDrainSeconds } = args;
  const health = { httpGet: { path: "/healthz/ready", port: statusPort }, periodSeconds: 5, timeoutSeconds: 2 };
  return {
    serviceAccountName,
    automountServiceAccountToken: false,
    priorityClassName: (args.priorityClassName ?? priorityClassName(Bulkhead.Critical)) || undefined,
    terminationGracePeriodSeconds: leavingSeconds + drainSeconds + 20,
    securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
    topologySpreadConstraints: zoneSpread(gatewayPodLabels(name)),
    containers: [
      {
        name: "istio-proxy",
        image: "auto",
        // Without a tag Kubernetes would pull it at each start, and no gateway could start while the registry is down.
        imagePullPolicy: "IfNotPresent",
        ports: [
          { name: "https", containerPort: tlsPort },
          { name: "http-envoy-prom", containerPort: 15090 },
        ],
        resources: resourceRequirements(containerResources(size)),
        securityContext: restricted,
        lifecycle: { preStop: { sleep: { seconds: leavingSeconds } } },
        startupProbe: { ...health, failureThreshold: 30 },
        readinessProbe: { ...health, failureThreshold: 3 },
        // This doesn't check readiness: a restart doesn't help a proxy that still waits for its configuration.
        livenessProbe: { tcpSocket: { port: statusPort }, periodSeconds: 5, timeoutSeconds: 2, failureThreshold: 6 },
      },
    ],
  };
}
