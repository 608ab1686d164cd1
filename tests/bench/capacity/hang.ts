import { plannedObjects } from "../../e2e/capacity/plan";
import { type Replica, Site } from "../../e2e/capacity/site";
import type { MeshObject } from "../../harness/mesh/mesh";
import { send } from "./load";

// Requests that fail while one of two new replicas hangs. Unlike in `make bench-failures`, each gateway gets exactly half of the load.

const load = { perSecond: 40, seconds: 25, milliseconds: 0 };
const rounds = 3;

async function failedRequests(objects: MeshObject[]): Promise<number> {
  const site = new Site(objects);
  try {
    await site.start();
    await send(site, { ...load, seconds: 5 });
    const [{ application }] = site.replicas.web as [Replica];
    application.behaviour = { kind: "hang" };
    const results = await send(site, load);
    return results.filter(({ status }) => status !== 200).length;
  } finally {
    await site.fixture.stop();
  }
}

async function main(): Promise<void> {
  const contenders = { platform: plannedObjects(), "0.5.0": plannedObjects("98244575") };
  for (let round = 0; round < rounds; round++) {
    for (const [name, objects] of Object.entries(contenders)) {
      console.log(`${name}: ${await failedRequests(objects)} of ${load.perSecond * load.seconds} failed`);
    }
  }
}

void main();
