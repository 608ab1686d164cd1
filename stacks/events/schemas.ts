import { type EventSchema, isEventType, packagedSchemas, versionProblems } from "../../components/events/event-schemas";
import { covers } from "../../components/events/event-types";
import { placed } from "../../components/shared/arguments";
import type { ConfigurationError } from "../configuration/configuration-error";
import { declaredSchemas, entitySchemas } from "../entities";
import type { PlatformSections } from "../schema";

/** Schemas of all events: the declared ones, and those of entities. */
export function platformSchemas(sections: Pick<PlatformSections, "entities" | "events">): EventSchema[] {
  return [...declaredSchemas(sections), ...entitySchemas(sections)];
}

/** Types that services name, and that the library would refuse. A stack without schemas of its own may not use the library. */
export function schemaWarnings(sections: PlatformSections): string[] {
  if (Object.keys(sections.events?.schemas ?? {}).length === 0) return [];
  const known = new Set(platformSchemas(sections).map(({ type }) => type));
  const named = new Set(sections.services.flatMap(({ publishes, consumes }) => [...publishes, ...consumes]));
  return [...named]
    .filter((type) => isEventType(type) && !known.has(type))
    .map((type) => `events.schemas: lacks "${type}", which a service publishes or consumes: add it`);
}

/** Errors in the package's files, and in `events.schemas`. */
export function eventSchemaErrors({ events }: Pick<PlatformSections, "events">): ConfigurationError[] {
  const own = Object.entries(events?.schemas ?? {}).flatMap(([type, versions]) => {
    const path = `events.schemas.${type}`;
    const isCarried = events?.topics.some((topic) => topic.events.some((pattern) => covers(pattern, type)));
    const reason = !isEventType(type)
      ? 'must be an event type such as "order.created"'
      : isCarried
        ? undefined
        : "is in no topic: add it to the events of one in events.topics";
    return [...(reason === undefined ? [] : [{ path, reason }]), ...placed(path, versionProblems(versions))];
  });
  return [
    ...packagedSchemas().problems.map(({ path, reason }) => ({ path: `components/events/schemas/${path}`, reason })),
    ...own,
  ];
}
