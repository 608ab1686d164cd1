import { arn, missing, ownerId, regional, regionOf, tagsAll } from "./aws-facts";
import { jsonObject, matches, oneOf } from "./checks";
import { replaces, type ResourceType, updates } from "./table";

const repository = "aws:ecr/repository:Repository";

const policyOfRepository = (change: typeof updates): ResourceType => ({
  inputs: { ...replaces("region repository"), ...change("policy") },
  required: ["policy", "repository"],
  defaults: regional,
  checks: { policy: jsonObject },
  id: ({ inputs }) => String(inputs.repository),
  refuses: ({ inputs }, existing) => missing(existing, repository, inputs.repository, "RepositoryNotFoundException"),
  outputs: { registryId: ownerId },
});

/** Amazon ECR. */
export const imageTypes: Record<string, ResourceType> = {
  [repository]: {
    inputs: {
      ...replaces("encryptionConfigurations name region"),
      ...updates("forceDelete imageScanningConfiguration imageTagMutability imageTagMutabilityExclusionFilters tags"),
    },
    defaults: (settings) => ({ imageTagMutability: "MUTABLE", ...regional(settings) }),
    autonamed: { property: "name" },
    // https://docs.aws.amazon.com/AmazonECR/latest/APIReference/API_CreateRepository.html
    checks: {
      name: matches(/^[a-z0-9][a-z0-9._/-]{1,255}$/, "2 to 256 lower-case letters, digits and ._/-"),
      imageTagMutability: oneOf("IMMUTABLE", "IMMUTABLE_WITH_EXCLUSION", "MUTABLE", "MUTABLE_WITH_EXCLUSION"),
    },
    id: ({ inputs }) => String(inputs.name),
    taken: (id) => `RepositoryAlreadyExistsException: The repository with name '${id}' already exists`,
    outputs: {
      arn: (facts) => arn("ecr", facts, `repository/${facts.id}`),
      registryId: ownerId,
      repositoryUrl: (facts) => `${ownerId(facts)}.dkr.ecr.${regionOf(facts)}.amazonaws.com/${facts.id}`,
      tagsAll,
    },
  },
  "aws:ecr/lifecyclePolicy:LifecyclePolicy": policyOfRepository(replaces),
  "aws:ecr/repositoryPolicy:RepositoryPolicy": policyOfRepository(updates),
};
