/** A log group that never ends, unless the variable TRANSFORM asks for a transform that sets its retention. */

import "../../policies/enforce";
import * as pulumi from "@pulumi/pulumi";

const withRetention: pulumi.ResourceTransform = ({ name, props, opts }) =>
  name === "audit" ? { props: { ...props, retentionInDays: 30 }, opts } : undefined;

class AwsProvider extends pulumi.ProviderResource {}
class LogGroup extends pulumi.CustomResource {}

const provider = new AwsProvider("aws", "aws", { region: "eu-west-1" });
const transforms = process.env.TRANSFORM === "resource" ? [withRetention] : [];
if (process.env.TRANSFORM === "stack") pulumi.runtime.registerResourceTransform(withRetention);

process.once("beforeExit", () => {
  new LogGroup("aws:cloudwatch/logGroup:LogGroup", "audit", { name: "audit" }, { provider, transforms });
});
