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

/** Errors in the package's files, and in `events.schemas`. */
export function eventSchemaErrors({ events }: Pick<PlatformSections, "events">): ConfigurationError[] {
  const own = Object.entries(events?.schemas ?? {}).flatMap(([type, versions]) => {
    const path = `events.schemas["${type}"]`;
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
