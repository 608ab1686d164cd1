import { type Design, metadata, type Resource } from "../design";
import { awsParts } from "./aws";
import { cluster, external, kafka, operated, vitess, workload } from "./kubernetes";
import type { Part, Recognise } from "./part";

export type { Part } from "./part";

const kubernetesParts: Record<string, Recognise> = {
  "kubernetes:Deployment": workload,
  "kubernetes:StatefulSet": workload,
  "kubernetes:ReplicaSet": workload,
  "kubernetes:Rollout": workload,
  "kubernetes:ServiceEntry": external,
  "kubernetes:Kafka": kafka,
  "kubernetes:VitessCluster": vitess,
  "kubernetes:Cluster": cluster,
};

/** The services and stores of a design, each once. */
export function partsOf(design: Design): Part[] {
  const found = design.resources.flatMap((resource) => {
    const recognise =
      awsParts[resource.kind] ??
      kubernetesParts[resource.kind] ??
      (resource.kind.startsWith("kubernetes:") ? operated : undefined);
    const part = recognise?.(resource, design);
    return part === undefined ? [] : [{ ...part, resource }];
  });
  const names = new Map<string, number>();
  for (const { kind, name } of found) names.set(`${kind} ${name}`, (names.get(`${kind} ${name}`) ?? 0) + 1);
  return found.map((part) => ({
    ...part,
    // Most names are unique. The others need their namespace.
    id: `${part.kind} ${(names.get(`${part.kind} ${part.name}`) ?? 0) > 1 ? `${placeOf(part.resource)}/` : ""}${part.name}`,
    region: part.resource.region,
    namespace: isKubernetes(part.resource) ? metadata(part.resource).namespace : undefined,
    attached: part.attached ?? [],
  }));
}

const isKubernetes = ({ kind }: Resource): boolean => kind.startsWith("kubernetes:");

const placeOf = (resource: Resource): string =>
  isKubernetes(resource) ? `${resource.region}/${metadata(resource).namespace}` : resource.region;
