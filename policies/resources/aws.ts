import type { Resource } from "./resource";
import { at, isMissing, list, parsedJson, unknown, type Value } from "./values";

/** AWS types for accounts, networks, clusters and permissions. Those for data are in data-stores.ts. */
export const aws = {
  provider: "pulumi:providers:aws",
  eksCluster: "aws:eks/cluster:Cluster",
  kmsKey: "aws:kms/key:Key",
  vpc: "aws:ec2/vpc:Vpc",
  flowLog: "aws:ec2/flowLog:FlowLog",
  securityGroup: "aws:ec2/securityGroup:SecurityGroup",
  defaultSecurityGroup: "aws:ec2/defaultSecurityGroup:DefaultSecurityGroup",
  securityGroupRule: "aws:ec2/securityGroupRule:SecurityGroupRule",
  ingressRule: "aws:vpc/securityGroupIngressRule:SecurityGroupIngressRule",
  routeTable: "aws:ec2/routeTable:RouteTable",
  route: "aws:ec2/route:Route",
  routeTableAssociation: "aws:ec2/routeTableAssociation:RouteTableAssociation",
  subnetGroup: "aws:rds/subnetGroup:SubnetGroup",
  ec2Instance: "aws:ec2/instance:Instance",
  launchTemplate: "aws:ec2/launchTemplate:LaunchTemplate",
  launchConfiguration: "aws:ec2/launchConfiguration:LaunchConfiguration",
  instanceMetadataDefaults: "aws:ec2/instanceMetadataDefaults:InstanceMetadataDefaults",
  nodeGroup: "aws:eks/nodeGroup:NodeGroup",
  encryptionByDefault: "aws:ebs/encryptionByDefault:EncryptionByDefault",
  loadBalancer: "aws:lb/loadBalancer:LoadBalancer",
  albLoadBalancer: "aws:alb/loadBalancer:LoadBalancer",
  classicLoadBalancer: "aws:elb/loadBalancer:LoadBalancer",
  listener: "aws:lb/listener:Listener",
  albListener: "aws:alb/listener:Listener",
  distribution: "aws:cloudfront/distribution:Distribution",
  lambdaFunction: "aws:lambda/function:Function",
  lambdaPermission: "aws:lambda/permission:Permission",
  ecsTaskDefinition: "aws:ecs/taskDefinition:TaskDefinition",
  ecsService: "aws:ecs/service:Service",
  batchJob: "aws:batch/jobDefinition:JobDefinition",
  codebuildProject: "aws:codebuild/project:Project",
  appRunnerService: "aws:apprunner/service:Service",
  ssmParameter: "aws:ssm/parameter:Parameter",
  scalingTarget: "aws:appautoscaling/target:Target",
  ecrRepository: "aws:ecr/repository:Repository",
  sqsQueuePolicy: "aws:sqs/queuePolicy:QueuePolicy",
  sqsRedrivePolicy: "aws:sqs/redrivePolicy:RedrivePolicy",
  snsTopic: "aws:sns/topic:Topic",
  snsSubscription: "aws:sns/topicSubscription:TopicSubscription",
  eventTarget: "aws:cloudwatch/eventTarget:EventTarget",
  eventSourceMapping: "aws:lambda/eventSourceMapping:EventSourceMapping",
  snsTopicPolicy: "aws:sns/topicPolicy:TopicPolicy",
  ecrRepositoryPolicy: "aws:ecr/repositoryPolicy:RepositoryPolicy",
  secretPolicy: "aws:secretsmanager/secretPolicy:SecretPolicy",
  efsPolicy: "aws:efs/fileSystemPolicy:FileSystemPolicy",
  backupVaultPolicy: "aws:backup/vaultPolicy:VaultPolicy",
  accountPublicAccessBlock: "aws:s3/accountPublicAccessBlock:AccountPublicAccessBlock",
  bucketPublicAccessBlock: "aws:s3/bucketPublicAccessBlock:BucketPublicAccessBlock",
  bucketVersioning: "aws:s3/bucketVersioning:BucketVersioning",
  bucketVersioningV2: "aws:s3/bucketVersioningV2:BucketVersioningV2",
  bucketAcl: "aws:s3/bucketAcl:BucketAcl",
  bucketAclV2: "aws:s3/bucketAclV2:BucketAclV2",
  bucketLogging: "aws:s3/bucketLogging:BucketLogging",
  bucketLoggingV2: "aws:s3/bucketLoggingV2:BucketLoggingV2",
  bucketPolicy: "aws:s3/bucketPolicy:BucketPolicy",
  bucketWebsite: "aws:s3/bucketWebsiteConfiguration:BucketWebsiteConfiguration",
  bucketWebsiteV2: "aws:s3/bucketWebsiteConfigurationV2:BucketWebsiteConfigurationV2",
  iamRole: "aws:iam/role:Role",
  iamPolicy: "aws:iam/policy:Policy",
  iamRolePolicy: "aws:iam/rolePolicy:RolePolicy",
  iamRoleAttachment: "aws:iam/rolePolicyAttachment:RolePolicyAttachment",
  iamUserPolicy: "aws:iam/userPolicy:UserPolicy",
  iamGroupPolicy: "aws:iam/groupPolicy:GroupPolicy",
  iamUserAttachment: "aws:iam/userPolicyAttachment:UserPolicyAttachment",
  iamGroupAttachment: "aws:iam/groupPolicyAttachment:GroupPolicyAttachment",
  iamPolicyAttachment: "aws:iam/policyAttachment:PolicyAttachment",
  backupVault: "aws:backup/vault:Vault",
  backupVaultLock: "aws:backup/vaultLockConfiguration:VaultLockConfiguration",
  backupPlan: "aws:backup/plan:Plan",
  backupSelection: "aws:backup/selection:Selection",
  cloudTrail: "aws:cloudtrail/trail:Trail",
  guardDutyDetector: "aws:guardduty/detector:Detector",
  logGroup: "aws:cloudwatch/logGroup:LogGroup",
  faultInjection: "aws:fis/experimentTemplate:ExperimentTemplate",
  alarm: "aws:cloudwatch/metricAlarm:MetricAlarm",
  podIdentity: "aws:eks/podIdentityAssociation:PodIdentityAssociation",
} as const;

/** A resource's id. It isn't an input, but an output or the end of the ARN. */
export function idOf({ props }: Resource): Value {
  const id = at(props, "id");
  const arn = at(props, "arn");
  if (typeof id === "string" && id !== "") return id;
  return typeof arn === "string" ? (arn.split("/").at(-1) ?? unknown) : unknown;
}

/** Its region, from the property or from its ARN. Without either, only its provider knows it. */
function regionOf({ props }: Resource): string | undefined {
  const [region, arn] = [at(props, "region"), at(props, "arn")];
  if (typeof region === "string" && region !== "") return region;
  return typeof arn === "string" ? arn.split(":")[3] || undefined : undefined;
}

/** Most names in AWS are unique only in their region. False if the two are known to be in different ones. */
export function mayShareRegion(one: Resource, other: Resource): boolean {
  const [first, second] = [regionOf(one), regionOf(other)];
  return first === undefined || second === undefined || first === second;
}

/** IAM accepts one value or a list. */
export function oneOrMore(value: Value): Value[] {
  return Array.isArray(value) ? value : [value];
}

/** The statements of an IAM policy in an input. */
export const statementsIn = ({ props }: Resource, input: string): Value[] => statementsOf(at(props, input));

export const statementsOf = (policy: Value): Value[] => oneOrMore(at(parsedJson(policy), "Statement"));

/** Whether a statement allows everybody. A condition may limit it, so such statements don't count. */
export function isPublicStatement(statement: Value): boolean {
  const principal = at(statement, "Principal");
  const named = at(principal, "AWS");
  const isOpen = principal === "*" || named === "*" || list(named).includes("*");
  return at(statement, "Effect") === "Allow" && isOpen && isMissing(at(statement, "Condition"));
}

/** What the public statements of a policy allow, as a finding's evidence. */
export const publicGrants = (resource: Resource, path: string): Value =>
  statementsIn(resource, path)
    .filter(isPublicStatement)
    .map((statement) =>
      ["Action", "NotAction", "Resource", "NotResource"].flatMap((key) => oneOrMore(at(statement, key))),
    );

/** Fixes for IAM policies. */
export const namedPrincipals = (path: string): string => `list accounts or roles as the Principal in ${path}`;

export const namedActions = (path: string): string =>
  `list each Action, with the ARNs that it is needed for, in ${path}`;
