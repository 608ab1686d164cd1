import { matchesPattern } from "../resources/values";
import type { ResourceUnderTest } from "./policy";

/** Types without properties that a policy could check, such as names and links between other resources. */
const ignoredTypes = [
  "pulumi:*",
  "random:*",
  "time:*",
  "tls:*",
  "kubernetes:admissionregistration.k8s.io/*:ValidatingAdmissionPolicy*",
  "kubernetes:helm.sh/*:Chart",
  "kubernetes:core/*:Secret",
  "kubernetes:core/*:ServiceAccount",
  "kubernetes:core/*:PersistentVolumeClaim",
  "kubernetes:argoproj.io/*",
  "kubernetes:cert-manager.io/*",
  "kubernetes:chaos-mesh.org/*:StatusCheck",
  "kubernetes:eks.amazonaws.com/*",
  "kubernetes:kafka.strimzi.io/*:KafkaRebalance",
  "kubernetes:keda.sh/*:TriggerAuthentication",
  "kubernetes:monitoring.coreos.com/*",
  "kubernetes:scheduling.k8s.io/*",
  "kubernetes:telemetry.istio.io/*",
  "aws:acm/*",
  "aws:backup/selection:Selection",
  "aws:budgets/*",
  "aws:cloudwatch/event*",
  "aws:cloudwatch/logStream:LogStream",
  "aws:ec2/eip:Eip",
  "aws:ec2/*Gateway:*",
  "aws:ec2/subnet:Subnet",
  "aws:ec2/vpcEndpoint:VpcEndpoint",
  "aws:eks/addon:Addon",
  "aws:eks/podIdentityAssociation:PodIdentityAssociation",
  "aws:elasticache/*Group:*",
  "aws:guardduty/detectorFeature:DetectorFeature",
  "aws:iam/group:Group",
  "aws:iam/instanceProfile:InstanceProfile",
  "aws:kinesis/firehoseDeliveryStream:FirehoseDeliveryStream",
  "aws:kms/alias:Alias",
  "aws:lb/targetGroup*",
  "aws:msk/clusterPolicy:ClusterPolicy",
  "aws:msk/replicator:Replicator",
  "aws:rds/eventSubscription:EventSubscription",
  "aws:rds/proxy*",
  "aws:s3/bucketLifecycleConfiguration*",
  "aws:s3/bucketObject*",
  "aws:s3/bucketOwnershipControls:BucketOwnershipControls",
  "aws:secretsmanager/secretVersion:SecretVersion",
  "cloudflare:index/argo*",
  "cloudflare:index/authenticatedOriginPullsCertificate:*",
  "cloudflare:index/botManagement:BotManagement",
  "cloudflare:index/customHostnameFallbackOrigin:*",
  "cloudflare:index/notificationPolicy:NotificationPolicy",
  "cloudflare:index/r2BucketLifecycle:R2BucketLifecycle",
  "cloudflare:index/tieredCache:TieredCache",
  "cloudflare:index/workersCronTrigger:WorkersCronTrigger",
];

/** Whether the report should list the type if no policy checks it. */
export function needsPolicy({ type }: ResourceUnderTest): boolean {
  // The tokens of components have no path. Those of native providers have none either.
  const isComponent = !type.includes("/") && !/^[\w-]+-native:/.test(type);
  return !isComponent && !ignoredTypes.some((pattern) => matchesPattern(pattern, type));
}
