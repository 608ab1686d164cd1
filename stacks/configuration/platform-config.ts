import type * as pulumi from "@pulumi/pulumi";
import type { ImageRegistry } from "../../components";
import type { Contracts } from "../../components/builder/teams/outputs";
import type { RelatedTeams } from "../../components/builder/teams/related-stacks";
import type { Stack } from "../../stack-file/stack";
import type { PlatformSections, SecretKey } from "../schema";
import type { DataLayout } from "./previous";
import type { PreviewsOutput, ReleaseStoreOutput } from "./stack-outputs";

/** What the builder's model is translated from. The rules run before any secret is read, so they get none. */
export interface StackSettings extends Omit<PlatformSections, "imageRegistry"> {
  directory?: string;
  stack?: Stack;
  imageRegistry: ImageRegistry | undefined;
  /** Only the ones that are set. */
  secrets: Partial<Record<SecretKey, pulumi.Output<string>>>;
  serviceSecrets: ServiceSecrets;
  relatedStacks: RelatedStacks;
}

/** A stack file's settings, checked and with their defaults. */
export interface PlatformConfig extends StackSettings {
  /** Folder of the stack files, from which they name other files. */
  directory: string;
  /** As its files have it. */
  stack: Stack;
  /** Secrets that a parent stack fills and this one doesn't. */
  expectedSecrets: string[];
  /** Those of `edge.files`, in the stack that has the edge. */
  staticFiles: StaticFile[];
  /** How data was divided at the last update. */
  previous: DataLayout;
}

export interface StaticFile {
  /** In the bucket: the path of its address, without the first slash. */
  key: string;
  /** On disk. */
  source: string;
  digest: string;
  contentType: string;
  cacheControl: string;
  stage: "immutable" | "mutable" | "pages";
}

/** The stack that a preview runs beside. */
export interface PreviewParent {
  stack: string;
  namespace: string;
  /** If the parent is a team's stack. Then the gateway and the cluster are its region's. */
  team?: string;
  /** The stack that has the gateway. */
  gatewayStack: string;
  /** Undefined if that stack has no `gateway.previews`. */
  previews?: Pick<PreviewsOutput, "gateway"> & Partial<PreviewsOutput>;
  /** Of a cluster that the platform made. */
  kubeconfig?: string;
  /** Its output of that name. */
  clusterId?: unknown;
  warnings: string[];
}

/** What is known of the other stacks of a region before anything is registered. */
export interface RelatedStacks extends RelatedTeams {
  /** Of a region or a team, once the edge has `purgeOnDeploy`. */
  releaseStore?: ReleaseStoreOutput;
  /** Only of a preview. */
  parent?: PreviewParent;
  /** What others may use of this stack, as its last update had it. */
  formerDefinitions: NonNullable<Contracts["definitions"]>;
}

/** Values by Secret and key. */
export type ServiceSecrets = Record<string, Record<string, pulumi.Output<string>>>;
