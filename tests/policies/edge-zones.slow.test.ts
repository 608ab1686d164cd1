import type { PackConfig } from "../../policies/rules";
import { deprecated, is, places } from "./edge-places";
import { evaluate } from "./evaluate";
import { compliant, mutant, without } from "./fixture";
import { reports } from "./reports";

const placeholder = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

describe("a zone that visitors are served from", () => {
  const edgeOf = (...targets: string[]) => compliant.filter((each) => targets.some((target) => is(target)(each)));

  test.each(["WorkersRoute/shop", "WorkersCustomDomain/flags", "LoadBalancer/api"])("is told by %s", (target) => {
    const bare = edgeOf(target);
    expect(places(bare, "edge-encryption")).toEqual(Array.from({ length: 4 }, () => `${target} zoneId`));
    expect(places(bare, "edge-firewall")).toEqual([`${target} zoneId`, `${target} zoneId`]);
  });

  test("is reported once, whatever serves in it", () => {
    const bare = edgeOf("LoadBalancer/api", "WorkersRoute/shop", "WorkersCustomDomain/flags");
    expect(places(bare, "edge-firewall")).toEqual(["LoadBalancer/api zoneId", "LoadBalancer/api zoneId"]);
    const two = mutant("WorkersRoute/shop", "zoneId", "another", bare);
    expect(places(two, "edge-firewall")).toHaveLength(4);
  });

  test("is not told by a record or a bucket, whose zone may be somebody else's to protect", () => {
    expect(evaluate(edgeOf("DnsRecord/us-east", "R2CustomDomain/assets"))).toEqual([]);
  });

  test("may be known by its name alone, or not yet", () => {
    const bare = edgeOf("WorkersCustomDomain/flags");
    const named = mutant("WorkersCustomDomain/flags", "zoneId", undefined, bare);
    expect(places(named, "edge-firewall")).toHaveLength(2);
    const rules = edgeOf("Ruleset/managed", "Ruleset/limits");
    expect(places([...named, ...rules], "edge-firewall")).toEqual([]);
    const unknown = mutant("WorkersCustomDomain/flags", "zoneId", placeholder, bare);
    expect(places(unknown, "edge-firewall")).toHaveLength(2);
    expect(places([...unknown, ...rules], "edge-firewall")).toEqual([]);
  });

  test("needs no certificate for origins where it has none", () => {
    const own = without("AuthenticatedOriginPulls/regions");
    expect(reports(own, "hidden-origins")).toEqual(["LoadBalancer/api zoneId"]);
    const onlyWorkers = own.filter((each) => !is("LoadBalancer/api")(each) && !is("DnsRecord/us-east")(each));
    expect(evaluate(onlyWorkers)).toEqual([]);
    const withRecord = own.filter((each) => !is("LoadBalancer/api")(each));
    expect(reports(withRecord, "hidden-origins")).toEqual(["WorkersRoute/shop zoneId"]);
    expect(evaluate(mutant("DnsRecord/us-east", "zoneId", "another", withRecord))).toEqual([]);
    const withBalancer = own.filter((each) => !is("DnsRecord/us-east")(each));
    expect(reports(withBalancer, "hidden-origins")).toEqual(["LoadBalancer/api zoneId"]);
    for (const content of ["x.cfargotunnel.com", "100::", "192.0.2.1", placeholder]) {
      expect(evaluate(mutant("DnsRecord/us-east", "content", content, withRecord))).toEqual([]);
    }
  });

  test.each([
    ["AuthenticatedOriginPullsSettings", { zoneId: "zone", enabled: true }],
    ["ZoneSetting", { zoneId: "zone", settingId: "tls_client_auth", value: "on" }],
  ])("may show its certificate by %s", (kind, props) => {
    const own = without("AuthenticatedOriginPulls/regions");
    const type = `cloudflare:index/${kind.charAt(0).toLowerCase()}${kind.slice(1)}:${kind}`;
    const shown = { type, name: "pulls", urn: `urn:pulumi:prod::shop::${type}::pulls`, props };
    expect(evaluate([...own, shown])).toEqual([]);
    const off = { ...shown, props: { ...props, enabled: false, value: "off" } };
    expect(reports([...own, off], "hidden-origins")).toHaveLength(1);
    const another = { ...shown, props: { ...props, zoneId: "another" } };
    expect(reports([...own, another], "hidden-origins")).toHaveLength(1);
  });
});

test.each([
  ["bounded-workers", { maxCpuMilliseconds: 49 }, "limits.cpuMs"],
  ["bounded-workers", { minCompatibilityDate: "2026-07-02" }, "compatibilityDate"],
  ["sealed-bindings", { secretNames: ["REGION"] }, "bindings[1].type"],
])("%s can be told %j", (policy, settings, path) => {
  expect(places(compliant, policy, { [policy]: settings })).toContain(`WorkerVersion/edge ${path}`);
});

test.each([
  ["edge-encryption", { minHstsDays: 366 }, "ZoneSetting/security_header value.strict_transport_security.max_age"],
  ["edge-failover", { minPools: 3 }, "LoadBalancer/api defaultPools"],
  ["edge-health-checks", { maxDetectionSeconds: 130 }, "LoadBalancerMonitor/health interval"],
  ["edge-dead-letters", { maxRetries: 4 }, "QueueConsumer/retries settings.maxRetries"],
  [
    "safe-edge-caching",
    { maxErrorSeconds: 4 },
    "Ruleset/cache rules[0].actionParameters.edgeTtl.statusCodeTtls[1].value",
  ],
])("%s can be told %j", (policy, settings, place) => {
  expect(places(compliant, policy, { [policy]: settings })).toEqual([place]);
});

test.each(["edge-firewall", "edge-dead-letters", "supported-types"])(
  "%s can be lifted from a resource until a day",
  (policy) => {
    const broken = [
      ...mutant("QueueConsumer/retries", "deadLetterQueue", undefined, mutant("Ruleset/limits", "rules", [])),
      ...deprecated("record:Record"),
    ];
    expect(places(broken, policy)).toHaveLength(1);
    const config: PackConfig = {
      [policy]: { exemptions: [{ resource: "*", reason: "moves in June", expires: "2030-06-30" }] },
    };
    const on = (day: string) => evaluate(broken, config, new Date(day)).filter((each) => each.policy === policy);
    expect(on("2030-06-30")).toEqual([]);
    expect(on("2030-07-01")[0]?.message).toContain('"moves in June"');
  },
);
