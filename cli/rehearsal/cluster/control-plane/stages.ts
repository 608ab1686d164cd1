import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { definitionsOf } from "../definitions";
import { packageRoot } from "../../../shared/paths";
import type { KubernetesApi } from "../api/client";
import { readManifests } from "../../../shared/manifest-files";
import { readyStages } from "./ready-stages";
import type { Stage } from "./stage";
import { waitFor } from "../api/wait";

export type { Stage };

const stageCollection = "/apis/kwok.x-k8s.io/v1alpha1/stages";

/**
 * KWOK's stages of nodes and pods, and our own.
 *
 * @param hasRealNodes then operators run, and report on their kinds themselves
 */
export function allStages(hasRealNodes = false): Stage[] {
  return [...readManifests<Stage>(definitionsOf("kwok"), "Stage").map(readyLongAgo), ...ownStages(hasRealNodes)];
}

/** Pods seem to have been ready for long, so that no update waits for a Deployment's `minReadySeconds`. */
function readyLongAgo(stage: Stage): Stage {
  const { next } = stage.spec;
  const statusTemplate = next?.statusTemplate?.replace(
    /lastTransitionTime: .*(\n +status: "True"\n +type: Ready\n)/,
    'lastTransitionTime: "2000-01-01T00:00:00Z"$1',
  );
  return statusTemplate === undefined
    ? stage
    : { ...stage, spec: { ...stage.spec, next: { ...next, statusTemplate } } };
}

const ownFolder = join(packageRoot, "cli/rehearsal/cluster/control-plane/stages");

/** Groups of kinds whose operators, or stand-ins for them, run on real nodes. */
const reported =
  /^(cert-manager\.io|dragonflydb\.io|gateway\.networking\.k8s\.io|kafka\.strimzi\.io|planetscale\.com|postgresql\.cnpg\.io)\//;

/** Our own stages, mostly for operators' kinds. */
const ownStages = (hasRealNodes: boolean): Stage[] =>
  [...readManifests<Stage>(ownFolder, "Stage"), ...readyStages()].filter(
    ({ spec }) => !hasRealNodes || !reported.test(spec.resourceRef.apiGroup),
  );

export function stagesOfGroups(groups: Set<string>, hasRealNodes: boolean): Stage[] {
  return ownStages(hasRealNodes).filter(({ spec }) => groups.has(spec.resourceRef.apiGroup.split("/")[0] ?? ""));
}

const groupsOf = (stages: Stage[]): string[] => [...new Set(stages.map(({ spec }) => spec.resourceRef.apiGroup))];
const groupPath = (apiGroup: string) => (apiGroup.includes("/") ? `apis/${apiGroup}` : `api/${apiGroup}`);

/** Stages whose kind exists. `served` contains `<group>/<version>/<kind>`. */
export function selectStages(stages: Stage[], served: Set<string>): Stage[] {
  return stages.filter(({ spec: { resourceRef: ref } }) => served.has(`${ref.apiGroup}/${ref.kind}`));
}

async function servedKinds(api: KubernetesApi, apiGroup: string): Promise<string[]> {
  const found = await api.find<{ resources: { kind: string }[] }>(`/${groupPath(apiGroup)}`);
  return found?.resources.map(({ kind }) => `${apiGroup}/${kind}`) ?? [];
}

/** KWOK reads a kind's OpenAPI schema once, with its first stage, but the API server publishes it with a delay. */
async function waitForSchemas(api: KubernetesApi, stages: Stage[], apiGroup: string): Promise<void> {
  const kinds = stages.flatMap(({ spec: { resourceRef: ref } }) => (ref.apiGroup === apiGroup ? [ref.kind] : []));
  const arePublished = async () => {
    const document = JSON.stringify((await api.find(`/openapi/v3/${groupPath(apiGroup)}`)) ?? "");
    return kinds.every((kind) => document.includes(`"kind":"${kind}"`));
  };
  await waitFor(`the schemas of ${kinds.join(", ")} in ${apiGroup}`, arePublished, 180);
}

const namesOfStages = async (api: KubernetesApi): Promise<string[] | undefined> =>
  (await api.find<{ items: Stage[] }>(stageCollection))?.items.map(({ metadata }) => metadata.name);

/** Creates the stages whose kinds are installed, which KWOK then applies. Does nothing without KWOK. */
export async function applyStages(api: KubernetesApi, stages: Stage[]): Promise<void> {
  const existing = await namesOfStages(api);
  if (existing === undefined) return;
  const served = (await Promise.all(groupsOf(stages).map((group) => servedKinds(api, group)))).flat();
  const wanted = selectStages(stages, new Set(served));
  const added = wanted.filter(({ metadata }) => !existing.includes(metadata.name));
  await Promise.all(groupsOf(added).map((group) => waitForSchemas(api, added, group)));
  const others = wanted.filter((stage) => !added.includes(stage));
  await Promise.all([
    ...added.map((stage) => write(api, stage)),
    ...others.map((stage) => api.createOrReplace(stageCollection, stage)),
  ]);
  const [first] = added;
  if (first !== undefined) await makeKwokReadAgain(api, first);
}

/** By server-side apply: an ordinary creation waits two seconds if the definition is new. */
async function write(api: KubernetesApi, stage: Stage): Promise<void> {
  const query = { fieldManager: "omega-rehearsal", force: "true" };
  await api.applyAt(`${stageCollection}/${stage.metadata.name}`, stage, query);
}

/**
 * KWOK 0.8 can miss the newest of several new stages until the next change of any stage. Objects that are created before that
 * would never be ready. So one stage changes again, once KWOK has seen the others.
 */
async function makeKwokReadAgain(api: KubernetesApi, stage: Stage): Promise<void> {
  await sleep(500);
  const annotations = { ...stage.metadata.annotations, "rehearsal.omega.dev/applied": new Date().toISOString() };
  await write(api, { ...stage, metadata: { ...stage.metadata, annotations } });
}

/** Removes stages of an earlier version of this project. */
export async function removeOtherStages(api: KubernetesApi, stages: Stage[]): Promise<void> {
  const obsolete = (await namesOfStages(api))?.filter((name) => !stages.some(({ metadata }) => metadata.name === name));
  await Promise.all((obsolete ?? []).map((name) => api.delete(`${stageCollection}/${name}`)));
}
