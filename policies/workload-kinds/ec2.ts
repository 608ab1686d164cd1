import { aws, mayShareRegion } from "../resources/aws";
import { ofKind } from "../resources/kubernetes";
import { describeValue, isFilled } from "../resources/requirements";
import type { Resource } from "../resources/resource";
import { type Answer, at, some, textOf, unknown } from "../resources/values";
import { comesFrom, field, inTagList, inTags, nativeTwin, tagOf } from "./fields";
import {
  checkGivenMaximum,
  checkMinimum,
  type Context,
  exempt,
  failed,
  oneOfSeveral,
  passed,
  unknownValue,
  withFixes,
  type WorkloadKind,
} from "./kind";

const attachments = [
  "aws:autoscaling/attachment:Attachment",
  "aws:autoscaling/trafficSourceAttachment:TrafficSourceAttachment",
];

const balancerFields = ["targetGroupArns", "loadBalancers", "loadBalancerNames", "trafficSources"];

function isBehindBalancer(group: Resource, { resources }: Context): Answer {
  const name = textOf(at(group.props, "name"));
  const isAttached = ofKind(resources, ...attachments).some(
    (each) =>
      comesFrom(each, "autoscalingGroupName", group) ||
      (at(each.props, "autoscalingGroupName") === name && mayShareRegion(each, group)),
  );
  const own = balancerFields.map((each) => isFilled(at(group.props, each)));
  return some([isAttached, ...own]);
}

export const autoScalingGroup: WorkloadKind = {
  titles: { "aws:autoscaling/group:Group": "Auto Scaling group" },
  exceptions: inTagList,
  replicas: (group, context) =>
    typeof tagOf(group, "AmazonECSManaged") === "object"
      ? exempt("ECS scales it")
      : withFixes(
          checkMinimum(group, field(group, "minSize"), 0, context),
          (fix) => `${fix}, and maxSize at least as high`,
        ),
  health: (resource, context) => {
    const { path, value } = field(resource, "healthCheckType");
    if (/ELB|VPC_LATTICE/.test(textOf(value))) return passed("load balancer");
    const isBalanced = isBehindBalancer(resource, context);
    if (value === unknown || isBalanced === unknown) return unknownValue;
    if (!isBalanced) return passed("machines only");
    const reason = `${describeValue(value)}, so an instance that fails its load balancer's check isn't replaced`;
    const fix = `set ${path}: ELB, with a healthCheckGracePeriod in which an instance can start`;
    return failed({ resource, path, reason, fix });
  },
  bulkhead: (group, context) => checkGivenMaximum(group, field(group, "maxSize"), context),
};

export const nodeGroup: WorkloadKind = {
  titles: { [aws.nodeGroup]: "EKS node group" },
  exceptions: inTags,
  replicas: (group, context) => {
    const outcome = checkMinimum(group, field(group, "scalingConfig.minSize"), 0, context);
    // A cluster may have one small group in each zone.
    const isAlone = ofKind(context.resources, aws.nodeGroup).length === 1;
    return outcome.status === "failed" && !isAlone ? oneOfSeveral : outcome;
  },
  health: () => passed("machines only"),
  bulkhead: (group, context) => checkGivenMaximum(group, field(group, "scalingConfig.maxSize"), context),
};

export const nativeAutoScalingGroup = nativeTwin(autoScalingGroup, "aws-native:autoscaling:AutoScalingGroup");
