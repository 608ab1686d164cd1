import type { ResourceUnderTest } from "../../policies/rules";
import { type Weakened } from "./reports";

/** A resource of a stack in production as it should be, and what can go wrong with one of its properties. */
export interface Subject {
  type: string;
  good: Record<string, unknown>;
  /** What has to be in the stack beside it. */
  beside?: readonly ResourceUnderTest[];
  /** Policy, property, and values that it must report; undefined is a property that is left out. */
  defects: readonly (readonly [policy: string, path: string, ...values: unknown[]])[];
  /** Other good practice: nothing may be reported. */
  benign?: readonly (readonly [path: string, value: unknown])[];
}

export function one(type: string, name: string, props: Record<string, unknown>): ResourceUnderTest {
  return { type, name, urn: `urn:pulumi:prod-shop::shop::${type}::${name}`, props };
}

const key = "arn:aws:kms:eu-west-1:111122223333:key/shop";
const off = [false, undefined];
const json = (...statements: object[]): string => JSON.stringify({ Version: "2012-10-17", Statement: statements });
const allow = (more: object): string => json({ Effect: "Allow", Action: "s3:GetObject", Resource: "*", ...more });
const openTo = (principal: unknown): string => allow({ Principal: principal });
const everybody = [openTo("*"), openTo({ AWS: "*" }), openTo({ AWS: ["*"] })];
const ours = openTo({ AWS: "arn:aws:iam::111122223333:root" });
const conditional = allow({ Principal: "*", Condition: { StringEquals: { "aws:PrincipalOrgID": "o-1" } } });
const named = (type: string, name: string): readonly ResourceUnderTest[] =>
  ["a", "b"].map((zone) => one(type, `${name}-${zone}`, { clusterIdentifier: name }));

const databases: readonly Subject[] = [
  {
    type: "aws:rds/instance:Instance",
    good: {
      ...{ engine: "postgres", instanceClass: "db.t4g.medium", allocatedStorage: 20, multiAz: true },
      ...{ storageEncrypted: true, backupRetentionPeriod: 14, deletionProtection: true, deleteAutomatedBackups: false },
      ...{ finalSnapshotIdentifier: "last", publiclyAccessible: false, manageMasterUserPassword: true },
    },
    defects: [
      ["encrypted-storage", "storageEncrypted", ...off],
      ["least-privilege", "publiclyAccessible", true],
      ["redundant-stores", "multiAz", ...off],
      ["scheduled-backups", "backupRetentionPeriod", undefined, 0, 1, 6],
      ["kept-data", "deletionProtection", ...off],
      ["kept-data", "skipFinalSnapshot", true],
      ["kept-data", "deleteAutomatedBackups", true, undefined],
    ],
    benign: [
      ["backupRetentionPeriod", 35],
      ["kmsKeyId", key],
      ["iamDatabaseAuthenticationEnabled", true],
      ["skipFinalSnapshot", false],
      ["tags", { "omega-policies/deletable": "filled anew each night" }],
    ],
  },
  // A copy takes its encryption from its source, and has no backups to lose.
  {
    type: "aws:rds/instance:Instance",
    good: { replicateSourceDb: "orders", instanceClass: "db.t4g.medium", skipFinalSnapshot: true },
    defects: [["least-privilege", "publiclyAccessible", true]],
    benign: [["multiAz", true]],
  },
  {
    type: "aws:rds/parameterGroup:ParameterGroup",
    good: { family: "postgres16", parameters: [{ name: "log_connections", value: "1" }] },
    defects: [
      ["encrypted-connections", "parameters", [{ name: "rds.force_ssl", value: "0" }]],
      ["encrypted-connections", "parameters", [{ name: "rds.force_ssl", value: 0, applyMethod: "immediate" }]],
    ].map(([policy, , value]) => [String(policy), "parameters", value] as const),
    benign: [
      ["parameters", undefined],
      ["parameters", [{ name: "rds.force_ssl", value: "1" }]],
      ["family", "oracle-ee-19"],
    ],
  },
  ...["mysql8.0", "mysql8.4", "mariadb10.11"].map((family): Subject => ({
    type: "aws:rds/parameterGroup:ParameterGroup",
    good: { family, parameters: [{ name: "require_secure_transport", value: "1" }] },
    defects: [
      ["encrypted-connections", "parameters", undefined, [], [{ name: "require_secure_transport", value: "0" }]],
    ],
    benign: [["parameters", [{ name: "require_secure_transport", value: "ON" }]]],
  })),
  {
    type: "aws:docdb/cluster:Cluster",
    good: {
      ...{ clusterIdentifier: "carts", storageEncrypted: true, backupRetentionPeriod: 7, deletionProtection: true },
      finalSnapshotIdentifier: "last",
    },
    beside: named("aws:docdb/clusterInstance:ClusterInstance", "carts"),
    defects: [
      ["encrypted-storage", "storageEncrypted", ...off],
      ["scheduled-backups", "backupRetentionPeriod", undefined, 1, 6],
      ["kept-data", "deletionProtection", ...off],
      ["kept-data", "skipFinalSnapshot", true],
      ["redundant-stores", "clusterIdentifier", "baskets"],
    ],
    benign: [
      ["kmsKeyId", key],
      ["backupRetentionPeriod", 35],
    ],
  },
  {
    type: "aws:docdb/clusterParameterGroup:ClusterParameterGroup",
    good: { family: "docdb5.0", parameters: [{ name: "audit_logs", value: "all" }] },
    defects: [["encrypted-connections", "parameters", [{ name: "tls", value: "disabled" }]]],
    benign: [
      ["parameters", undefined],
      ["parameters", [{ name: "tls", value: "tls1.2+" }]],
    ],
  },
  {
    type: "aws:neptune/cluster:Cluster",
    good: {
      ...{ clusterIdentifier: "friends", storageEncrypted: true, backupRetentionPeriod: 7, deletionProtection: true },
      ...{ iamDatabaseAuthenticationEnabled: true, finalSnapshotIdentifier: "last" },
    },
    beside: named("aws:neptune/clusterInstance:ClusterInstance", "friends"),
    defects: [
      ["encrypted-storage", "storageEncrypted", ...off],
      ["encrypted-connections", "iamDatabaseAuthenticationEnabled", ...off],
      ["scheduled-backups", "backupRetentionPeriod", undefined, 1, 6],
      ["kept-data", "deletionProtection", ...off],
      ["kept-data", "skipFinalSnapshot", true],
      ["redundant-stores", "clusterIdentifier", "enemies"],
    ],
    benign: [["kmsKeyArn", key]],
  },
  ...["docdb", "neptune"].map((module): Subject => ({
    type: `aws:${module}/globalCluster:GlobalCluster`,
    good: { globalClusterIdentifier: "all", storageEncrypted: true, deletionProtection: true },
    defects: [
      ["encrypted-storage", "storageEncrypted", ...off],
      ["kept-data", "deletionProtection", ...off],
    ],
  })),
  {
    type: "aws:cognito/userPool:UserPool",
    good: { name: "customers", deletionProtection: "ACTIVE" },
    defects: [["kept-data", "deletionProtection", "INACTIVE", undefined]],
  },
  {
    type: "aws:opensearch/serverlessCollection:ServerlessCollection",
    good: { name: "products" },
    defects: [["redundant-stores", "standbyReplicas", "DISABLED"]],
    benign: [["standbyReplicas", "ENABLED"]],
  },
  {
    type: "aws:neptune/clusterInstance:ClusterInstance",
    good: { clusterIdentifier: "friends", instanceClass: "db.r6g.large" },
    defects: [["least-privilege", "publiclyAccessible", true]],
    benign: [["publiclyAccessible", false]],
  },
  {
    type: "aws:redshift/cluster:Cluster",
    good: {
      ...{ clusterIdentifier: "reports", nodeType: "ra3.large", encrypted: "true", finalSnapshotIdentifier: "last" },
      automatedSnapshotRetentionPeriod: 7,
    },
    defects: [
      ["encrypted-storage", "encrypted", "false", false],
      ["least-privilege", "publiclyAccessible", true],
      ["scheduled-backups", "automatedSnapshotRetentionPeriod", undefined, 0, 1],
      ["kept-data", "skipFinalSnapshot", true],
    ],
    benign: [
      ["encrypted", undefined],
      ["publiclyAccessible", false],
    ],
  },
  {
    type: "aws:dynamodb/table:Table",
    good: { hashKey: "id", pointInTimeRecovery: { enabled: true }, deletionProtectionEnabled: true },
    defects: [
      ["scheduled-backups", "pointInTimeRecovery.enabled", ...off],
      ["kept-data", "deletionProtectionEnabled", ...off],
    ],
    benign: [
      ["billingMode", "PAY_PER_REQUEST"],
      ["serverSideEncryption", { enabled: true }],
      ["ttl", { attributeName: "expires", enabled: true }],
    ],
  },
  {
    type: "aws:memorydb/cluster:Cluster",
    good: { aclName: "shop", nodeType: "db.t4g.small", numReplicasPerShard: 1, snapshotRetentionLimit: 7 },
    defects: [
      ["encrypted-connections", "tlsEnabled", false],
      ["encrypted-connections", "aclName", "open-access"],
      ["redundant-stores", "numReplicasPerShard", 0],
      ["scheduled-backups", "snapshotRetentionLimit", undefined, 0, 1],
    ],
    benign: [
      ["tlsEnabled", true],
      ["numReplicasPerShard", undefined],
    ],
  },
];

const caches: readonly Subject[] = [
  {
    type: "aws:elasticache/cluster:Cluster",
    good: { engine: "memcached", numCacheNodes: 2, azMode: "cross-az", transitEncryptionEnabled: true },
    defects: [
      ["encrypted-connections", "transitEncryptionEnabled", ...off],
      ["redundant-stores", "numCacheNodes", 1],
      ["redundant-stores", "azMode", "single-az", undefined],
      ["redundant-stores", "engine", "redis", "valkey"],
    ],
    benign: [["numCacheNodes", 6]],
  },
  // What belongs to a group has all of this from it.
  {
    type: "aws:elasticache/cluster:Cluster",
    good: { replicationGroupId: "sessions" },
    defects: [],
    benign: [["engine", "redis"]],
  },
  {
    type: "aws:dax/cluster:Cluster",
    good: { replicationFactor: 3, serverSideEncryption: { enabled: true }, clusterEndpointEncryptionType: "TLS" },
    defects: [
      ["encrypted-storage", "serverSideEncryption.enabled", ...off],
      ["encrypted-connections", "clusterEndpointEncryptionType", "NONE", undefined],
      ["redundant-stores", "replicationFactor", 1],
    ],
    benign: [["replicationFactor", 2]],
  },
];

const search: readonly Subject[] = ["opensearch", "elasticsearch"].flatMap((module): Subject[] => [
  {
    type: `aws:${module}/domain:Domain`,
    good: {
      encryptAtRest: { enabled: true },
      nodeToNodeEncryption: { enabled: true },
      domainEndpointOptions: { enforceHttps: true, tlsSecurityPolicy: "Policy-Min-TLS-1-2-PFS-2023-10" },
      clusterConfig: { instanceCount: 3, zoneAwarenessEnabled: true },
      vpcOptions: { subnetIds: ["subnet-a", "subnet-b"] },
      accessPolicies: everybody[1],
    },
    defects: [
      ["encrypted-storage", "encryptAtRest.enabled", ...off],
      ["encrypted-connections", "nodeToNodeEncryption.enabled", ...off],
      ["encrypted-connections", "domainEndpointOptions.enforceHttps", ...off],
      ["encrypted-connections", "domainEndpointOptions.tlsSecurityPolicy", "Policy-Min-TLS-1-0-2019-07", undefined],
      ["redundant-stores", "clusterConfig.zoneAwarenessEnabled", ...off],
      ["redundant-stores", "clusterConfig.instanceCount", 1, undefined],
    ],
    benign: [
      ["accessPolicies", ours],
      ["advancedSecurityOptions", { enabled: true }],
      ["encryptAtRest.kmsKeyId", key],
    ],
  },
  {
    type: `aws:${module}/domain:Domain`,
    good: {
      encryptAtRest: { enabled: true },
      nodeToNodeEncryption: { enabled: true },
      domainEndpointOptions: { enforceHttps: true, tlsSecurityPolicy: "Policy-Min-TLS-1-2-2019-07" },
      clusterConfig: { instanceCount: 2, zoneAwarenessEnabled: true },
      accessPolicies: ours,
    },
    defects: [["least-privilege", "accessPolicies", ...everybody]],
    benign: [["accessPolicies", conditional]],
  },
]);

const block = {
  ...{ blockPublicAcls: true, blockPublicPolicy: true, ignorePublicAcls: true, restrictPublicBuckets: true },
};
const blocked = one("aws:s3/bucketPublicAccessBlock:BucketPublicAccessBlock", "files", { bucket: "files", ...block });
const versioned = one("aws:s3/bucketVersioningV2:BucketVersioningV2", "files", {
  bucket: "files",
  versioningConfiguration: { status: "Enabled" },
});
const sealed = { applyServerSideEncryptionByDefault: { sseAlgorithm: "aws:kms", kmsMasterKeyId: key } };
const encrypted = one(
  "aws:s3/bucketServerSideEncryptionConfigurationV2:BucketServerSideEncryptionConfigurationV2",
  "files",
  { bucket: "files", rules: [sealed] },
);
const shownAcls = ["public-read", "public-read-write", "authenticated-read"];

const files: readonly Subject[] = [
  {
    type: "aws:s3/bucketV2:BucketV2",
    good: { bucket: "files" },
    beside: [blocked, versioned, encrypted],
    defects: [
      ["kept-data", "forceDestroy", true],
      ["private-buckets", "acl", ...shownAcls],
    ],
    benign: [
      ["acl", "private"],
      ["acl", "log-delivery-write"],
    ],
  },
  {
    type: "aws:s3/bucketV2:BucketV2",
    good: {
      bucket: "files",
      versionings: [{ enabled: true }],
      serverSideEncryptionConfigurations: [
        {
          rules: [{ applyServerSideEncryptionByDefaults: [{ sseAlgorithm: "aws:kms", kmsMasterKeyId: key }] }],
        },
      ],
    },
    beside: [blocked],
    defects: [
      ["private-buckets", "versionings", [], [{ enabled: false }]],
      ["encrypted-storage", "serverSideEncryptionConfigurations", undefined, []],
    ],
    benign: [["lifecycleRules", [{ enabled: true }]]],
  },
  {
    type: versioned.type,
    good: versioned.props,
    defects: [["private-buckets", "versioningConfiguration.status", "Suspended", "Disabled", undefined]],
  },
  {
    type: encrypted.type,
    good: encrypted.props,
    defects: [["encrypted-storage", "rules[0].applyServerSideEncryptionByDefault.kmsMasterKeyId", undefined, ""]],
  },
  ...["BucketAcl", "BucketAclV2"].map((name): Subject => ({
    type: `aws:s3/${name[0]?.toLowerCase()}${name.slice(1)}:${name}`,
    good: { bucket: "files", acl: "private" },
    defects: [["private-buckets", "acl", ...shownAcls]],
    benign: [["acl", "bucket-owner-full-control"]],
  })),
  {
    type: "aws:s3/bucketPolicy:BucketPolicy",
    good: { bucket: "files", policy: ours },
    defects: [["private-buckets", "policy", ...everybody, JSON.parse(everybody[0] ?? "")]],
    benign: [
      ["policy", conditional],
      ["policy", json({ Effect: "Deny", Principal: "*", Action: "s3:*", Resource: "*" })],
      ["policy", openTo({ Service: "cloudfront.amazonaws.com" })],
    ],
  },
  {
    type: "aws:s3/accountPublicAccessBlock:AccountPublicAccessBlock",
    good: block,
    defects: Object.keys(block).map((path) => ["private-buckets", path, ...off] as const),
  },
  {
    type: "aws:efs/fileSystem:FileSystem",
    good: { encrypted: true, arn: "arn:aws:elasticfilesystem:eu-west-1:111122223333:file-system/fs-1" },
    beside: [
      one("aws:efs/backupPolicy:BackupPolicy", "uploads", {
        fileSystemId: "fs-1",
        backupPolicy: { status: "ENABLED" },
      }),
    ],
    defects: [
      ["encrypted-storage", "encrypted", ...off],
      ["redundant-stores", "availabilityZoneName", "eu-west-1a"],
      ["scheduled-backups", "arn", "arn:aws:elasticfilesystem:eu-west-1:111122223333:file-system/fs-2"],
    ],
    benign: [
      ["kmsKeyId", key],
      ["lifecyclePolicies", [{ transitionToIa: "AFTER_30_DAYS" }]],
    ],
  },
  {
    type: "aws:ebs/volume:Volume",
    good: { availabilityZone: "eu-west-1a", size: 10, encrypted: true },
    defects: [["encrypted-storage", "encrypted", ...off]],
    benign: [["kmsKeyId", key]],
  },
];

const queues: readonly Subject[] = [
  {
    type: "aws:sqs/queue:Queue",
    good: {
      name: "orders",
      redrivePolicy: JSON.stringify({ deadLetterTargetArn: "arn:aws:sqs:::orders-dlq", maxReceiveCount: 5 }),
    },
    beside: [one("aws:sqs/queue:Queue", "orders-dlq", { name: "orders-dlq", messageRetentionSeconds: 1_209_600 })],
    defects: [
      ["dead-letters", "redrivePolicy", undefined],
      ["encrypted-storage", "sqsManagedSseEnabled", false],
      ["least-privilege", "policy", ...everybody],
    ],
    benign: [
      ["policy", ours],
      ["policy", conditional],
      ["sqsManagedSseEnabled", true],
    ],
  },
  ...[
    ["aws:sqs/queuePolicy:QueuePolicy", { queueUrl: "orders" }],
    ["aws:sns/topicPolicy:TopicPolicy", { arn: "orders" }],
    ["aws:sns/topic:Topic", { name: "orders" }],
    ["aws:ecr/repositoryPolicy:RepositoryPolicy", { repository: "orders" }],
    ["aws:secretsmanager/secretPolicy:SecretPolicy", { secretArn: "orders" }],
    ["aws:efs/fileSystemPolicy:FileSystemPolicy", { fileSystemId: "fs-1" }],
    ["aws:backup/vaultPolicy:VaultPolicy", { backupVaultName: "orders" }],
  ].map(([type, props]): Subject => ({
    type: String(type),
    good: { ...Object(props), policy: ours },
    defects: [["least-privilege", "policy", ...everybody]],
    benign: [["policy", conditional]],
  })),
  {
    type: "aws:kinesis/stream:Stream",
    good: { shardCount: 2, encryptionType: "KMS", kmsKeyId: "alias/aws/kinesis" },
    defects: [["encrypted-storage", "encryptionType", "NONE", undefined]],
  },
  {
    type: "aws:mq/broker:Broker",
    good: { engineType: "RabbitMQ", deploymentMode: "CLUSTER_MULTI_AZ" },
    defects: [
      ["least-privilege", "publiclyAccessible", true],
      ["redundant-stores", "deploymentMode", "SINGLE_INSTANCE", undefined],
    ],
    benign: [["deploymentMode", "ACTIVE_STANDBY_MULTI_AZ"]],
  },
  {
    type: "aws:secretsmanager/secret:Secret",
    good: { name: "shop" },
    defects: [["kept-data", "recoveryWindowInDays", 0]],
    benign: [["recoveryWindowInDays", 7]],
  },
];

const open = one("aws:lb/loadBalancer:LoadBalancer", "shop", { internal: false, arn: "arn:shop" });
const forward = [{ type: "forward", targetGroupArn: "arn:pods" }];
const toHttps = [{ type: "redirect", redirect: { protocol: "HTTPS", statusCode: "HTTP_301" } }];
const toHttp = [{ type: "redirect", redirect: { protocol: "HTTP", host: "www.example.com", statusCode: "HTTP_301" } }];
const recent = "ELBSecurityPolicy-TLS13-1-2-2021-06";
const oldPolicies = [
  "ELBSecurityPolicy-2016-08",
  "ELBSecurityPolicy-TLS-1-1-2017-01",
  "ELBSecurityPolicy-TLS13-1-0-2021-06",
];

const doors: readonly Subject[] = [
  ...["lb", "alb"].flatMap((module): Subject[] => [
    {
      type: `aws:${module}/listener:Listener`,
      good: { loadBalancerArn: "arn:shop", port: 443, protocol: "HTTPS", sslPolicy: recent, defaultActions: forward },
      beside: [open],
      defects: [
        ["encrypted-listeners", "sslPolicy", ...oldPolicies, undefined],
        ["encrypted-listeners", "protocol", "HTTP"],
      ],
      benign: [["sslPolicy", "ELBSecurityPolicy-TLS13-1-3-2021-06"]],
    },
    {
      type: `aws:${module}/listener:Listener`,
      good: { loadBalancerArn: "arn:shop", port: 80, protocol: "HTTP", defaultActions: toHttps },
      beside: [open],
      defects: [["encrypted-listeners", "defaultActions", forward, toHttp]],
      benign: [["defaultActions", [{ type: "fixed-response", fixedResponse: { contentType: "text/plain" } }]]],
    },
    {
      type: `aws:${module}/listener:Listener`,
      good: { loadBalancerArn: "arn:inside", port: 80, protocol: "HTTP", defaultActions: forward },
      beside: [one("aws:lb/loadBalancer:LoadBalancer", "inside", { internal: true, arn: "arn:inside" }), open],
      defects: [["encrypted-listeners", "loadBalancerArn", "arn:shop"]],
    },
  ]),
  {
    type: "aws:elb/loadBalancer:LoadBalancer",
    good: { listeners: [{ lbPort: 443, lbProtocol: "https", instancePort: 80, instanceProtocol: "http" }] },
    defects: [["encrypted-listeners", "listeners[0].lbProtocol", "http", "HTTP"]],
    benign: [["listeners[0].lbProtocol", "ssl"]],
  },
  {
    type: "aws:cloudfront/distribution:Distribution",
    good: {
      defaultCacheBehavior: { viewerProtocolPolicy: "redirect-to-https" },
      orderedCacheBehaviors: [{ viewerProtocolPolicy: "https-only" }],
      viewerCertificate: { acmCertificateArn: "arn:certificate", minimumProtocolVersion: "TLSv1.2_2021" },
      origins: [{ domainName: "shop.example.com", customOriginConfig: { originProtocolPolicy: "https-only" } }],
    },
    defects: [
      ["encrypted-listeners", "defaultCacheBehavior.viewerProtocolPolicy", "allow-all"],
      ["encrypted-listeners", "orderedCacheBehaviors[0].viewerProtocolPolicy", "allow-all"],
      ["encrypted-listeners", "viewerCertificate.minimumProtocolVersion", "TLSv1", "TLSv1.1_2016", "SSLv3", undefined],
      ["encrypted-listeners", "origins[0].customOriginConfig.originProtocolPolicy", "http-only"],
    ],
    benign: [
      ["viewerCertificate", { cloudfrontDefaultCertificate: true }],
      ["viewerCertificate.minimumProtocolVersion", "TLSv1.3_2025"],
      [
        "origins",
        [
          {
            domainName: "files.s3-website-eu-west-1.amazonaws.com",
            customOriginConfig: { originProtocolPolicy: "http-only" },
          },
        ],
      ],
    ],
  },
  ...["networking.k8s.io/v1", "extensions/v1beta1"].map((version): Subject => ({
    type: `kubernetes:${version}:Ingress`,
    good: {
      metadata: { name: "shop", namespace: "shop" },
      spec: {
        ingressClassName: "nginx",
        tls: [{ hosts: ["shop.example.com"], secretName: "shop-tls" }],
        rules: [{ host: "shop.example.com", http: { paths: [{ path: "/" }] } }],
      },
    },
    defects: [
      ["encrypted-listeners", "spec.tls", undefined, []],
      ["encrypted-listeners", "spec.rules[0].host", "api.example.com"],
    ],
    benign: [
      ["spec.tls", [{ hosts: ["*.example.com"], secretName: "all" }]],
      ["spec.tls", [{ secretName: "all" }]],
      [
        "",
        {
          metadata: { annotations: { "alb.ingress.kubernetes.io/certificate-arn": "arn:certificate" } },
          spec: { ingressClassName: "alb" },
        },
      ],
      ["", { metadata: {}, spec: { ingressClassName: "alb", rules: [{ host: "inside.example.com" }] } }],
    ],
  })),
];

const administrators = ["AdministratorAccess", "PowerUserAccess", "IAMFullAccess"].map(
  (name) => `arn:aws:iam::aws:policy/${name}`,
);
const reading = allow({});
const excessive = [
  allow({ Action: "*" }),
  allow({ Action: ["s3:GetObject", "iam:*"] }),
  allow({ Action: undefined, NotAction: "iam:*" }),
  allow({ Action: "*", Condition: { Bool: { "aws:SecureTransport": "true" } } }),
];
const tagged = allow({ Action: "ec2:*", Condition: { StringEquals: { "aws:ResourceTag/team": "shop" } } });

const rights: readonly Subject[] = [
  ...["user", "group"].flatMap((who): Subject[] => {
    const kind = `${who[0]?.toUpperCase()}${who.slice(1)}`;
    return [
      {
        type: `aws:iam/${who}Policy:${kind}Policy`,
        good: { [who]: "deployer", policy: reading },
        defects: [["bounded-roles", "policy", ...excessive]],
        benign: [
          ["policy", tagged],
          ["policy", json({ Effect: "Deny", Action: "*", Resource: "*" })],
        ],
      },
      {
        type: `aws:iam/${who}PolicyAttachment:${kind}PolicyAttachment`,
        good: { [who]: "deployer", policyArn: "arn:aws:iam::aws:policy/ReadOnlyAccess" },
        defects: [["bounded-roles", "policyArn", ...administrators]],
        benign: [["policyArn", "arn:aws:iam::111122223333:policy/deployer"]],
      },
    ];
  }),
  {
    type: "aws:iam/policyAttachment:PolicyAttachment",
    good: { users: ["deployer"], policyArn: "arn:aws:iam::aws:policy/ReadOnlyAccess" },
    defects: [["bounded-roles", "policyArn", ...administrators]],
  },
  {
    type: "kubernetes:rbac.authorization.k8s.io/v1:ClusterRole",
    good: { metadata: { name: "reader" }, rules: [{ apiGroups: [""], resources: ["pods"], verbs: ["get", "list"] }] },
    defects: [
      ["bounded-roles", "rules[0]", { apiGroups: ["*"], resources: ["*"], verbs: ["*"] }],
      ["bounded-roles", "rules[0]", { apiGroups: ["", "*"], resources: ["*"], verbs: ["get", "*"] }],
    ],
    benign: [["rules[0]", { apiGroups: ["*"], resources: ["*"], verbs: ["get", "list", "watch"] }]],
  },
  {
    type: "kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding",
    good: {
      roleRef: { kind: "ClusterRole", name: "view" },
      subjects: [{ kind: "ServiceAccount", name: "dashboard", namespace: "tools" }],
    },
    defects: [
      ["bounded-roles", "roleRef.name", "cluster-admin"],
      ["bounded-roles", "subjects[0]", { kind: "Group", name: "system:unauthenticated" }],
      ["bounded-roles", "subjects[0]", { kind: "User", name: "system:anonymous" }],
    ],
    benign: [["", { roleRef: { name: "cluster-admin" }, subjects: [{ kind: "Group", name: "platform-team" }] }]],
  },
  {
    type: "aws:lambda/permission:Permission",
    good: { action: "lambda:InvokeFunction", principal: "sns.amazonaws.com", sourceArn: "arn:topic" },
    defects: [],
    benign: [["principal", "*"]],
  },
  {
    type: "aws:lambda/permission:Permission",
    good: { action: "lambda:InvokeFunction", principal: "111122223333" },
    defects: [["least-privilege", "principal", "*"]],
  },
];

const secretValues: readonly (readonly [name: string, value: string])[] = [
  ["DB_PASSWORD", "correct-horse"],
  ["apiKey", "k-123456"],
  ["SESSION_SECRET", "s3cr3t"],
  ["GITHUB_TOKEN", "ghp_x"],
  ["DATABASE", "postgres://shop:hush@db.example.com/shop"],
  ["AWS", "AKIAABCDEFGHIJKLMNOP"],
  ["CERTIFICATE", "-----BEGIN RSA PRIVATE KEY-----\nMII"],
];
const references: readonly (readonly [name: string, value: string])[] = [
  ["DB_PASSWORD_FILE", "/run/secrets/db"],
  ["DB_SECRET_ARN", "arn:aws:secretsmanager:eu-west-1:111122223333:secret:db"],
  ["TOKEN_TTL", "3600"],
  ["CACHE", "redis://:$(CACHE_PASSWORD)@cache:6379"],
  ["PASSWORD_LOGIN_ENABLED", "true"],
];
const definitions = (change: object): string =>
  JSON.stringify([{ name: "app", image: "registry.example.com/app:1.2.3", ...change }]);

const compute: readonly Subject[] = [
  {
    type: "aws:lambda/function:Function",
    good: { runtime: "nodejs22.x", reservedConcurrentExecutions: 20, environment: { variables: { STAGE: "prod" } } },
    defects: secretValues.map(([name, value]) => ["sealed-bindings", `environment.variables.${name}`, value] as const),
    benign: references.map(([name, value]) => [`environment.variables.${name}`, value] as const),
  },
  {
    type: "aws:ecs/taskDefinition:TaskDefinition",
    good: { family: "app", memory: "512", networkMode: "awsvpc", containerDefinitions: definitions({}) },
    defects: [
      ...secretValues.map(
        ([name, value]) =>
          ["sealed-bindings", "containerDefinitions", definitions({ environment: [{ name, value }] })] as const,
      ),
      ["pinned-images", "containerDefinitions", definitions({ image: "app" }), definitions({ image: "app:latest" })],
      ["host-access", "containerDefinitions", definitions({ privileged: true })],
      ["host-access", "networkMode", "host"],
      ["host-access", "pidMode", "host"],
      ["host-access", "ipcMode", "host"],
      ["host-access", "volumes", [{ name: "docker", hostPath: "/var/run/docker.sock" }]],
    ].map(([policy, path, ...values]) => [String(policy), String(path), ...values] as const),
    benign: [
      ["networkMode", "bridge"],
      ["volumes", [{ name: "data", efsVolumeConfiguration: { fileSystemId: "fs-1" } }]],
      ["containerDefinitions", definitions({ secrets: [{ name: "DB_PASSWORD", valueFrom: "arn:secret" }] })],
    ],
  },
  {
    type: "aws:batch/jobDefinition:JobDefinition",
    good: { type: "container", containerProperties: JSON.stringify({ image: "registry.example.com/report:1.2.3" }) },
    defects: secretValues.map(
      ([name, value]) =>
        ["sealed-bindings", "containerProperties", JSON.stringify({ environment: [{ name, value }] })] as const,
    ),
  },
  {
    type: "aws:codebuild/project:Project",
    good: { environment: { environmentVariables: [{ name: "STAGE", value: "prod" }] } },
    defects: secretValues.map(
      ([name, value]) => ["sealed-bindings", "environment.environmentVariables[0]", { name, value }] as const,
    ),
    benign: [
      ["environment.environmentVariables[0]", { name: "DB_PASSWORD", value: "shop/db", type: "SECRETS_MANAGER" }],
    ],
  },
  {
    type: "aws:apprunner/service:Service",
    good: { sourceConfiguration: { imageRepository: { imageConfiguration: { runtimeEnvironmentVariables: {} } } } },
    defects: secretValues.map(
      ([name, value]) =>
        [
          "sealed-bindings",
          `sourceConfiguration.imageRepository.imageConfiguration.runtimeEnvironmentVariables.${name}`,
          value,
        ] as const,
    ),
  },
  {
    type: "aws:ssm/parameter:Parameter",
    good: { name: "/shop/db-password", type: "SecureString", value: "correct-horse" },
    defects: [["sealed-bindings", "type", "String"]],
    benign: [["", { name: "/shop/stage", type: "String", value: "prod" }]],
  },
  {
    type: "aws:ecs/service:Service",
    good: { desiredCount: 2, loadBalancers: [{ targetGroupArn: "arn:pods", containerPort: 80 }] },
    defects: [["minimum-replicas", "desiredCount", 1, 0]],
    benign: [["desiredCount", undefined]],
  },
  {
    type: "aws:ecr/repository:Repository",
    good: { name: "app", imageTagMutability: "IMMUTABLE" },
    defects: [["pinned-images", "imageTagMutability", "MUTABLE", undefined]],
    benign: [["imageTagMutability", "IMMUTABLE_WITH_EXCLUSION"]],
  },
  {
    type: "aws:ec2/instance:Instance",
    good: {
      tags: { "omega-policies/single-replica": "a bastion" },
      metadataOptions: { httpTokens: "required" },
      rootBlockDevice: { encrypted: true },
      ebsBlockDevices: [{ encrypted: true }],
    },
    defects: [
      ["guarded-instances", "metadataOptions.httpTokens", "optional", undefined],
      ["encrypted-storage", "rootBlockDevice.encrypted", ...off],
      ["encrypted-storage", "ebsBlockDevices[0].encrypted", ...off],
    ],
    benign: [["ebsBlockDevices", []]],
  },
  {
    type: "aws:ec2/launchTemplate:LaunchTemplate",
    good: { metadataOptions: { httpTokens: "required" }, blockDeviceMappings: [{ ebs: { encrypted: "true" } }] },
    defects: [
      ["guarded-instances", "metadataOptions.httpTokens", "optional", undefined],
      ["encrypted-storage", "blockDeviceMappings[0].ebs.encrypted", "false", undefined],
    ],
  },
  {
    type: "aws:ec2/launchConfiguration:LaunchConfiguration",
    good: { metadataOptions: { httpTokens: "required" } },
    defects: [["guarded-instances", "metadataOptions.httpTokens", "optional", undefined]],
  },
  {
    type: "aws:eks/nodeGroup:NodeGroup",
    good: {
      scalingConfig: { minSize: 2, maxSize: 4 },
      remoteAccess: { ec2SshKey: "operators", sourceSecurityGroupIds: ["sg-bastion"] },
    },
    defects: [["closed-networks", "remoteAccess.sourceSecurityGroupIds", undefined, []]],
    benign: [["remoteAccess", undefined]],
  },
  {
    type: "aws:appautoscaling/target:Target",
    good: { minCapacity: 2, maxCapacity: 20 },
    defects: [["bounded-scaling", "maxCapacity", 2, 1]],
  },
  {
    type: "kubernetes:autoscaling.k8s.io/v1:VerticalPodAutoscaler",
    good: { spec: { resourcePolicy: { containerPolicies: [{ containerName: "*", maxAllowed: { memory: "2Gi" } }] } } },
    defects: [["bounded-scaling", "spec.resourcePolicy.containerPolicies", undefined, [], [{ containerName: "*" }]]],
    benign: [["", { spec: { updatePolicy: { updateMode: "Off" } } }]],
  },
  {
    type: "kubernetes:core/v1:PersistentVolume",
    good: { spec: { csi: { driver: "ebs.csi.aws.com" } } },
    defects: [["host-access", "spec.hostPath", { path: "/data" }]],
  },
];

/** Types that people use most, each with defects that were written down before the rules that catch them. */
export const subjects: readonly Subject[] = [
  ...[databases, caches, search, files, queues, doors, rights, compute].flat(),
];

/** As the older tables have them. */
export const plantedDefects: readonly Weakened[] = subjects.flatMap(({ type, defects }) =>
  defects.map(([policy, path, ...values]): Weakened => [policy, `${type.split(":").at(-1)}/subject`, path, ...values]),
);
