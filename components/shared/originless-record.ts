import * as cloudflare from "@pulumi/cloudflare";
import type * as pulumi from "@pulumi/pulumi";
import type { PlatformZone } from "./platform-zone";
import { disposable } from "./protection";

/** IPv6's discard prefix: the name is proxied, and a Worker answers, so there is no server behind it. */
const discardAddress = "100::";

/** A host that only a Worker answers. */
export function originlessRecord(
  name: string,
  zone: PlatformZone,
  host: pulumi.Input<string>,
  comment: string,
  options: pulumi.CustomResourceOptions,
): cloudflare.DnsRecord {
  const record = { zoneId: zone.id, name: host, type: "AAAA", content: discardAddress, proxied: true, ttl: 1, comment };
  return new cloudflare.DnsRecord(name, record, { ...options, ...disposable });
}
