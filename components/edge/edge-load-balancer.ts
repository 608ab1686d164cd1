import { isIP } from "node:net";
import * as cloudflare from "@pulumi/cloudflare";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked, ifKnown, ifUnwrapped, wholeNumberProblems } from "../shared/arguments";
import { healthPath as gatewayHealthPath } from "../gateway/requests";
import type { ZoneArgs } from "../shared/platform-zone";
import { derived, field, unwrapped } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { disposable } from "../shared/protection";
import { nearestCloudflareRegion } from "./cloudflare-region";
import { type CloudflarePlan, defaultPlan, planLimits } from "./plan";
import { type EdgeRegionSettings, originHost, regionProblems, writerProblems } from "./region";

export interface BalancedRegion extends EdgeRegionSettings {
  /** DNS name or IP address of its gateway. */
  address: pulumi.Input<string>;
  /** Whether it gets no requests. Health checks go on. @default false */
  isDrained?: boolean;
  /** Percentage of its visitors that go to the next region. From 0 to 50. @default 0 */
  shedPercent?: pulumi.Input<number>;
}

export interface EdgeLoadBalancerArgs {
  accountId: pulumi.Input<string>;
  zone: pulumi.Input<ZoneArgs>;
  /** The plan sets the time between two health checks. @default pro */
  plan?: pulumi.Input<CloudflarePlan>;
  /** The platform's own hosts. */
  hosts: string[];
  /** In the order in which they are tried where none is nearest. */
  regions: BalancedRegion[];
  /** The only region that takes writes. It gets all requests while it is healthy and not drained. @default the nearest does */
  writerRegion?: pulumi.Input<string>;
  /** Path at which a working gateway answers 2xx. @default `/healthz`, which a `Gateway` answers itself */
  healthPath?: pulumi.Input<string>;
  /** Gets a mail when a region is down. @default nobody, as the regions have alerts of their own */
  notificationEmail?: pulumi.Input<string>;
}

/** Seconds after which a health check fails. */
const checkSeconds = 5;

/** In percent. */
export const shedBounds = [0, 50] as const;

/**
 * Load balancer of the platform's hosts, which picks the nearest healthy region. Where a Worker has a route, it answers instead
 * and picks the region itself. Without the Worker's routes the load balancer gets all requests.
 *
 * @see `Edge`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { EdgeLoadBalancer } from "omega-platform";
 *
 * new EdgeLoadBalancer("load-balancer", {
 *   accountId: "0123456789abcdef0123456789abcdef",
 *   zone: { id: "0123456789abcdef0123456789abcdef", name: "shop.example" },
 *   hosts: ["api.shop.example"],
 *   regions: [{ name: "us-east", latitude: 39, longitude: -77, address: "gateway.us-east.example.com" }],
 * });
 */
export class EdgeLoadBalancer extends pulumi.ComponentResource {
  /** By host. */
  readonly loadBalancers: Record<string, cloudflare.LoadBalancer> = {};

  constructor(name: string, args: WithLiterals<EdgeLoadBalancerArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: EdgeLoadBalancerArgs, options?: pulumi.ComponentResourceOptions) {
    super(
      "omega:index:EdgeLoadBalancer",
      name,
      {},
      checked(`EdgeLoadBalancer "${name}"`, args, balancerProblems, options),
    );
    const { accountId, zone, hosts, regions, notificationEmail } = args;
    const pools = regions.map((region) => ({ region, id: this.makeRegion(name, region, args) }));
    const serving = pools.filter(({ region }) => region.isDrained !== true);
    const order = derived(args.writerRegion, (writer) => {
      const isWriter = ({ region }: (typeof pools)[number]): boolean => region.name === writer;
      return [...serving.filter(isWriter), ...serving.filter((pool) => !isWriter(pool))].map(({ id }) => id);
    });
    const fallbackPool = unwrapped(order, ([first = ""]) => first);
    // Without the Worker nobody tells writes from reads, or knows who has just written.
    const steeringPolicy = derived(args.writerRegion, (writer) =>
      regions.length === 1 || writer !== undefined ? "off" : "proximity",
    );
    for (const host of hosts) {
      this.loadBalancers[host] = new cloudflare.LoadBalancer(
        `${name}-${host}`,
        {
          zoneId: field(zone, "id"),
          name: host,
          description: onePoolException(regions.length, serving.length),
          proxied: true,
          enabled: true,
          defaultPools: order,
          fallbackPool,
          // Steering by proximity must be ordered: https://developers.cloudflare.com/load-balancing/understand-basics/traffic-steering/
          steeringPolicy,
          locationStrategy: { mode: "pop", preferEcs: "proximity" },
          adaptiveRouting: { failoverAcrossPools: true },
          sessionAffinity: "none",
        },
        { parent: this, ...disposable },
      );
    }
    if (notificationEmail !== undefined) {
      // Cloudflare no longer accepts `notificationEmail` on a pool.
      new cloudflare.NotificationPolicy(
        `${name}-unhealthy`,
        {
          accountId,
          name: `${name}: a region is down`,
          alertType: "load_balancing_health_alert",
          enabled: true,
          filters: { poolIds: pools.map(({ id }) => id), eventSources: ["pool"], newHealths: ["Unhealthy"] },
          mechanisms: { emails: [{ id: notificationEmail }] },
        },
        { parent: this, ...disposable },
      );
    }
    this.registerOutputs({});
  }

  private makeRegion(
    name: string,
    region: BalancedRegion,
    { accountId, zone, plan = defaultPlan, healthPath = gatewayHealthPath }: EdgeLoadBalancerArgs,
  ): pulumi.Output<string> {
    const child = { parent: this };
    const host = derived(field(zone, "name"), (zoneName) => originHost(region.name, { name: zoneName }));
    const address = pulumi.output(region.address);
    new cloudflare.DnsRecord(
      `${name}-${region.name}-origin`,
      {
        zoneId: field(zone, "id"),
        name: host,
        type: address.apply(recordType),
        content: address,
        proxied: true,
        ttl: 1,
        comment: `Gateway of ${region.name}, asked by the Worker`,
      },
      // Another type replaces the record, and no other record can have the name of a CNAME.
      { ...child, ...disposable, deleteBeforeReplace: true },
    );
    const monitor = new cloudflare.LoadBalancerMonitor(
      `${name}-${region.name}-monitor`,
      {
        accountId,
        type: "https",
        method: "GET",
        path: healthPath,
        port: 443,
        expectedCodes: "2xx",
        header: { Host: [host] },
        // Checks come from the zone, with the client certificate that the gateway requires.
        probeZone: field(zone, "name"),
        followRedirects: false,
        allowInsecure: false,
        interval: derived(plan, (known) => planLimits[known].monitorSeconds),
        timeout: checkSeconds,
        retries: 2,
        description: `Gateway of ${region.name}`,
      },
      { ...child, ...disposable },
    );
    const { latitude, longitude, shedPercent = 0 } = region;
    const pool = new cloudflare.LoadBalancerPool(
      `${name}-${region.name}-pool`,
      {
        accountId,
        latitude,
        longitude,
        name: `${name}-${region.name}`,
        enabled: true,
        minimumOrigins: 1,
        monitor: monitor.id,
        // Without it every data center would check, which only Enterprise allows: some 300 checks in ten seconds.
        checkRegions: [nearestCloudflareRegion(region).checkRegion],
        // The visitor's own host stays in the request: the gateway serves it too.
        origins: [{ name: region.name, address, enabled: true, weight: 1, flattenCname: true }],
        loadShedding: {
          defaultPercent: shedPercent,
          defaultPolicy: "random",
          sessionPercent: 0,
          sessionPolicy: "hash",
        },
      },
      { ...child, ...disposable },
    );
    return pool.id;
  }
}

/** The policy edge-failover refuses a single pool without a reason. It must not stop a failover. */
function onePoolException(regions: number, serving: number): string | undefined {
  if (serving > 1) return undefined;
  const reason = regions === 1 ? "the platform has one region" : "the other regions are drained";
  return `omega-policies/one-pool: ${reason}`;
}

function recordType(address: string): string {
  return { 0: "CNAME", 4: "A", 6: "AAAA" }[isIP(address)] ?? "CNAME";
}

/** All problems of a load balancer. */
export function balancerProblems({
  hosts,
  regions,
  healthPath = gatewayHealthPath,
  zone,
  writerRegion,
}: Pick<EdgeLoadBalancerArgs, "hosts" | "healthPath" | "writerRegion"> & {
  regions: Omit<BalancedRegion, "address">[];
  zone: pulumi.Input<Pick<ZoneArgs, "name">>;
}): ArgumentProblem[] {
  const isServing = regions.some(({ isDrained }) => isDrained !== true);
  return [
    ...regionProblems(regions),
    ...ifKnown(writerRegion, (known) => writerProblems(regions, known)),
    ...regions.flatMap(({ shedPercent }, index) =>
      wholeNumberProblems(`regions[${index}].shedPercent`, shedPercent, ...shedBounds),
    ),
    ...(regions.length > 0 && !isServing
      ? [{ path: "regions", reason: "are all drained, so no region would answer: remove one from drained" }]
      : []),
    ...(hosts.length > 0 ? [] : [{ path: "hosts", reason: "must have at least one entry" }]),
    ...ifUnwrapped(zone, ({ name }) =>
      ifKnown(name, (known) =>
        hosts.flatMap((host, index) =>
          host === known || host.endsWith(`.${known}`)
            ? []
            : [{ path: `hosts[${index}]`, reason: `${host} must be in the zone ${known}` }],
        ),
      ),
    ),
    ...ifKnown(healthPath, (known) =>
      known.startsWith("/") ? [] : [{ path: "healthPath", reason: `"${known}" must begin with /` }],
    ),
  ];
}
