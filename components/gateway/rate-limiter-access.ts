import * as kubernetes from "@pulumi/kubernetes";
import type { types } from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { AuthorizationPolicy } from "../mesh/istio";
import { fromMonitoring, inNamespace, toPlatform } from "../service/network-policy";
import { limitConnections } from "../service/platform-pods";
import { unwrapped } from "../shared/inputs";
import { disposable } from "../shared/protection";
import { limiterName, limiterPorts, type RedisAddress, redisPort } from "./rate-limiter-pod";

/** A gateway whose requests are limited. */
export interface GatewayWorkload {
  /** Labels of its pods. No other pods of the namespace may have them. */
  labels: Record<string, string>;
  /** Name of their ServiceAccount. Only this one may call the limiter. */
  serviceAccount: pulumi.Input<string>;
}

interface LimiterAccessArgs {
  /** Its labels are also those of the limiter's pods. */
  metadata: { name: string; namespace: pulumi.Input<string>; labels: Record<string, string> };
  gateway: pulumi.Input<GatewayWorkload>;
  redis: pulumi.Input<RedisAddress>;
}

const tcp = (port: pulumi.Input<number>) => [{ port, protocol: "TCP" }];
const pods = (matchLabels: pulumi.Input<Record<string, string>>) => [{ podSelector: { matchLabels } }];

function toStore({ podLabels, podNamespace }: RedisAddress): types.input.networking.v1.NetworkPolicyEgressRule {
  if (podLabels === undefined) return {};
  const namespace = podNamespace === undefined ? {} : inNamespace(podNamespace);
  return { to: [{ ...namespace, podSelector: { matchLabels: podLabels } }] };
}

/** Only the gateway may call the limiter, by network and by identity, and the limiter reaches only its store. */
export function limiterAccess(
  name: string,
  { metadata, gateway, redis }: LimiterAccessArgs,
  options: pulumi.CustomResourceOptions,
): void {
  const { namespace, labels } = metadata;
  const gatewayLabels = unwrapped(gateway, (known) => known.labels);
  const account = unwrapped(gateway, (known) => known.serviceAccount);
  const fromGateway = { ...metadata, name: `${limiterName}-from-gateway` };

  limitConnections(
    name,
    metadata,
    {
      ingress: [{ from: pods(gatewayLabels), ports: tcp(limiterPorts.grpc) }, fromMonitoring],
      egress: [
        ...toPlatform,
        // Without labels of the store's pods its address is unknown, so all addresses are allowed at its port.
        unwrapped(redis, (store) => ({ ...toStore(store), ports: tcp(redisPort(store)) })),
      ],
    },
    options,
  );

  // The gateway's own policy doesn't allow the limiter.
  new kubernetes.networking.v1.NetworkPolicy(
    `${name}-gateway-network-policy`,
    {
      metadata: fromGateway,
      spec: {
        podSelector: { matchLabels: gatewayLabels },
        policyTypes: ["Egress"],
        egress: [{ to: pods(labels), ports: tcp(limiterPorts.grpc) }],
      },
    },
    { ...options, ...disposable },
  );

  new AuthorizationPolicy(
    `${name}-from-gateway`,
    {
      metadata: fromGateway,
      spec: {
        selector: { matchLabels: labels },
        action: "ALLOW",
        rules: [
          {
            from: [
              {
                source: {
                  principals: [pulumi.interpolate`cluster.local/ns/${namespace}/sa/${account}`],
                },
              },
            ],
            to: [{ operation: { ports: [String(limiterPorts.grpc)] } }],
          },
        ],
      },
    },
    { ...options, ...disposable },
  );
}
