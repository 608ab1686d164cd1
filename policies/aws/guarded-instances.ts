import { definePolicy } from "../pack/policy";
import { aws } from "../resources/aws";
import { ofKind } from "../resources/kubernetes";
import { checkRequirements, isOneOf, type Requirement } from "../resources/requirements";
import { at } from "../resources/values";

export const guardedInstances = definePolicy<object>({
  name: "guarded-instances",
  family: "aws",
  principle: "Ω6",
  severity: "high",
  level: "advisory",
  description: "Every EC2 instance requires a token for its metadata service (IMDSv2).",
  protects: "AWS credentials that an attacker gets through a web server on the instance",
  fix: "set metadataOptions.httpTokens to required",
  url: "https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/configuring-instance-metadata-service.html",
  settings: {},
  stack: (resources) => {
    // An account can require a token for all of its instances.
    const defaults = ofKind(resources, aws.instanceMetadataDefaults);
    const isDefault = defaults.some(({ props }) => isOneOf("required")(at(props, "httpTokens")));
    return isDefault ? [] : resources.flatMap((resource) => checkRequirements(resource, requirements));
  },
});

const tokenRequirement: Requirement = [
  "metadataOptions.httpTokens",
  isOneOf("required"),
  "so it may answer without a token, and a flaw in a web server can then reveal the credentials of its role",
  "so an attacker can get the role's credentials through a web server",
];

const requirements = {
  [aws.ec2Instance]: [tokenRequirement],
  [aws.launchTemplate]: [tokenRequirement],
  [aws.launchConfiguration]: [tokenRequirement],
};
