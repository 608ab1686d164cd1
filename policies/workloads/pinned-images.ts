import { images } from "../../components/shared/images";
import { definePolicy, type Finding } from "../pack/policy";
import { aws } from "../resources/aws";
import { hasFloatingTag } from "../resources/image-tags";
import { ofKind } from "../resources/kubernetes";
import { containersOf, podOf } from "../resources/pods";
import { checkRequirements, isLike } from "../resources/requirements";
import { type Resource, type Version, versions } from "../resources/resource";
import { at, list, parsedJson, unknown, type Value } from "../resources/values";

interface ImageConfig {
  requireDigest: boolean;
}

export const pinnedImages = definePolicy<ImageConfig>({
  name: "pinned-images",
  family: "workloads",
  principle: "Ω6",
  severity: "high",
  description: "Every container image has a fixed version, and no image repository allows a version to be overwritten.",
  protects: "replicas of one rollout that run different code, and a rollback that changes nothing",
  fix: "use a version as the image's tag, or better its digest (@sha256:…); for ECR set imageTagMutability to IMMUTABLE",
  url: "https://kubernetes.io/docs/concepts/containers/images/#image-names",
  settings: {
    requireDigest: { type: "boolean", default: false, description: "Whether every image needs a digest." },
  },
  resource: (resource, { requireDigest }) => {
    const pod = podOf(resource);
    const containers = pod === undefined ? [] : containersOf(pod);
    return [
      ...containers.flatMap(({ container, path, isInjected }): Finding[] => {
        const problem = isInjected === false ? problemOfImage(at(container, "image"), requireDigest) : undefined;
        const since = sinceOf(resource, at(container, "image"), requireDigest);
        return problem
          ? [{ resource, path: `${path}.image`, reason: problem, fix: versionFix(`${path}.image`), since }]
          : [];
      }),
      ...ofKind([resource], aws.ecsTaskDefinition)
        .flatMap(({ props }) => list(parsedJson(at(props, "containerDefinitions"))))
        .flatMap((container): Finding[] => {
          const problem = problemOfImage(at(container, "image"), requireDigest);
          const fix = versionFix("each image of containerDefinitions");
          const since = sinceOf(resource, at(container, "image"), requireDigest);
          if (problem === undefined) return [];
          const formerReason = `an image ${problem}`;
          const reason = formerReason.replace("each pod", "each deployment");
          return [{ resource, path: "containerDefinitions", reason, formerReason, fix, since }];
        }),
      ...checkRequirements(resource, {
        [aws.ecrRepository]: [["imageTagMutability", isImmutable, "so a version can be overwritten"]],
      }),
    ];
  },
});

const isImmutable = isLike(
  "IMMUTABLE, once each build pushes a tag of its own",
  (value) => typeof value === "string" && value.startsWith("IMMUTABLE"),
);

const versionFix = (path: string): string => `use a version as the tag in ${path}, or better a digest (@sha256:…)`;

function sinceOf(resource: Resource, image: Value, requireDigest: boolean): Version | undefined {
  if (typeof image !== "string") return undefined;
  // Each release may add a container or choose another version, which no older baseline has.
  if (requireDigest) return isPlatformImage(resource, image) ? versions.at(-1) : undefined;
  // Older packs knew only `latest` as a tag that moves.
  return hasFloatingTag(image) && !image.endsWith(":latest") ? "0.4.0" : undefined;
}

/** A mirror has an image under its whole address. */
const isPlatformImage = ({ urn }: Resource, image: string): boolean =>
  urn.includes("omega:index:") && Object.values(images).some((own) => image === own || image.endsWith(`/${own}`));

/** `registry:5000/team/name:tag@sha256:…`: a tag comes after the last slash, otherwise the colon is for a port. */
function problemOfImage(image: Value, requireDigest: boolean): string | undefined {
  if (image === unknown) return undefined;
  if (typeof image !== "string" || image === "") return "is not set";
  if (/@sha256:[0-9a-f]{64}$/.test(image)) return undefined;
  if (requireDigest) return `is ${image}, which has no digest`;
  const tag = /:([^:/]+)$/.exec(image.replace(/@.*/, ""))?.[1];
  if (tag === undefined) return `is ${image}, which has no version, so each pod may run another one`;
  return tag === "latest" || hasFloatingTag(image) ? `is ${image}, so each pod may run another version` : undefined;
}
