import { type EventBusArgs, EventBusEngine, type EventPlan, type RegionalBus } from "../../components";
import type { PlatformConfig } from "../configuration/platform-config";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { EventsSection, PlatformSections, RegionSection } from "../schema";

/** Rules of the regions that replicate each other's topics. */
export function regionErrors(
  { engine, regions, topics }: EventsSection,
  sections: PlatformSections,
): ConfigurationError[] {
  const known = sections.regions.map(({ name }) => name);
  const openTo = (region: string) => engine === EventBusEngine.Strimzi && blockOf(sections, region) === undefined;
  return regions.flatMap(({ region, domain, msk }, index) => {
    const path = `events.regions[${index}]`;
    const first = regions.findIndex((other) => other.region === region);
    const needed = engine === EventBusEngine.Strimzi ? { domain } : { msk };
    return [
      ...(known.includes(region) ? [] : [{ path: `${path}.region`, reason: `must be one of ${known.join(", ")}` }]),
      ...(known.includes(region) && openTo(region)
        ? [
            {
              path: `${path}.region`,
              reason: `"${region}" needs a cidrBlock in regions, because brokers accept connections only from there`,
            },
          ]
        : []),
      ...(topics.some(({ name }) => name === region)
        ? [
            {
              path: `${path}.region`,
              reason: `"${region}" is also the name of a topic, and replicated topics and retry topics would get the same names: rename the topic`,
            },
          ]
        : []),
      ...(first === index
        ? []
        : [{ path: `${path}.region`, reason: `"${region}" is already in regions[${first}]: remove one of them` }]),
      ...Object.entries(needed).flatMap(([key, value]) =>
        value === undefined ? [{ path: `${path}.${key}`, reason: `is missing: engine ${engine} needs it` }] : [],
      ),
    ];
  });
}

const blockOf = ({ regions }: Pick<PlatformSections, "regions">, region: string): string | undefined =>
  regions.find(({ name }) => name === region)?.cidrBlock;

/** Whether this region's topics are replicated to another one. */
export function isCopied({ regions }: EventsSection, region: string): boolean {
  return regions.length > 1 && regions.some((each) => each.region === region);
}

/**
 * Topics that other regions replicate, with their subscriptions. Entities' topics always are, others unless they say otherwise.
 */
export function copiedPlan({ topics }: EventsSection, plan: EventPlan): EventPlan {
  const left = new Set(topics.filter(({ isCopied: copies }) => !copies).map(({ name }) => name));
  return {
    topics: plan.topics.filter(({ name }) => !left.has(name)),
    clients: plan.clients.map((client) => ({
      ...client,
      groups: client.subscriptions.filter(({ topic }) => !left.has(topic)).map(({ group }) => group),
      publishes: Object.fromEntries(Object.entries(client.publishes).filter(([, topic]) => !left.has(topic))),
    })),
  };
}

/** MSK has no backups. So in production each region's topics must also be in another region or in the archive. */
export function keptElsewhereErrors(events: EventsSection, sections: PlatformSections): ConfigurationError[] {
  if (events.engine !== EventBusEngine.Msk || sections.environment !== "prod") return [];
  if (sections.eventArchive !== undefined) return [];
  const lost = sections.regions.map(({ name }) => name).filter((name) => !isCopied(events, name));
  if (lost.length === 0) return [];
  const reason = `is msk, which has no backups, so losing the cluster loses all events of ${lost.join(", ")}`;
  return [
    {
      path: "events.engine",
      reason: `${reason}: add the section eventArchive, or replicate topics to other regions with events.regions`,
    },
  ];
}

/** How other regions reach this one's brokers. */
export function regionalAccess(
  { regions }: EventsSection,
  config: PlatformConfig,
  { name }: RegionSection,
): Pick<EventBusArgs, "regions"> {
  const own = regions.find(({ region }) => region === name);
  if (own?.domain === undefined || regions.length < 2) return {};
  const { domain, annotations } = own;
  const others = regions.filter(({ region }) => region !== name);
  const sources = others.flatMap(({ region }) => blockOf(config, region) ?? []);
  return { regions: { domain, sources, annotations } };
}

/** The other regions, if this one replicates topics. */
export function sourcesOf({ regions }: EventsSection, config: PlatformConfig, { name }: RegionSection): RegionalBus[] {
  if (!regions.some(({ region }) => region === name)) return [];
  return regions
    .filter(({ region }) => region !== name)
    .map(({ region, domain, msk = {} }) => {
      const cidrBlock = blockOf(config, region);
      return {
        region,
        domain,
        cidrBlock,
        ...msk,
      };
    });
}
