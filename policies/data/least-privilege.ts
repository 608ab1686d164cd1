import { definePolicy, type Finding, type Resource } from "../pack/policy";
import {
  aws,
  isPublicStatement,
  namedActions,
  namedPrincipals,
  publicGrants,
  oneOrMore,
  statementsIn,
} from "../resources/aws";
import { stores } from "../resources/data-stores";
import { accessRulesOf } from "../resources/kafka";
import { entryForKind, ofKind } from "../resources/kubernetes";
import {
  checkRequirements,
  describeValue,
  isAbsent,
  isMissingOr,
  isNotTrue,
  isOneOf,
  isSet,
  isSetTo,
  type Requirements,
} from "../resources/requirements";
import { at, isMissing, list, parsedJson, textOf, unknown, type Value } from "../resources/values";

export const leastPrivilege = definePolicy<object>({
  name: "least-privilege",
  family: "data",
  principle: "Ω3",
  severity: "critical",
  description:
    "Brokers and queues allow each client only the listed operations, and the internet can't reach databases.",
  protects: "one compromised service that can read and write the data of all others",
  fix: "turn on authorization, and list topics, groups and operations one by one; keep data stores off the internet, and list their users",
  url: "https://kafka.apache.org/documentation/#security_authz",
  settings: {},
  resource: (resource) => [
    ...checkRequirements(resource, requirements),
    ...checkResourcePolicy(resource),
    ...ofKind([resource], stores.opensearchDomain, stores.elasticsearchDomain).flatMap(checkSearchDomain),
    ...ofKind([resource], aws.lambdaPermission).flatMap(checkPermission),
    ...ofKind([resource], stores.kafkaUser).flatMap(checkUser),
    ...ofKind([resource], ...iamPolicyTypes).flatMap(checkStatements),
  ],
});

const unrestrictedReason = "so every client may do everything";

/** Today's words, and the released ones. */
const publicReasons = [
  "so only its firewall rules and its network keep the internet out",
  "so the internet can reach it",
] as const;

const requirements: Requirements = {
  [stores.kafka]: [
    ["spec.kafka.authorization", isSetTo("{ type: simple }"), unrestrictedReason],
    ["spec.kafka.authorization.superUsers", isAbsent, "and no ACL limits these users"],
    [
      'spec.kafka.config["allow.everyone.if.no.acl.found"]',
      isNotTrue,
      "so every client may use a topic that has no ACL",
    ],
  ],
  [stores.mskCluster]: [
    ["brokerNodeGroupInfo.connectivityInfo.publicAccess.type", isMissingOr(isOneOf("DISABLED")), ...publicReasons],
  ],
  [stores.rdsClusterInstance]: [["publiclyAccessible", isNotTrue, ...publicReasons]],
  [stores.rdsInstance]: [["publiclyAccessible", isNotTrue, ...publicReasons]],
  [stores.neptuneInstance]: [["publiclyAccessible", isNotTrue, ...publicReasons]],
  [stores.redshiftCluster]: [["publiclyAccessible", isNotTrue, ...publicReasons]],
  [stores.mqBroker]: [["publiclyAccessible", isNotTrue, ...publicReasons]],
};

/** For each type the property with its resource policy. */
const policyPaths: Record<string, string> = {
  [stores.sqsQueue]: "policy",
  [aws.sqsQueuePolicy]: "policy",
  [aws.snsTopic]: "policy",
  [aws.snsTopicPolicy]: "policy",
  [aws.ecrRepositoryPolicy]: "policy",
  [aws.secretPolicy]: "policy",
  [aws.efsPolicy]: "policy",
  [aws.backupVaultPolicy]: "policy",
};

function checkResourcePolicy(resource: Resource): Finding[] {
  const path = entryForKind(policyPaths, resource);
  return path !== undefined && statementsIn(resource, path).some(isPublicStatement)
    ? [
        {
          resource,
          path,
          reason: "allows everybody to use it",
          fix: namedPrincipals(path),
          evidence: publicGrants(resource, path),
        },
      ]
    : [];
}

/** In a VPC the network controls access. Outside, only the policy or fine-grained access control does. */
function checkSearchDomain(resource: Resource): Finding[] {
  const isOpen = statementsIn(resource, "accessPolicies").some(isPublicStatement);
  const guards: Value[] = [at(resource.props, "vpcOptions"), at(resource.props, "advancedSecurityOptions", "enabled")];
  const isGuarded = guards.some((guard) => guard === unknown || (guard !== false && isSet(guard)));
  const path = "accessPolicies";
  const reason = "allows everybody, and there are no vpcOptions to keep the internet out";
  return isOpen && !isGuarded
    ? [
        {
          resource,
          path,
          reason,
          fix: `${namedPrincipals(path)}, or set vpcOptions.subnetIds`,
          evidence: publicGrants(resource, path),
        },
      ]
    : [];
}

/** A permission for everybody is fine if it is limited to an ARN, an account or an organization. */
function checkPermission(resource: Resource): Finding[] {
  const bounds = ["sourceArn", "sourceAccount", "principalOrgId", "functionUrlAuthType"];
  const isOpen =
    at(resource.props, "principal") === "*" && bounds.every((bound) => isMissing(at(resource.props, bound)));
  const reason = "is *, so everybody may call the function";
  const fix = "set principal to a service or an account, or sourceArn to the caller";
  return isOpen ? [{ resource, path: "principal", reason, fix, extent: at(resource.props, "action") }] : [];
}

/** Operations on the cluster that clients need, e.g. to write each record exactly once. */
const harmlessOperations: Value[] = ["IdempotentWrite", "Describe", "DescribeConfigs"];

function checkUser(user: Resource): Finding[] {
  return accessRulesOf(user).flatMap(({ path, acl, isAllowed }): Finding[] => {
    if (isAllowed !== true) return [];
    const name = at(acl, "resource", "name");
    const type = at(acl, "resource", "type");
    const isPrefix = at(acl, "resource", "patternType") === "prefix";
    const isWide =
      type !== "cluster" && type !== unknown && (name === "*" || (isPrefix && (isMissing(name) || name === "")));
    const reason = `${describeValue(name)}, which matches every ${textOf(type)}`;
    return [
      ...(isWide
        ? [
            {
              resource: user,
              path: `${path}.resource.name`,
              reason,
              fix: `name one ${textOf(type)}, or a prefix of its own`,
            },
          ]
        : []),
      ...list(at(acl, "operations")).flatMap((operation, index): Finding[] => {
        const excessive =
          type === "cluster"
            ? typeof operation === "string" && !harmlessOperations.includes(operation)
            : operation === "All";
        const reason = `is ${textOf(operation)}, which no client needs for ${type === "cluster" ? "the cluster" : `a ${textOf(type)}`}`;
        const fix = `list only the needed operations in ${path}.operations, such as Read or Write`;
        return excessive ? [{ resource: user, path: `${path}.operations[${index}]`, reason, fix }] : [];
      }),
    ];
  });
}

/** Policies of clients that log in with IAM. */
const iamPolicyTypes = [aws.iamPolicy, aws.iamRolePolicy, aws.iamUserPolicy, aws.iamGroupPolicy];

function checkStatements(resource: Resource): Finding[] {
  const path = "policy";
  const statements = oneOrMore(at(parsedJson(at(resource.props, path)), "Statement"));
  return statements.flatMap((statement): Finding[] => {
    const isOfStore = (action: Value): boolean =>
      typeof action === "string" && /^(kafka-cluster|rds-db|elasticache):/.test(action);
    const actions = oneOrMore(at(statement, "Action")).filter(isOfStore);
    if (at(statement, "Effect") !== "Allow" || actions.length === 0) return [];
    const all = actions.find((action) => textOf(action).endsWith(":*"));
    const isEverywhere = oneOrMore(at(statement, "Resource")).includes("*");
    const fix = namedActions(path);
    const evidence = [...actions, ...oneOrMore(at(statement, "Resource"))];
    return [
      ...(all === undefined
        ? []
        : [{ resource, path, reason: `allows ${textOf(all)}, which no client needs`, fix, evidence }]),
      ...(isEverywhere ? [{ resource, path, reason: `allows ${actions.join(", ")} on all resources`, fix }] : []),
    ];
  });
}
