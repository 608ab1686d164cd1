import { createHash } from "node:crypto";
import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";

/** https://docs.aws.amazon.com/IAM/latest/APIReference/API_CreateRole.html */
const longestName = 64;
const digestLength = 6;

/**
 * An IAM role whose name fits. `pulumi:autonaming` names it `<stack>-<name>-<7 digits>`, so a name that is too long for that is
 * cut, and ends with a digest of the whole.
 */
export function iamRole(name: string, args: aws.iam.RoleArgs, options: pulumi.CustomResourceOptions): aws.iam.Role {
  const room = longestName - `${pulumi.getStack()}--1234567`.length;
  if (name.length <= room) return new aws.iam.Role(name, args, options);
  const digest = createHash("sha256").update(name).digest("hex").slice(0, digestLength);
  const short = name.slice(0, Math.max(0, room - digestLength)) + digest;
  // A project without that pattern may have the role under its long name.
  return new aws.iam.Role(short, args, { ...options, aliases: [{ name }] });
}
