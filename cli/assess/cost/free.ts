import type { Resource } from "../design";

const all = "*";

/**
 * AWS resources without a bill of their own, by module. A trail's first copy of management events is free, and so are budgets
 * without actions.
 */
const freeOnAws: Record<string, string> = {
  ...{ acm: all, appautoscaling: all, budgets: all, iam: all, resourcegroups: all, s3: all, sns: all, sqs: all },
  ...{ cloudfront: all, apigateway: all, apigatewayv2: all },
  autoscaling: "attachment lifecycleHook notification policy schedule tag",
  backup: "selection vault vaultLockConfiguration vaultNotifications vaultPolicy",
  cloudtrail: "trail",
  cloudwatch: "eventPermission eventRule eventTarget logMetricFilter logResourcePolicy logStream logSubscriptionFilter",
  dynamodb: "resourcePolicy tableItem tag",
  ec2:
    "customerGateway defaultNetworkAcl defaultRouteTable defaultSecurityGroup defaultSubnet defaultVpc eipAssociation " +
    "egressOnlyInternetGateway internetGateway keyPair launchConfiguration launchTemplate mainRouteTableAssociation " +
    "managedPrefixList networkAcl networkAclRule networkInterface placementGroup route routeTable routeTableAssociation " +
    "securityGroup securityGroupRule subnet tag volumeAttachment vpc vpcDhcpOptions vpcDhcpOptionsAssociation " +
    "vpcEndpointPolicy vpcEndpointRouteTableAssociation vpcEndpointSubnetAssociation vpcPeeringConnection vpnGateway",
  ecr: "lifecyclePolicy repositoryPolicy",
  ecs: "capacityProvider cluster clusterCapacityProviders taskDefinition",
  efs: "accessPoint backupPolicy fileSystemPolicy mountTarget",
  eks: "accessEntry accessPolicyAssociation addon identityProviderConfig podIdentityAssociation",
  elasticache: "parameterGroup subnetGroup user userGroup userGroupAssociation",
  kms: "alias grant keyPolicy",
  lambda: "alias eventSourceMapping functionEventInvokeConfig functionUrl invocation layerVersion permission",
  msk: "clusterPolicy configuration scramSecretAssociation topic",
  rds:
    "clusterParameterGroup clusterRoleAssociation eventSubscription globalCluster optionGroup parameterGroup " +
    "proxyDefaultTargetGroup proxyEndpoint proxyTarget roleAssociation subnetGroup",
  route53: "record",
  secretsmanager: "secretPolicy secretRotation secretVersion",
  ssm: "parameter",
  vpc: "securityGroupEgressRule securityGroupIngressRule",
  wafv2: "ipSet regexPatternSet ruleGroup webAclAssociation webAclLoggingConfiguration",
  ...{ alb: "listener listenerCertificate listenerRule targetGroup targetGroupAttachment" },
  ...{ lb: "listener listenerCertificate listenerRule targetGroup targetGroupAttachment" },
};

/** Included in the plan of a zone or of Workers. */
const freeOnCloudflare =
  "accountMember accountSubscription argoTieredCaching authenticatedOriginPulls authenticatedOriginPullsCertificate " +
  "authenticatedOriginPullsSettings certificatePack customHostnameFallbackOrigin dnsRecord loadBalancerMonitor loadBalancerPool " +
  "notificationPolicy notificationPolicyWebhooks queueConsumer r2BucketCors r2BucketLifecycle r2CustomDomain r2ManagedDomain " +
  "record regionalTieredCache ruleset tieredCache urlNormalizationSettings workerVersion workersCronTrigger workersCustomDomain " +
  "workersDeployment workersKv workersRoute workersScriptSubdomain zone zoneDnssec zoneSetting";

export function isFree({ kind }: Resource): boolean {
  const [provider = "", path = ""] = kind.split(":");
  // Pods and volumes are billed as nodes and disks. Other Kubernetes objects cost nothing.
  if (["kubernetes", "random", "tls", "null", "time", "command", "local"].includes(provider)) return true;
  if (provider === "cloudflare") return freeOnCloudflare.split(" ").includes(path);
  const [module = "", name = ""] = path.split("/");
  const free = provider === "aws" ? freeOnAws[module] : undefined;
  return free === all || (free ?? "").split(" ").includes(name);
}
