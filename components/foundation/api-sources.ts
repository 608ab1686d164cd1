import * as aws from "@pulumi/aws";
import type * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../shared/arguments";
import { disposable } from "../shared/protection";
import { parseBlock } from "./address-plan";

const securityGroup = /^sg-[0-9a-f]{8,17}$/;

interface RulesArgs {
  sources: string[];
  /** Security group that EKS puts before the private endpoint. By default it admits only the nodes. */
  securityGroupId: pulumi.Output<string>;
  tags: pulumi.Input<aws.Tags>;
}

/** One rule for each source, named after it, so that a new order changes nothing. */
export function openApi(
  name: string,
  { sources, securityGroupId, tags }: RulesArgs,
  options: pulumi.CustomResourceOptions,
): void {
  for (const source of sources) {
    new aws.vpc.SecurityGroupIngressRule(
      `${name}-api-${source.replace("/", "-")}`,
      {
        securityGroupId,
        ipProtocol: "tcp",
        fromPort: 443,
        toPort: 443,
        tags,
        ...(securityGroup.test(source) ? { referencedSecurityGroupId: source } : { cidrIpv4: source }),
        description: "API of Kubernetes",
      },
      { ...options, ...disposable },
    );
  }
}

export function apiSourceProblems(path: string, sources: string[]): ArgumentProblem[] {
  return sources.flatMap((source, index): ArgumentProblem[] => {
    const at = `${path}[${index}]`;
    if (!securityGroup.test(source) && (parseBlock(source)?.prefix ?? 0) < 8) {
      return [
        { path: at, reason: `is "${source}", must be a security group or an IPv4 block from /8, e.g. 10.9.0.0/24` },
      ];
    }
    const first = sources.indexOf(source);
    return first === index ? [] : [{ path: at, reason: `is that of ${path}[${first}]` }];
  });
}
