import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Definition } from "../api/custom-resource-definitions";
import { readManifests } from "../../../shared/manifest-files";
import { packageRoot } from "../../../shared/paths";

/** Projects whose published definitions are here. */
export type PublishedSet =
  | "argo-rollouts"
  | "barman-cloud"
  | "cert-manager"
  | "chaos-mesh"
  | "cloudnative-pg"
  | "external-secrets"
  | "gateway-api"
  | "istio"
  | "karpenter"
  | "keda"
  | "kwok"
  | "prometheus-operator"
  | "strimzi";

/** Contains a folder for each set, except the Gateway API's. */
export const definitionsFolder = join(packageRoot, "cli/rehearsal/cluster/definitions");

/** Where the chart with which the platform installs the Gateway API has its definitions. */
const gatewayApi = join(packageRoot, "components/foundation/operators/gateway-api-crds/templates");

/** Folder with the definitions that a project publishes. */
export function definitionsOf(set: PublishedSet): string {
  return set === "gateway-api" ? gatewayApi : join(definitionsFolder, set);
}

/** All folders with definitions. */
export function allDefinitions(): string[] {
  const sets = readdirSync(definitionsFolder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return [...sets.map(({ name }) => join(definitionsFolder, name)), gatewayApi];
}

/** Folder of each operator, EKS Auto Mode among them, whose own definitions no registry carries, with those that we wrote. */
export const ownDefinitions = {
  vitess: join(definitionsFolder, "vitess-operator"),
  dragonfly: join(definitionsFolder, "dragonfly-operator"),
  autoMode: join(definitionsFolder, "eks-auto-mode"),
};

interface OwnDefinition extends Definition {
  spec: Definition["spec"] & { names: { kind: string } };
}

export interface OwnKind {
  /** Pulumi's name for it. */
  type: string;
  kind: string;
  /** Operator and version whose published reference it was written from. */
  writtenFrom: string;
}

/** Kinds that the API server knows as we wrote them, not as their operators' authors did. */
export function ownKinds(): OwnKind[] {
  const definitions = Object.values(ownDefinitions).flatMap((folder) =>
    readManifests<OwnDefinition>(folder, "CustomResourceDefinition"),
  );
  return definitions.flatMap(({ metadata, spec: { group, names, versions } }) =>
    versions.map(({ name }) => ({
      type: `kubernetes:${group}/${name}:${names.kind}`,
      kind: names.kind,
      writtenFrom: metadata.annotations?.["rehearsal.omega.dev/written-from"] ?? "",
    })),
  );
}
