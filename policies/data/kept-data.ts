import { stacksSetting } from "../pack/config";
import { definePolicy, type Finding, isInStacks, type Resource } from "../pack/policy";
import { aws } from "../resources/aws";
import { cloudflare } from "../resources/cloudflare";
import { checkPostgresClusters } from "../resources/cloudnative-pg";
import { stores } from "../resources/data-stores";
import { isDeadLetter, isRetry, topicsOf } from "../resources/kafka";
import { hasReason, objectName, ofKind } from "../resources/kubernetes";
import {
  checkRequirements,
  isAbsent,
  isFalse,
  isFilled,
  isLike,
  isNotTrue,
  isOneOf,
  isTrue,
  type Requirement,
  type Requirements,
  withAlternative,
} from "../resources/requirements";
import { type Answer, at, equal, every, numberOf, some, unknown } from "../resources/values";

interface KeptConfig {
  stacks: string[];
}

export const keptData = definePolicy<KeptConfig>({
  name: "kept-data",
  family: "data",
  principle: "Ω6",
  severity: "critical",
  description: "In production, databases, topics, buckets and disks are protected from deletion by mistake.",
  protects: "the loss of data through a wrong name, a removed line or a careless pulumi destroy",
  fix: "set the option protect, and keep volume claims and snapshots; to delete on purpose, say why in the annotation or tag omega-policies/deletable",
  url: "https://www.pulumi.com/docs/iac/concepts/resources/options/protect/",
  settings: {
    stacks: stacksSetting("Stacks whose data must be kept"),
  },
  stack: (resources, { stacks }) =>
    resources
      .filter((resource) => isInStacks(resource, stacks))
      .flatMap((resource) => {
        const findings = [
          ...checkRequirements(resource, requirements, deletableExplanation(resource)),
          ...checkDatabase(resource),
          ...(holdsData(resource) ? checkProtection(resource) : []),
          ...checkPostgresClusters([resource], checkProtection),
        ];
        return findings.length > 0 && isDeletable(resource, resources) === false ? findings : [];
      }),
});

const lossReason = "so the data can be deleted by mistake";

const forceRequirement: Requirement = ["force", isNotTrue, "so deleting it deletes the data of its Durable Objects"];

const migrationRequirements = ["migrations.deletedClasses", "migrations.steps[].deletedClasses"].map(
  (path): Requirement => [path, isAbsent, "so deploying it deletes the data of these Durable Objects"],
);

const deletionReason = "so one mistaken command can delete it";

const snapshotRequirement: Requirement = [
  "skipFinalSnapshot",
  isLike("false, with a finalSnapshotIdentifier", isNotTrue),
  lossReason,
];

const clusterRequirements: readonly Requirement[] = [
  ["deletionProtection", isTrue, deletionReason],
  snapshotRequirement,
];

const isPersistent = isLike("persistent-claim", (value) => value !== "ephemeral");

const requirements: Requirements = {
  [stores.kafkaNodePool]: [
    ["spec.storage.type", isPersistent, "so each restart deletes the data"],
    ["spec.storage.volumes[].type", isPersistent, "so each restart deletes the data"],
    ["spec.storage.deleteClaim", isNotTrue, lossReason],
    ["spec.storage.volumes[].deleteClaim", isNotTrue, lossReason],
  ],
  [stores.vitessCluster]: [
    ["spec.keyspaces[].turndownPolicy", isLike("RequireIdle", (value) => value !== "Immediate"), lossReason],
  ],
  [stores.rdsCluster]: [
    ...clusterRequirements,
    ["deleteAutomatedBackups", isFalse, "so its backups are deleted with it"],
  ],
  [stores.rdsGlobalCluster]: [["deletionProtection", isTrue, deletionReason]],
  [stores.docdbGlobalCluster]: [["deletionProtection", isTrue, deletionReason]],
  [stores.neptuneGlobalCluster]: [["deletionProtection", isTrue, deletionReason]],
  [stores.cognitoUserPool]: [["deletionProtection", isOneOf("ACTIVE"), deletionReason]],
  [stores.docdbCluster]: clusterRequirements,
  [stores.neptuneCluster]: clusterRequirements,
  [stores.redshiftCluster]: [snapshotRequirement],
  [stores.dynamodbTable]: [["deletionProtectionEnabled", isTrue, deletionReason]],
  [stores.secretsManagerSecret]: [
    ["recoveryWindowInDays", isLike(30, (value) => numberOf(value) !== 0), "so a deleted secret can't be recovered"],
  ],
  [stores.bucket]: [["forceDestroy", isNotTrue, lossReason]],
  [stores.bucketV2]: [["forceDestroy", isNotTrue, lossReason]],
  [stores.storageClass]: [["reclaimPolicy", isOneOf("Retain"), lossReason]],
  [cloudflare.worker]: [forceRequirement],
  [cloudflare.workerVersion]: migrationRequirements,
  [cloudflare.workerScript]: [forceRequirement, ...migrationRequirements],
};

/** Read replicas need no protection, because their source has the same data. */
function checkDatabase(resource: Resource): Finding[] {
  return ofKind([resource], stores.rdsInstance)
    .filter(({ props }) => isFilled(at(props, "replicateSourceDb")) === false)
    .flatMap((database) =>
      checkRequirements(
        database,
        { [stores.rdsInstance]: requirements[stores.rdsCluster] ?? [] },
        deletableExplanation(database),
      ),
    );
}

/** Types whose deletion deletes data. Caches aren't among them, because they can be filled again. */
const dataTypes: string[] = [
  stores.kafka,
  stores.kafkaNodePool,
  stores.vitessCluster,
  stores.mskCluster,
  stores.rdsCluster,
  stores.rdsGlobalCluster,
  stores.bucket,
  stores.bucketV2,
  stores.efsFileSystem,
  aws.backupVault,
  cloudflare.r2Bucket,
  cloudflare.kvNamespace,
  cloudflare.d1Database,
];

function holdsData(resource: Resource): boolean {
  // Retry and dead-letter topics belong to a consumer, and are deleted with it.
  const kept = topicsOf([resource]).filter((topic) => some([isRetry(topic), isDeadLetter(topic)]) === false);
  return ofKind([resource], ...dataTypes).length > 0 || kept.length > 0;
}

function checkProtection(resource: Resource): Finding[] {
  // A provider may still refuse, as AWS does for a bucket with files.
  const reason = "is off, so an update without this resource tries to delete it, with its data";
  const formerReason = "is off, so an update without this resource deletes the data";
  const fix = withAlternative("set the option protect: true", deletableExplanation(resource));
  return resource.isProtected === false ? [{ resource, path: "options.protect", reason, formerReason, fix }] : [];
}

/** Whether the resource, its namespace or a topic's MSK cluster says why the data may be deleted. */
function isDeletable(resource: Resource, resources: readonly Resource[]): Answer {
  const { props } = resource;
  const topics = ofKind([resource], stores.mskTopic);
  return some([
    saysDeletable(resource),
    ...ofKind(resources, "core:Namespace").map((namespace) =>
      every([equal(objectName(namespace), at(props, "metadata", "namespace")), saysDeletable(namespace)]),
    ),
    ...topics.flatMap(() =>
      ofKind(resources, stores.mskCluster).map((cluster) =>
        every([equal(at(cluster.props, "arn") ?? unknown, at(props, "clusterArn")), saysDeletable(cluster)]),
      ),
    ),
  ]);
}

/** AWS types without tags. */
const typesWithoutTags: string[] = [stores.mskTopic, stores.docdbGlobalCluster, stores.neptuneGlobalCluster];

/** How to allow the deletion, if the resource can have annotations or tags. */
function deletableExplanation(resource: Resource): string | undefined {
  const place = resource.type.startsWith("kubernetes:") ? "annotation" : "tag";
  return resource.type.startsWith("cloudflare:") || typesWithoutTags.includes(resource.type)
    ? undefined
    : `to delete it on purpose, say why in its ${place} omega-policies/deletable`;
}

function saysDeletable({ props }: Resource): Answer {
  return some([
    hasReason(at(props, "metadata", "annotations"), "deletable"),
    hasReason(at(props, "tags"), "deletable"),
  ]);
}
