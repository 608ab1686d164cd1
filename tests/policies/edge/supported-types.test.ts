import { stackIn } from "../../../policies/pack/input";
import type { ResourceUnderTest } from "../../../policies/rules";
import { alone, unknown } from "../cases";
import { one } from "../defects";
import { deprecated } from "../edge-places";
import { evaluate } from "../evaluate";
import { testBroken } from "../reports";
import { reported } from "../shared-causes";

test.each([
  ["record:Record", "DnsRecord"],
  ["rateLimit:RateLimit", "Ruleset"],
  ["filter:Filter", "Ruleset"],
  ["firewallRule:FirewallRule", "Ruleset"],
  ["pageRule:PageRule", "Ruleset"],
  ["workerScript:WorkerScript", "WorkerVersion"],
  ["workerDomain:WorkerDomain", "WorkersCustomDomain"],
  ["workerCronTrigger:WorkerCronTrigger", "WorkersCronTrigger"],
  ["managedHeaders:ManagedHeaders", "ManagedTransforms"],
  ["tunnel:Tunnel", "ZeroTrustTunnelCloudflared"],
  ["tunnelConfig:TunnelConfig", "ZeroTrustTunnelCloudflaredConfig"],
  ["workersForPlatformsNamespace:WorkersForPlatformsNamespace", "WorkersForPlatformsDispatchNamespace"],
])("%s is to be %s", (type, next) => {
  const [violation, ...others] = evaluate(deprecated(type));
  expect(others).toEqual([]);
  expect(violation).toMatchObject({ policy: "supported-types", path: "type" });
  expect(violation?.message).toContain(next);
});

const ofType = (type: string): ResourceUnderTest => one(`cloudflare:index/${type}`, "old", {});

testBroken([
  ["supported-types", "a record", [ofType("record:Record")]],
  ["supported-types", "a page rule", [ofType("pageRule:PageRule")]],
]);

test.each([
  ["record:Record", "default_5_43_0", []],
  ["record:Record", "default_6_2_0", ["with version 6 of the provider, replace it with DnsRecord"]],
  ["record:Record", "main", ["with version 6 of the provider, replace it with DnsRecord"]],
  ["filter:Filter", "default_5_43_0", ["replace it with Ruleset"]],
])("%s with the provider %s has the fixes %j", (type, name, fixes) => {
  const resource = { ...ofType(type), provider: `${one("pulumi:providers:cloudflare", name, {}).urn}::id` };
  const found = evaluate([resource]).filter(({ policy }) => policy === "supported-types");
  expect(found.map(({ fix }) => fix)).toEqual(fixes);
});

const record = (props: Record<string, unknown>, name = "www") => one("cloudflare:index/record:Record", name, props);

const ofBothVersions = { content: "192.0.2.1", ttl: 1 };

test.each([
  [{ value: "192.0.2.1", ttl: 1 }, 0],
  [{ ...ofBothVersions, allowOverwrite: true }, 0],
  [{ content: "192.0.2.1" }, 0],
  [{ content: "192.0.2.1", ttl: unknown }, 1],
  [ofBothVersions, 1],
])("without its provider's version, a record with %j has %i violations", (props, count) => {
  expect(evaluate([record(props)], alone("supported-types"))).toHaveLength(count);
});

describe.each([
  ["5.49.1", 0],
  ["6.2.0", 1],
])("with an explicit provider of version %s", (version, count) => {
  const provider = { ...one("pulumi:providers:cloudflare", "main", {}), inputs: { version } };
  const state = { ...record({}), inputs: ofBothVersions, provider: `${provider.urn}::${unknown}` };

  test.each([
    ["a state", { deployment: { resources: [provider, state] } }],
    ["a preview", { steps: [provider, state].map((newState) => ({ op: "create", newState })) }],
    ["a running program", { deployment: { resources: [{ ...state, providerVersion: version }] } }],
  ])(`a record in %s has ${count} violations`, (_, content) => {
    expect(evaluate(stackIn(content).inputs, alone("supported-types"))).toHaveLength(count);
  });
});

test("a report has one violation for each type", () => {
  const stack = [
    record(ofBothVersions),
    record(ofBothVersions, "mail"),
    ofType("pageRule:PageRule"),
    ofType("filter:Filter"),
  ];
  expect(reported("supported-types", stack).map(({ parts }) => parts?.length)).toEqual([2, undefined, undefined]);
});
