import type { Miniflare, RequestInit, Response } from "miniflare";
import type { EdgeRegion } from "../../../components/edge/worker/bindings";
import { type PlannedResource, planStack } from "../../../cli/plan/plan";
import { type DeclaredBinding, startWorker } from "../../../examples/shop/run/worker";
import { projectRoot } from "../../../cli/shared/paths";
import { Region } from "./fixture";
import type { StackFile } from "../../../cli/plan/stack-file";

/**
 * The bundle, the bindings and the stores' contents as a stack declares them, in the Workers runtime. What differs: each
 * region is a server on this machine, and a store is told by its binding, for a plan knows no identifiers.
 */
export class DeclaredEdge {
  regions: Region[] = [];
  private declared: PlannedResource[] = [];
  private runtime!: Miniflare;
  private places: readonly EdgeRegion[] = [];

  async start(stack: string, file?: StackFile): Promise<this> {
    ({ resources: this.declared } = await planStack(projectRoot, stack, true, file));
    this.runtime = await startWorker(this.declared, async (settings) => {
      this.places = settings.regions;
      this.regions = settings.regions.map(({ name }) => new Region(name));
      for (const region of this.regions) await region.start();
      return { regions: settings.regions.map((each) => ({ ...each, origin: this.region(each.name).origin })) };
    });
    return this;
  }

  get bindings(): DeclaredBinding[] {
    return this.only("WorkerVersion").props.bindings as DeclaredBinding[];
  }

  /** The only resource of its type. */
  only(type: string): PlannedResource {
    const [found, ...more] = this.declared.filter((resource) => resource.type.endsWith(`:${type}`));
    if (found === undefined || more.length > 0) throw new Error(`not one resource of type ${type}`);
    return found;
  }

  named(name: string): PlannedResource {
    const found = this.declared.find((resource) => resource.name === name);
    if (found === undefined) throw new Error(`no resource ${name}`);
    return found;
  }

  region(name: string): Region {
    const found = this.regions.find((region) => region.name === name);
    if (found === undefined) throw new Error(`no region ${name}`);
    return found;
  }

  /** @param near name of the region that the visitor is at; default: nobody knows where */
  fetch(url: string, init: RequestInit = {}, near?: string): Promise<Response> {
    const place = this.places.find(({ name }) => name === near);
    const cf = place && { latitude: String(place.latitude), longitude: String(place.longitude) };
    return this.runtime.dispatchFetch(url, { ...init, ...(cf && { cf }) } as RequestInit) as Promise<Response>;
  }

  bucket(): ReturnType<Miniflare["getR2Bucket"]> {
    return this.runtime.getR2Bucket("ASSETS");
  }

  async stop(): Promise<void> {
    await this.runtime.dispose();
    for (const region of this.regions) await region.kill();
  }
}
