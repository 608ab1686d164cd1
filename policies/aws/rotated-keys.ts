import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { aws, isPublicStatement, namedPrincipals, publicGrants, statementsIn } from "../resources/aws";
import { ofKind } from "../resources/kubernetes";
import { describeValue, isTrue } from "../resources/requirements";
import { at, numberOf, unknown, type Value } from "../resources/values";

interface KeysConfig {
  minDeletionDays: number;
}

export const rotatedKeys = definePolicy<KeysConfig>({
  name: "rotated-keys",
  family: "aws",
  principle: "Ω6",
  severity: "high",
  description:
    "Every symmetric KMS key is rotated, can be recovered for days after its deletion, and isn't open to everybody.",
  protects:
    "a key that is never replaced, data that is lost with a key deleted by mistake, and keys that everybody can use",
  fix: "set enableKeyRotation, a deletionWindowInDays of two weeks or more, and principals in the key's policy",
  url: "https://docs.aws.amazon.com/kms/latest/developerguide/rotate-keys.html",
  settings: {
    minDeletionDays: {
      type: "integer",
      minimum: 7,
      maximum: 30,
      default: 14,
      description: "Minimum number of days for which a deleted key can be recovered.",
    },
  },
  resource: (resource, { minDeletionDays }) =>
    ofKind([resource], aws.kmsKey).flatMap((key) => [
      ...checkRotation(key),
      ...checkDeletion(key, minDeletionDays),
      ...checkPrincipals(key),
    ]),
});

const symmetricSpecs: Value[] = [undefined, null, "", "SYMMETRIC_DEFAULT"];

const encryptionUsages: Value[] = [undefined, null, "", "ENCRYPT_DECRYPT"];

/** KMS rotates only symmetric encryption keys. */
function checkRotation(resource: Resource): Finding[] {
  const path = "enableKeyRotation";
  const isRotatable =
    symmetricSpecs.includes(at(resource.props, "customerMasterKeySpec")) &&
    encryptionUsages.includes(at(resource.props, "keyUsage"));
  const value = at(resource.props, path);
  if (!isRotatable || value === unknown || isTrue(value)) return [];
  const reason = `${describeValue(value)}, so the key is never replaced`;
  return [{ resource, path, reason, fix: isTrue.fix(path) }];
}

/** The default is 30 days. */
function checkDeletion(resource: Resource, least: number): Finding[] {
  const path = "deletionWindowInDays";
  const days = numberOf(at(resource.props, path));
  if (days === undefined || days === unknown || days >= least) return [];
  const reason = `is ${days}, must be at least ${least}, because its data is lost with the key`;
  return [{ resource, path, reason, fix: `set ${path}: ${least}` }];
}

function checkPrincipals(resource: Resource): Finding[] {
  return statementsIn(resource, "policy").some(isPublicStatement)
    ? [
        {
          resource,
          path: "policy",
          reason: "allows everybody to use it",
          fix: namedPrincipals("policy"),
          evidence: publicGrants(resource, "policy"),
        },
      ]
    : [];
}
