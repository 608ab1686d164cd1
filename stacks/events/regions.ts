import { EventBusEngine } from "../../components";
import { isReplicated, type Replication } from "../../components/builder/replication";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { EventsSection, PlatformSections } from "../schema";

/** Rules of the regions that replicate each other's topics. */
export function regionErrors({ engine, regions }: EventsSection, sections: PlatformSections): ConfigurationError[] {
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

/** MSK has no backups. So in production each region's topics must also be in another region or in the archive. */
export function keptElsewhereErrors(events: EventsSection, sections: PlatformSections): ConfigurationError[] {
  if (events.engine !== EventBusEngine.Msk || sections.environment !== "prod") return [];
  if (sections.eventArchive !== undefined) return [];
  const lost = sections.regions.map(({ name }) => name).filter((name) => !isReplicated(events.regions, name));
  if (lost.length === 0) return [];
  const reason = `is msk, which has no backups, so losing the cluster loses all events of ${lost.join(", ")}`;
  return [
    {
      path: "events.engine",
      reason: `${reason}: add the section eventArchive, or replicate topics to other regions with events.regions`,
    },
  ];
}

/** Entities' topics are always replicated, and others unless they say otherwise. */
export function replicationOf(
  { regions, topics }: EventsSection,
  sections: Pick<PlatformSections, "regions">,
): Replication {
  return {
    regions: regions.map(({ msk, ...each }) => ({ ...each, cidrBlock: blockOf(sections, each.region), ...msk })),
    localTopics: topics.filter(({ isCopied }) => !isCopied).map(({ name }) => name),
  };
}
