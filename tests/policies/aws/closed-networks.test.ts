import { closedNetworks } from "../../../policies/policies";
import { tables } from "../cases";
import { one } from "../defects";
import { testBroken, testSound } from "../reports";
import { reported } from "../shared-causes";

testBroken([
  [
    "closed-networks",
    "both halves of the internet, in two rules of one group",
    [
      one("aws:ec2/securityGroupRule:SecurityGroupRule", "low", {
        type: "ingress",
        securityGroupId: "sg-1",
        cidrBlocks: ["0.0.0.0/1"],
      }),
      one("aws:vpc/securityGroupIngressRule:SecurityGroupIngressRule", "high", {
        securityGroupId: "sg-1",
        cidrIpv4: "128.0.0.0/1",
      }),
    ],
  ],
]);

testSound([
  [
    "closed-networks",
    "named networks, in two rules of one group",
    ["10.0.0.0/8", "173.245.48.0/20"].map((cidrIpv4) =>
      one("aws:vpc/securityGroupIngressRule:SecurityGroupIngressRule", cidrIpv4, { securityGroupId: "sg-1", cidrIpv4 }),
    ),
  ],
]);

const { finds } = tables("closed-networks");
const rule = (port: number) => ({ protocol: "tcp", fromPort: port, toPort: port, cidrBlocks: ["0.0.0.0/0"] });
const group = (...ingress: object[]) => one("aws:ec2/securityGroup:SecurityGroup", "web", { id: "sg-1", ingress });
const balancer = one("aws:lb/loadBalancer:LoadBalancer", "web", { securityGroups: ["sg-1"] });

finds("the web's port of a load balancer", [group(rule(443)), balancer], "SecurityGroup/web ingress[0].cidrBlocks");
finds(
  "a rule for both versions of IP once",
  [group({ ...rule(22), ipv6CidrBlocks: ["::/0"] })],
  "SecurityGroup/web ingress[0]",
);

test("closed-networks refuses an open web port before it is created", () => {
  expect(closedNetworks.resource?.(group(rule(443)), {}, new Date())).toHaveLength(1);
});

test("a report has one violation for a group's HTTP and HTTPS, and another for each other port", () => {
  const ingress = [80, 22, 443, 5432].map((port) => ({ fromPort: port, toPort: port, cidrBlocks: ["0.0.0.0/0"] }));
  const found = reported("closed-networks", [one("aws:ec2/securityGroup:SecurityGroup", "web", { ingress })]);
  expect(found.map(({ path }) => path)).toEqual([0, 1, 3].map((index) => `ingress[${index}].cidrBlocks`));
});
