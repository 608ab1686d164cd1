import type * as pulumi from "@pulumi/pulumi";
import { field } from "../shared/inputs";

/** Where in AWS a store is. */
export interface AwsPlacement {
  /** AWS region. */
  region: pulumi.Input<string>;
  /** IPv4 block of the VPC. Nothing outside of it reaches the store. */
  cidrBlock: pulumi.Input<string>;
  vpcId: pulumi.Input<string>;
  /** Three subnets, one in each zone. */
  subnetIds: pulumi.Input<pulumi.Input<string>[]>;
  /** EKS cluster that the services run in. */
  clusterName: pulumi.Input<string>;
}

/** Its fields, also if it is an Output as a whole. */
export const placementFields = (placement: pulumi.Input<AwsPlacement>): AwsPlacement => ({
  region: field(placement, "region"),
  cidrBlock: field(placement, "cidrBlock"),
  vpcId: field(placement, "vpcId"),
  subnetIds: field(placement, "subnetIds"),
  clusterName: field(placement, "clusterName"),
});
