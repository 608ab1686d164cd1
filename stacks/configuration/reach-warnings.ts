import { cloudflareNetworks } from "../../components/edge/networks";
import { parseBlock } from "../../components/foundation/address-plan";
import { ClusterSource, type PlatformSections } from "../schema";
import type { DataLayout } from "./previous";
import { vitessBucket } from "./vitess-bucket";

/** An update succeeds with these settings, and the edge's requests to the gateway then fail. */
export function originWarnings({ edge, gateway }: Pick<PlatformSections, "edge" | "gateway">): string[] {
  if (edge === undefined || gateway === undefined) return [];
  const warnings: string[] = [];
  if (gateway.acme === undefined && gateway.certificateSecret === undefined) {
    warnings.push(
      "gateway.acme: is missing, and Cloudflare refuses a private CA's certificate (error 526): set it, or certificateSecret",
    );
  }
  const refused = cloudflareNetworks.filter((network) => !gateway.sources.some((source) => contains(source, network)));
  if (refused.length > 0) {
    warnings.push(
      `gateway.sources: lacks ${refused.length} of the edge's networks, such as ${refused[0]}: add the word cloudflare`,
    );
  }
  return warnings;
}

function contains(source: string, network: string): boolean {
  const outer = parseBlock(source);
  const inner = parseBlock(network);
  if (outer === undefined || inner === undefined || outer.prefix > inner.prefix) return false;
  return outer.base <= inner.base && inner.base < outer.base + 2 ** (32 - outer.prefix);
}

/** Tablets start from the bucket. Once a database exists, it has reached it. */
export function bucketWarnings(sections: PlatformSections, { shards }: DataLayout): string[] {
  const bucket = vitessBucket(sections);
  if (bucket === undefined || Object.keys(shards).length > 0) return [];
  const hasRole = sections.cluster.source === ClusterSource.Eks && bucket.endpoint === undefined;
  if (hasRole || bucket.credentials !== undefined || bucket.accessKeyId !== undefined) return [];
  return [
    `${bucket.path}: has no key, so tablets start only if their pods have a role for it: set accessKeyId and the secret databaseBackupKey`,
  ];
}
