import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, assertNoProblems } from "../shared/arguments";
import { dataOptions, forceDestroy, type ProtectionArgs } from "../shared/protection";

export interface ImageRepositoriesArgs extends ProtectionArgs {
  /** Stands before each name, e.g. `prod` for `prod/web`. Names are unique in their account and region. */
  prefix: string;
  /** Names of the images. */
  repositories: string[];
  /** Ids of other AWS accounts that may pull, e.g. production's, to which images are promoted. Default: none. */
  pullAccounts?: string[];
  /** Newest images that each repository keeps, by default all. ECR deletes older ones even if pods still use them. From 1. */
  keepImages?: number;
}

/**
 * Private repositories in Amazon ECR, with immutable tags and a scan of each pushed image. Nodes of an EKS cluster in the same account
 * pull from them without a login.
 *
 * @example
 * import { ImageRepositories } from "omega-platform";
 *
 * new ImageRepositories("images", { prefix: "shop", repositories: ["web", "worker"] });
 */
export class ImageRepositories extends pulumi.ComponentResource {
  /** Host and prefix. An image is pushed to `<registry>/<name>`. */
  readonly registry: pulumi.Output<string>;

  constructor(name: string, args: ImageRepositoriesArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:ImageRepositories", name, {}, options);
    assertNoProblems(`ImageRepositories "${name}"`, repositoryProblems(args));
    const { prefix, pullAccounts = [], keepImages } = args;
    const child = { parent: this };
    const urls = args.repositories.map((image) => {
      const { name: repository, repositoryUrl } = new aws.ecr.Repository(
        `${name}-${image}`,
        {
          name: `${prefix}/${image}`,
          imageTagMutability: "IMMUTABLE",
          imageScanningConfiguration: { scanOnPush: true },
          forceDelete: forceDestroy(args),
        },
        { ...child, ...dataOptions(args) },
      );
      if (keepImages !== undefined) {
        new aws.ecr.LifecyclePolicy(`${name}-${image}`, { repository, policy: expiry(keepImages) }, child);
      }
      if (pullAccounts.length > 0) {
        new aws.ecr.RepositoryPolicy(`${name}-${image}`, { repository, policy: pullPolicy(pullAccounts) }, child);
      }
      return repositoryUrl;
    });
    this.registry = pulumi.all(urls).apply(([url = ""]) => `${url.split("/")[0]}/${prefix}`);
    this.registerOutputs({ registry: this.registry });
  }
}

// https://docs.aws.amazon.com/AmazonECR/latest/userguide/lifecycle_policy_parameters.html
const expiry = (countNumber: number): string =>
  JSON.stringify({
    rules: [
      {
        rulePriority: 1,
        selection: { tagStatus: "any", countType: "imageCountMoreThan", countNumber },
        action: { type: "expire" },
      },
    ],
  });

const pullPolicy = (accounts: readonly string[]): string =>
  JSON.stringify({
    Version: "2012-10-17",
    Statement: [
      {
        Sid: "Pull",
        Effect: "Allow",
        Principal: { AWS: accounts },
        Action: ["ecr:BatchCheckLayerAvailability", "ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"],
      },
    ],
  });

// https://docs.aws.amazon.com/AmazonECR/latest/APIReference/API_CreateRepository.html
const path = /^[a-z0-9]+([._-][a-z0-9]+)*(\/[a-z0-9]+([._-][a-z0-9]+)*)*$/;
const form = "lower-case letters and digits, with one . _ - or / between them";

export function repositoryProblems(args: ImageRepositoriesArgs): ArgumentProblem[] {
  const { prefix, repositories, pullAccounts = [], keepImages = 1 } = args;
  const unless = (isRight: boolean, at: string, reason: string) => (isRight ? [] : [{ path: at, reason }]);
  return [
    ...unless(path.test(prefix), "prefix", `is "${prefix}", must be ${form}`),
    ...unless(repositories.length > 0, "repositories", "must have at least one entry"),
    ...repositories.flatMap((image, index) => [
      ...unless(path.test(image), `repositories[${index}]`, `is "${image}", must be ${form}`),
      ...unless(repositories.indexOf(image) === index, `repositories[${index}]`, `has "${image}" twice: remove one`),
    ]),
    ...pullAccounts.flatMap((account, index) =>
      unless(/^\d{12}$/.test(account), `pullAccounts[${index}]`, `is "${account}", must be 12 digits`),
    ),
    ...unless(Number.isInteger(keepImages) && keepImages >= 1, "keepImages", "must be a whole number from 1"),
  ];
}
