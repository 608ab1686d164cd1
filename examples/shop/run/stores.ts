import { readFileSync } from "node:fs";
import type { Miniflare } from "miniflare";
import type { PlannedResource } from "../../../cli/plan/plan";

type DeclaredResource = Pick<PlannedResource, "type" | "parent" | "props">;

interface DeclaredObject {
  key: string;
  source: { path: string | Promise<string> };
  contentType: string;
  cacheControl: string;
  metadata: Record<string, string>;
}

/** Writes the entries and the files that stacks declare, as their update does at Cloudflare. Earlier ones stay. */
export async function fillStores(runtime: Miniflare, declared: readonly DeclaredResource[]): Promise<void> {
  const ofType = (type: string) => declared.filter((resource) => resource.type.endsWith(`:${type}`));
  const bucket = await runtime.getR2Bucket("ASSETS");
  for (const { props } of ofType("BucketObjectv2")) {
    const { key, source, contentType, cacheControl, metadata } = props as unknown as DeclaredObject;
    const content = new Uint8Array(readFileSync(await source.path));
    await bucket.put(key, content, { httpMetadata: { contentType, cacheControl }, customMetadata: metadata });
  }
  const [tenants, flags] = [await runtime.getKVNamespace("TENANTS"), await runtime.getKVNamespace("FLAGS")];
  for (const { parent, props } of ofType("WorkersKv")) {
    // A plan has no identifiers of stores.
    const store = parent?.endsWith("FlagStore::flags") === true ? flags : tenants;
    await store.put(String(props.keyName), String(props.value));
  }
}
