import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked, ifKnown } from "../shared/arguments";
import { derived, withEntries } from "../shared/inputs";
import { unknownIfMissing } from "../shared/missing-values";
import { runError } from "../shared/run-error";
import { blocksOf, parseBlock, vpcPrefixes, zoneNumbers, type ZoneSubnets } from "./address-plan";
import { FlowLogs } from "./flow-logs";
import { keptLogs, type LogKeeping, retentionProblems } from "./log-retention";
import { VpcEndpoints } from "./vpc-endpoints";

export interface NetworkArgs {
  /** IPv4 block of the VPC, from /16 to /20. Blocks of regions that may be peered must not overlap. */
  cidrBlock: pulumi.Input<string>;
  /** Retention and encryption of flow logs. @default 30 days, with CloudWatch's own key */
  flowLogs?: pulumi.Input<LogKeeping>;
  /** AWS services with an interface endpoint. @default those of `VpcEndpoints`. An empty list means none */
  interfaceEndpoints?: string[];
  tags?: pulumi.Input<Record<string, pulumi.Input<string>>>;
}

/**
 * A VPC over three zones: public, private and data subnets, and a NAT gateway in each, so that zones fail independently. Flows
 * are logged, and AWS services have endpoints. Resources without a security group of their own reach nothing.
 *
 * @see `Mesh` with `aws`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { Network } from "omega-platform";
 *
 * new Network("network", { cidrBlock: "10.0.0.0/16" });
 */
export class Network extends pulumi.ComponentResource {
  readonly vpcId: pulumi.Output<string>;
  readonly publicSubnetIds: pulumi.Output<string>[];
  readonly privateSubnetIds: pulumi.Output<string>[];
  /** Without a route to the internet. */
  readonly dataSubnetIds: pulumi.Output<string>[];
  /** Zones of the private subnets, and so of the nodes. */
  readonly zones: pulumi.Output<string>[];
  readonly vpc: aws.ec2.Vpc;

  constructor(name: string, args: NetworkArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:Network", name, {}, checked(`Network "${name}"`, args, networkProblems, options));
    const child = { parent: this };
    const tags = (suffix: string, further: Record<string, string> = {}) =>
      withEntries(args.tags, {
        ...further,
        Name: `${name}-${suffix}`,
      });

    const vpc = new aws.ec2.Vpc(
      `${name}-vpc`,
      { cidrBlock: args.cidrBlock, enableDnsHostnames: true, enableDnsSupport: true, tags: tags("vpc") },
      child,
    );
    const internetGateway = new aws.ec2.InternetGateway(
      `${name}-internet`,
      { vpcId: vpc.id, tags: tags("internet") },
      child,
    );
    const zones = aws.getAvailabilityZonesOutput(
      {
        state: "available",
        filters: [{ name: "opt-in-status", values: ["opt-in-not-required"] }],
        excludeZoneIds: zonesWithoutServices,
      },
      child,
    ).names;

    const routeTable = (
      suffix: string,
      target?: { gatewayId?: pulumi.Input<string>; natGatewayId?: pulumi.Input<string> },
    ) => {
      const table = new aws.ec2.RouteTable(`${name}-${suffix}-routes`, { vpcId: vpc.id, tags: tags(suffix) }, child);
      if (target !== undefined) {
        const route = { routeTableId: table.id, destinationCidrBlock: "0.0.0.0/0", ...target };
        new aws.ec2.Route(`${name}-${suffix}-default-route`, route, child);
      }
      return table;
    };
    const subnet = (kind: keyof ZoneSubnets, zone: number, routes: aws.ec2.RouteTable, role = {}) => {
      const suffix = `${kind}-${zone}`;
      const created = new aws.ec2.Subnet(
        `${name}-${suffix}`,
        {
          vpcId: vpc.id,
          cidrBlock: derived(args.cidrBlock, (block) => blocksOf(block, zone)[kind]),
          availabilityZone: unknownIfMissing(zones).apply((names) => zoneName(names, zone)),
          tags: tags(suffix, role),
        },
        // A zone that AWS opens later must not move existing subnets.
        { ...child, ignoreChanges: ["availabilityZone"] },
      );
      const association = { subnetId: created.id, routeTableId: routes.id };
      new aws.ec2.RouteTableAssociation(`${name}-${suffix}-routes`, association, child);
      return created;
    };

    const publicRoutes = routeTable("public", { gatewayId: internetGateway.id });
    const dataRoutes = routeTable("data");
    const subnets = zoneNumbers.map((zone) => {
      const publicSubnet = subnet("public", zone, publicRoutes, { "kubernetes.io/role/elb": "1" });
      const address = new aws.ec2.Eip(`${name}-nat-${zone}`, { domain: "vpc", tags: tags(`nat-${zone}`) }, child);
      const nat = new aws.ec2.NatGateway(
        `${name}-nat-${zone}`,
        { subnetId: publicSubnet.id, allocationId: address.id, tags: tags(`nat-${zone}`) },
        { ...child, dependsOn: [internetGateway] },
      );
      const privateRoutes = routeTable(`private-${zone}`, { natGatewayId: nat.id });
      const privateSubnet = subnet("private", zone, privateRoutes, { "kubernetes.io/role/internal-elb": "1" });
      return {
        name: privateSubnet.availabilityZone,
        public: publicSubnet.id,
        private: privateSubnet.id,
        data: subnet("data", zone, dataRoutes).id,
        privateRoutes: privateRoutes.id,
      };
    });
    // Without rules. Resources that name no security group are in this one.
    new aws.ec2.DefaultSecurityGroup(
      `${name}-default-security-group`,
      { vpcId: vpc.id, ingress: [], egress: [], tags: tags("default") },
      child,
    );
    const { retentionInDays, kmsKeyId } = keptLogs(args.flowLogs ?? {});
    new FlowLogs(
      `${name}-flow-logs`,
      { vpcId: vpc.id, retentionDays: retentionInDays, keyArn: kmsKeyId, tags: tags("flow-logs") },
      child,
    );
    new VpcEndpoints(
      `${name}-endpoints`,
      {
        vpcId: vpc.id,
        cidrBlock: args.cidrBlock,
        subnetIds: subnets.map((zone) => zone.private),
        routeTableIds: [...subnets.map((zone) => zone.privateRoutes), dataRoutes.id],
        interfaces: args.interfaceEndpoints,
        tags: args.tags,
      },
      child,
    );

    this.vpcId = vpc.id;
    this.publicSubnetIds = subnets.map((zone) => zone.public);
    this.privateSubnetIds = subnets.map((zone) => zone.private);
    this.dataSubnetIds = subnets.map((zone) => zone.data);
    this.zones = subnets.map((zone) => zone.name);
    this.vpc = vpc;
    this.registerOutputs({
      vpcId: this.vpcId,
      publicSubnetIds: this.publicSubnetIds,
      privateSubnetIds: this.privateSubnetIds,
      dataSubnetIds: this.dataSubnetIds,
      zones: this.zones,
    });
  }
}

const networkProblems = ({ cidrBlock, flowLogs }: NetworkArgs): ArgumentProblem[] => [
  ...ifKnown(cidrBlock, blockProblems),
  ...retentionProblems("flowLogs.retentionDays", flowLogs),
];

function blockProblems(cidrBlock: string): ArgumentProblem[] {
  const block = parseBlock(cidrBlock);
  const { largest, smallest } = vpcPrefixes;
  if (block !== undefined && block.prefix >= largest && block.prefix <= smallest) return [];
  const reason = `"${cidrBlock}" must be an IPv4 block from /${largest} to /${smallest}, e.g. 10.0.0.0/16`;
  return [{ path: "cidrBlock", reason }];
}

/** Zones in which EKS' control planes, MSK or RDS Proxy don't run. */
const zonesWithoutServices = ["use1-az3", "usw1-az2", "cac1-az3"];

function zoneName(names: string[], zone: number): string {
  const found = names[zone];
  if (found === undefined) throw runError(`the AWS region has ${names.length} zones, three are needed`);
  return found;
}
