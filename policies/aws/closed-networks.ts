import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { aws, idOf } from "../resources/aws";
import { stores } from "../resources/data-stores";
import { entryForKind, hasReason, ofKind } from "../resources/kubernetes";
import { describeInternet, wholeInternet } from "../resources/networks";
import { asOne } from "../resources/one-cause";
import { isSet, valuesAt } from "../resources/requirements";
import { type Answer, append, at, empty, equal, isMissing, list, some, unknown, type Value } from "../resources/values";

export const closedNetworks = definePolicy<object>({
  name: "closed-networks",
  family: "aws",
  principle: "Ω6",
  severity: "critical",
  description:
    "No security group is open to the internet, the default one allows nothing, and data stores have no route to the internet.",
  protects: "attacks on databases and brokers from the internet, and stolen data that is sent out from them",
  fix: "allow only listed networks or security groups, close the default group, and put data stores into subnets without a default route; if a group must be open, say why in its tag omega-policies/open",
  url: "https://docs.aws.amazon.com/wellarchitected/latest/security-pillar/protecting-networks.html",
  settings: {},
  resource: (resource) => [
    // A rule has no tags. Its group may have a tag with the reason, and only the rule for the stack sees both.
    ...(isSeparateRule(resource) ? [] : checkIngress([resource])),
    ...checkDefaultGroup(resource),
    ...ofKind([resource], aws.nodeGroup).flatMap(checkSshAccess),
  ],
  stack: (resources) => {
    const groups = ofKind(resources, aws.securityGroup).filter(
      ({ props }) => hasReason(at(props, "tags"), "open") !== false,
    );
    const mayBeOpen = (rule: Resource): Answer =>
      some(groups.map((group) => equal(at(rule.props, "securityGroupId"), idOf(group))));
    const open = publicSubnets(resources);
    const rules = ofKind(resources, aws.securityGroupRule, aws.ingressRule).filter(
      (rule) => isSeparateRule(rule) && mayBeOpen(rule) === false,
    );
    return [
      ...rulesByGroup(rules).flatMap(checkIngress),
      ...resources.flatMap((resource) => checkSubnets(resource, open)),
    ];
  },
});

/** For each type the properties with the networks that may connect. */
const ingressPaths: Record<string, readonly string[]> = {
  [aws.securityGroup]: ["ingress[].cidrBlocks", "ingress[].ipv6CidrBlocks"],
  [aws.securityGroupRule]: ["cidrBlocks", "ipv6CidrBlocks"],
  [aws.ingressRule]: ["cidrIpv4", "cidrIpv6"],
};

/** For each type the property with the subnets of a data store. */
const subnetPaths: Record<string, string> = {
  [aws.subnetGroup]: "subnetIds",
  [stores.elasticacheServerless]: "subnetIds",
  [stores.mskCluster]: "brokerNodeGroupInfo.clientSubnets",
};

/** The networks that a resource lets in, with their path. */
function ingressOf(resource: Resource): { resource: Resource; path: string; blocks: Value[] }[] {
  const direction = at(resource.props, "type");
  if (direction === unknown || direction === "egress") return [];
  if (hasReason(at(resource.props, "tags"), "open") !== false) return [];
  return (entryForKind(ingressPaths, resource) ?? [])
    .flatMap((path) => valuesAt(resource.props, path))
    .map(({ path, value }) => ({ resource, path, blocks: Array.isArray(value) ? value : [value] }));
}

/** @param resources a group, or rules of one group: together they may be open, although no single one is */
function checkIngress(resources: readonly Resource[]): Finding[] {
  const places = resources.flatMap(ingressOf);
  const all = wholeInternet(places.flatMap(({ blocks }) => blocks));
  return places.flatMap(({ resource, path, blocks }): Finding[] => {
    const own = wholeInternet(blocks);
    const open = own.length > 0 || !blocks.some((block) => all.some((each) => each === block)) ? own : all;
    const fix = `list the allowed networks in ${path}; if the group must be open, say why in its tag omega-policies/open`;
    const evidence = ["fromPort", "toPort", "protocol", "ipProtocol"].map((key): Value => ({
      [key]: at(resource.props, key),
    }));
    if (open.length === 0) return [];
    // One rule may be open for both versions of IP.
    const rule = /^ingress\[\d+\]/.exec(path)?.[0] ?? "networks";
    const cause = isForWeb(valuesAt(resource.props, rule)[0]?.value) ? `HTTP and HTTPS of ${resource.urn}` : undefined;
    return asOne(rule, [{ resource, path, reason: `has ${describeInternet(open)}`, fix, evidence, cause }]);
  });
}

/** Whether a group serves visitors is one decision, although it takes two rules. */
const isForWeb = (rule: Value): boolean =>
  [80, 443].some((port) => at(rule, "fromPort") === port && at(rule, "toPort") === port);

/** A group whose id isn't known yet could be any, so each of its rules is checked by itself. */
function rulesByGroup(rules: readonly Resource[]): Resource[][] {
  const groups = new Map<Value | Resource, Resource[]>();
  for (const rule of rules) {
    const id = at(rule.props, "securityGroupId");
    append(groups, id === unknown ? rule : id, rule);
  }
  return [...groups.values()];
}

const isSeparateRule = ({ type, props }: Resource): boolean =>
  (type === aws.securityGroupRule || type === aws.ingressRule) && !isMissing(at(props, "securityGroupId"));

/** EKS opens port 22 to the internet if there is a key and no security group for it. */
function checkSshAccess(resource: Resource): Finding[] {
  const access = at(resource.props, "remoteAccess");
  const path = "remoteAccess.sourceSecurityGroupIds";
  const isOpen = isSet(at(access, "ec2SshKey")) && empty(at(access, "sourceSecurityGroupIds")) === true;
  return isOpen && access !== unknown
    ? [
        {
          resource,
          path,
          reason: "is not set, so port 22 of the nodes is open to the internet",
          fix: `set ${path} to the security groups that may log in, or leave remoteAccess out`,
        },
      ]
    : [];
}

function checkDefaultGroup(resource: Resource): Finding[] {
  return ofKind([resource], aws.defaultSecurityGroup)
    .filter(({ props }) => list(at(props, "ingress")).some((rule) => !isMissing(rule)))
    .map(() => ({
      resource,
      path: "ingress",
      evidence: at(resource.props, "ingress"),
      reason: "is not empty, so resources without a security group of their own are open",
      fix: "leave ingress out, and use a separate SecurityGroup for resources that need it",
    }));
}

/** Ids of subnets whose route table leads to the whole internet. */
function publicSubnets(resources: readonly Resource[]): Value[] {
  const destinations = new Map<Value, Value[]>();
  for (const { props } of ofKind(resources, aws.route)) {
    for (const block of destinationsOf(props)) append(destinations, at(props, "routeTableId"), block);
  }
  for (const table of ofKind(resources, aws.routeTable)) {
    for (const block of list(at(table.props, "routes")).flatMap(destinationsOf))
      append(destinations, idOf(table), block);
  }
  const isOpen = (table: Value): boolean =>
    table !== unknown && !isMissing(table) && wholeInternet(destinations.get(table) ?? []).length > 0;
  return ofKind(resources, aws.routeTableAssociation)
    .filter(({ props }) => isOpen(at(props, "routeTableId")))
    .map(({ props }) => at(props, "subnetId"))
    .filter((subnet) => subnet !== unknown && !isMissing(subnet));
}

const destinationsOf = (route: Value): Value[] =>
  ["destinationCidrBlock", "destinationIpv6CidrBlock", "cidrBlock", "ipv6CidrBlock"].map((key) => at(route, key));

function checkSubnets(resource: Resource, open: readonly Value[]): Finding[] {
  const path = entryForKind(subnetPaths, resource);
  if (path === undefined) return [];
  const subnets = list(at(resource.props, ...path.split(".")));
  const found = subnets.filter((subnet) => open.includes(subnet));
  if (found.length === 0) return [];
  const reason = `include ${found.map(String).join(", ")}, whose route table has a route to the internet`;
  return [{ resource, path, reason, fix: `use only subnets without a default route in ${path}` }];
}
