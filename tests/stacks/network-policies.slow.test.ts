import type { PlannedResource } from "../../cli/plan/plan";
import { planned } from "./planned";

interface Peer {
  ipBlock?: { except?: string[] };
  namespaceSelector?: { matchLabels: Record<string, string> };
  podSelector?: { matchExpressions?: { values: string[] }[] };
}
interface NetworkPolicySpec {
  ingress?: { from?: Peer[] }[];
  egress?: { to?: Peer[] }[];
}
interface HttpRouteSpec {
  rules: { backendRefs: { name: string }[] }[];
}

const stacks = ["saas-dev", "prod-us-east"];

function specsOf<Spec>(resources: PlannedResource[], kind: string): { namespace: string; name: string; spec: Spec }[] {
  return resources
    .filter(({ type }) => type.endsWith(`:${kind}`))
    .map(({ props }) => ({ ...(props.metadata as { namespace: string; name: string }), spec: props.spec as Spec }));
}

test.each(stacks)("%s: the gateway's pods reach every service that a route leads to", async (stack) => {
  const { resources } = await planned(stack);
  const policy = specsOf<NetworkPolicySpec>(resources, "NetworkPolicy").find(({ name }) => name === "gateway");
  const reached = (policy?.spec.egress ?? []).flatMap(({ to = [] }) =>
    to.flatMap(({ namespaceSelector, podSelector }) =>
      (podSelector?.matchExpressions ?? [])
        .flatMap(({ values }) => values)
        .map((name) => `${namespaceSelector?.matchLabels["kubernetes.io/metadata.name"]}/${name}`),
    ),
  );
  const routed = specsOf<HttpRouteSpec>(resources, "HTTPRoute").flatMap(({ namespace, spec }) =>
    spec.rules.flatMap(({ backendRefs }) => backendRefs.map(({ name }) => `${namespace}/${name}`)),
  );
  expect(routed.length).toBeGreaterThan(0);
  expect(new Set(reached)).toEqual(new Set(routed));
});

/** On EKS it would also take away what other rules allow there, such as DNS. */
test.each(stacks)("%s: no rule of a NetworkPolicy has an `except`", async (stack) => {
  const { resources } = await planned(stack);
  const policies = specsOf<NetworkPolicySpec>(resources, "NetworkPolicy");
  const peers = policies.flatMap(({ spec: { ingress = [], egress = [] } }) => [
    ...ingress.flatMap(({ from = [] }) => from),
    ...egress.flatMap(({ to = [] }) => to),
  ]);
  expect(peers.filter(({ ipBlock }) => ipBlock?.except !== undefined)).toEqual([]);
});
