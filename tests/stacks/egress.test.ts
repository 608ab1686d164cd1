import { BlockList, isIPv6 } from "node:net";
import { Bulkhead, Egress } from "../../components";
import { argumentProblems } from "../../components/service/argument-problems";
import { publicNetworks } from "../../components/service/egress";
import { evaluate } from "../policies/evaluate";
import { errorsOf, image, objectOf, objectsOf, planOf } from "./extended";

/** Those of the addresses that are in the networks. Only numbers are compared. */
function within(cidrs: string[], addresses: string[]): string[] {
  const family = (address: string) => (isIPv6(address) ? "ipv6" : "ipv4");
  return addresses.filter((address) => {
    const list = new BlockList();
    for (const [first = "", bits] of cidrs.map((cidr) => cidr.split("/"))) {
      if (family(first) === family(address)) list.addSubnet(first, Number(bits), family(first));
    }
    return list.check(address, family(address));
  });
}

const ipv4 = ["1.1.1.1", "9.255.255.255", "100.128.0.0", "172.32.0.0", "203.0.113.10", "223.255.255.255"];
const closed = [
  ...[
    "0.0.0.1",
    "10.0.0.1",
    "100.64.0.1",
    "100.127.255.255",
    "127.0.0.1",
    "169.254.0.1",
    "172.31.255.255",
    "192.168.0.1",
  ],
  ...["198.19.0.1", "240.240.0.1", "255.255.255.255", "168.63.129.16", "34.118.224.1"],
  ...["::1", "::ffff:10.0.0.1", "64:ff9b::a00:1", "2001:0:a00:1::", "2002:a00:1::", "fd00::1", "fe80::1", "ff02::1"],
];

test("public addresses leave out private, link-local and the cluster's, and IPv6 until its range is known", () => {
  const all = [...ipv4, ...closed, "11.0.0.1", "2001:db8:1::5", "2001:db8:2::5"];
  expect(within(publicNetworks(["11.0.0.0/16"]), all)).toEqual(ipv4);
  expect(within(publicNetworks(["11.0.0.0/16", "2001:db8:1::/48"]), all)).toEqual([...ipv4, "2001:db8:2::5"]);
});

const hooks = { name: "hooks", image, port: "none", egress: "public" };
const jobs = [{ name: "retry", like: "hooks", runs: "@daily" }];
const toPublic = { to: publicNetworks().map((cidr) => ({ ipBlock: { cidr } })), ports: [{ protocol: "TCP" }] };
const bypass = "traffic.sidecar.istio.io/excludeOutboundIPRanges";

test("with a mesh only public addresses bypass the proxy, which still refuses what isn't declared", async () => {
  const other = { name: "other", image, port: "none", externalHosts: [{ host: "a.example" }] };
  const plan = await planOf({ services: [hooks, other], jobs });
  const annotations = (name: string) => objectOf(plan, "Deployment", name).spec.template.metadata.annotations;
  expect(annotations("hooks")[bypass]).toBe(publicNetworks().join(","));
  expect(annotations("other")[bypass]).toBeUndefined();
  expect(objectOf(plan, "Sidecar", "hooks").spec.outboundTrafficPolicy).toEqual({ mode: "REGISTRY_ONLY" });
  for (const name of ["hooks", "retry"])
    expect(objectOf(plan, "NetworkPolicy", `${name}.egress`).spec.egress).toEqual([toPublic]);
  expect(evaluate(plan.resources)).toEqual([]);
});

test("without a mesh a link's host opens no private address, unless it names its block", async () => {
  const hosts = [{ host: "a.example" }, { host: "b.example", cidrBlock: "10.1.0.0/24" }];
  const plan = await planOf(
    { networkPolicy: { enabled: true }, services: [{ ...hooks, links: ["own"] }] },
    { links: { own: { hosts } } },
  );
  expect(objectsOf(plan, "Release")).toEqual([]);
  expect(objectOf(plan, "NetworkPolicy", "hooks.egress").spec.egress.slice(1)).toEqual([
    { to: [{ podSelector: {} }] },
    { to: [{ ipBlock: { cidr: "10.1.0.0/24" } }], ports: [{ port: 443, protocol: "TCP" }] },
    toPublic,
  ]);
  expect(evaluate(plan.resources)).toEqual([]);
});

test("it is refused where it would send plain text, or open a dedicated service", async () => {
  const services = [
    { ...hooks, externalHosts: [{ host: "a.example" }] },
    { ...hooks, name: "cards", isolation: "dedicated" },
  ];
  expect(await errorsOf(planOf({ services }))).toEqual([
    expect.stringMatching(/^services\[0\].externalHosts\[0\].protocol: must be tls with egress public/),
    expect.stringMatching(/^services\[1\].egress: is public, and its isolation is dedicated/),
  ]);
});

test("ranges that leave no public address open nothing", async () => {
  const plan = await planOf({ cluster: { source: "existing", cidrs: ["0.0.0.0/0"] }, services: [hooks] });
  expect(objectOf(plan, "NetworkPolicy", "hooks.egress").spec.egress.slice(1)).toEqual([{ to: [{ podSelector: {} }] }]);
});

test("the component has the same checks", () => {
  const args = { namespace: "a", image, egress: Egress.Public, clusterCidrs: ["10.0.0.0/33", "fd00::/8"] };
  const externalHosts = [{ host: "a.example", bulkhead: Bulkhead.Standard }];
  expect(argumentProblems({ ...args, contract: { externalHosts } }, "hooks").map(({ path }) => path)).toEqual([
    "contract.externalHosts[0].protocol",
    "clusterCidrs[0]",
  ]);
});
