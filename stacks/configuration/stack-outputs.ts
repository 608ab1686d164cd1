import { z } from "zod";

const text = z.string();

/** Output of a stack whose edge has `purgeOnDeploy`. Regions pass it on to their teams. */
export const releaseStoreSchema = z.object({ accountId: text, namespaceId: text });
export type ReleaseStoreOutput = z.output<typeof releaseStoreSchema>;

/** What a stack with `gateway.previews` is to previews. */
export const previewsSchema = z.object({
  gateway: z.object({ namespace: text, domain: text, hosts: z.array(text), hasAuthentication: z.boolean() }),
  /** Whether the gateway enforces the `authorization` of routes. Left out if it doesn't. */
  checksClaims: z.boolean().optional(),
  /** Those that it needs itself, and so has in its cluster. */
  operators: z.array(text),
  /** A class that deletes unused volumes, where the cluster's default keeps them. */
  storageClassName: text.exactOptional(),
});
export type PreviewsOutput = z.output<typeof previewsSchema>;
