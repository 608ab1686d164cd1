import { stacksSetting } from "../pack/config";
import { definePolicy, type Finding, isInStacks, type Resource } from "../pack/policy";
import { aws } from "../resources/aws";
import { ofKind } from "../resources/kubernetes";
import { isSet } from "../resources/requirements";
import { at, isRecord, parsedJson, unknown, type Value } from "../resources/values";

interface CostsConfig {
  stacks: string[];
  tags: string[];
}

export const costTags = definePolicy<CostsConfig>({
  name: "cost-tags",
  family: "aws",
  principle: "Ω5",
  severity: "medium",
  description: "In production, the tags of every AWS resource name its owner and cost center.",
  protects: "costs that can't be assigned, and unused resources that nobody dares to delete",
  fix: "set the tags in the provider's defaultTags",
  url: "https://docs.aws.amazon.com/awsaccountbilling/latest/aboutv2/cost-alloc-tags.html",
  settings: {
    stacks: stacksSetting("Stacks whose resources need the tags"),
    tags: {
      type: "array",
      items: { type: "string", minLength: 1 },
      default: ["environment", "stack", "owner", "cost-center"].map((tag) => `omega-platform:${tag}`),
      description: "Tags that every resource must have.",
    },
  },
  resource: (resource, { stacks, tags }) =>
    isInStacks(resource, stacks) ? [...checkProvider(resource, tags), ...checkTags(resource, tags)] : [],
});

/** Before an update only the provider's default tags are known. The engine has the provider's arguments as JSON. */
function checkProvider(resource: Resource, wanted: string[]): Finding[] {
  return ofKind([resource], aws.provider).flatMap(({ props }) => {
    // Cloudflare's R2 has S3's API, but no tags.
    if (/\.r2\.cloudflarestorage\.com/.test(JSON.stringify(at(props, "endpoints") ?? ""))) return [];
    const given = parsedJson(at(props, "defaultTags"));
    const tags = at(given, "tags");
    if (given === unknown || tags === unknown) return [];
    const absent = missingTags(tags, wanted);
    return absent.length === 0
      ? []
      : [
          {
            resource,
            path: "defaultTags.tags",
            reason: `lack ${absent.join(", ")}, so its resources have no owner`,
            fix: "add them to defaultTags.tags",
          },
        ];
  });
}

/** Resources that can have tags have all of them in one output, the provider's default tags included. */
function checkTags(resource: Resource, wanted: string[]): Finding[] {
  const path = "tagsAll";
  const tags = at(resource.props, path);
  // The costs of objects follow their bucket's tags.
  if (!/^aws:(?!s3\/bucketObjectv2:)/.test(resource.type) || !isRecord(tags)) return [];
  const absent = missingTags(tags, wanted);
  const fix = "add them to tags, or for all resources to the provider's default tags";
  return absent.length === 0 ? [] : [{ resource, path, reason: `lack ${absent.join(", ")}`, fix }];
}

/** Tags are compared without prefix, case and separators: CostCenter is omega-platform:cost-center. */
function missingTags(tags: Value, wanted: string[]): string[] {
  const plain = (key: string): string =>
    key
      .replace(/^.*[:/]/, "")
      .replace(/[^a-z\d]/gi, "")
      .toLowerCase();
  const given = Object.entries(isRecord(tags) ? tags : {}).filter(([, value]) => value === unknown || isSet(value));
  const names = new Set(given.map(([key]) => plain(key)));
  return wanted.filter((key) => !names.has(plain(key)));
}
