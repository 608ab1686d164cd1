import type * as pulumi from "@pulumi/pulumi";

/** A zone at Cloudflare. */
export interface PlatformZone {
  /** Id of the zone, from Cloudflare's dashboard. */
  id: pulumi.Input<string>;
  /** Domain of the zone, e.g. shop.example. */
  name: string;
}

/** A zone whose name may be an Output too. */
export interface ZoneArgs {
  id: pulumi.Input<string>;
  /** E.g. `example.com`. */
  name: pulumi.Input<string>;
}
