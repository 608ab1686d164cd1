import fc from "fast-check";
import { compareRules, ruleLists, withStoredRules } from "../../../components/builder/order/rules";
import { aclsOf } from "../../../components/events/strimzi/client";
import { TopicRight } from "../../../components/events/event-plan";
import { networkPolicySpec } from "../../../components/service/network-policy";

const names = fc.subarray(["cart", "mail", "stock", "web"]);
const isWithin = (some: string[], all: string[]) => some.every((name) => all.includes(name));

const policyOf = (callers: string[], dependencies: string[]) =>
  networkPolicySpec({
    matchLabels: {},
    port: 8080,
    callers: callers.map((service) => ({ service })),
    dependencies,
    reachesOutside: false,
    toStores: [],
  });

const userOf = (topics: string[]) => ({
  authorization: {
    acls: aclsOf({ topics: topics.map((topic) => ({ topic, rights: [TopicRight.Consume] })), groups: [] }),
  },
});

const objects = {
  "a NetworkPolicy's callers": [ruleLists.NetworkPolicy, (all: string[]) => policyOf(all, ["other"])],
  "a NetworkPolicy's callees": [ruleLists.NetworkPolicy, (all: string[]) => policyOf(["other"], all)],
  "a Sidecar's hosts": [ruleLists.Sidecar, (hosts: string[]) => ({ egress: [{ hosts }] })],
  "a KafkaUser's topics": [ruleLists.KafkaUser, userOf],
  "an IAM policy's resources": [
    ruleLists.RolePolicy,
    (Resource: string[]) => ({ Statement: [{ Effect: "Allow", Action: ["kafka-cluster:ReadData"], Resource }] }),
  ],
} as const;

describe.each(Object.entries(objects))("%s", (_, [lists, objectOf]) => {
  test("grant if a name is added, and revoke if one is removed", () => {
    fc.assert(
      fc.property(names, names, (before, now) => {
        const { grants, revoked } = compareRules(lists, objectOf(before), objectOf(now));
        expect([grants, revoked.length > 0]).toEqual([!isWithin(now, before), !isWithin(before, now)]);
      }),
    );
  });

  test("with the stored rules grant what the old and the new names need, and no more", () => {
    fc.assert(
      fc.property(names, names, (before, now) => {
        const merged = withStoredRules(lists, objectOf(before), objectOf(now));
        const both = objectOf([...new Set([...before, ...now])]);
        expect(compareRules(lists, both, merged)).toEqual({ grants: false, revoked: [] });
      }),
    );
  });
});

test("a revoked ingress rule names its caller, and an egress rule names none", () => {
  const { revoked } = compareRules(ruleLists.NetworkPolicy, policyOf(["web"], ["stock"]), policyOf([], []));
  expect(revoked.map(({ caller }) => caller)).toEqual(["web", undefined]);
});

test("the order of keys and a port's default protocol are no change", () => {
  const stored = {
    ingress: [{ ports: [{ protocol: "TCP", port: 80 }], from: [{ podSelector: {}, namespaceSelector: {} }] }],
  };
  const wanted = { ingress: [{ from: [{ namespaceSelector: {}, podSelector: {} }], ports: [{ port: 80 }] }] };
  expect(compareRules(ruleLists.NetworkPolicy, stored, wanted)).toEqual({ grants: false, revoked: [] });
});

test("a network that may no longer reach the gateway is never kept", () => {
  const from = (...cidrs: string[]) => [{ from: cidrs.map((cidr) => ({ ipBlock: { cidr } })) }];
  const stored = { ingress: from("192.0.2.0/24", "198.51.100.0/24"), egress: policyOf([], ["web"]).egress };
  const wanted = { ingress: from("192.0.2.0/24"), egress: policyOf([], []).egress };
  expect(compareRules(ruleLists.GatewayNetworkPolicy, stored, wanted).grants).toBe(true);
  expect(withStoredRules(ruleLists.GatewayNetworkPolicy, stored, wanted)).toEqual({
    ...stored,
    ingress: wanted.ingress,
  });
});
