import type { EventContract, TableDefinition, TopicDeclaration } from "../components";
import { type EntityExpansion, expandEntities, mergeContracts } from "../components/entities/expansion";
import { entityProblems } from "../components/entities/problems";
import { isDataSchema } from "../components/events/data-schema";
import { type EventSchema, numbered, packagedSchemas } from "../components/events/event-schemas";
import { placed } from "../components/shared/arguments";
import type { ConfigurationError } from "./configuration/configuration-error";
import { withClients } from "./configuration/team-clients";
import type { PlatformSections } from "./schema";

type Sections = Pick<PlatformSections, "entities" | "events" | "services">;

/** The stack's own schemas, and the samples of other types. */
export function declaredSchemas({ events }: Pick<Sections, "events">): EventSchema[] {
  const own = Object.entries(events?.schemas ?? {}).flatMap(([type, versions]) => numbered(type, versions));
  return [...packagedSchemas().schemas.filter(({ type }) => own.every((schema) => schema.type !== type)), ...own];
}

function expand({ entities, events }: Pick<Sections, "entities" | "events">): EntityExpansion {
  const definitions = entities.map((entity) => ({ ...entity, schemas: entity.schemas.filter(isDataSchema) }));
  return expandEntities(definitions, { topics: events?.topics ?? [], schemas: declaredSchemas({ events }) });
}

/** Schemas of entities' events, except those that are declared. */
export function entitySchemas(sections: Pick<Sections, "entities" | "events">): EventSchema[] {
  return expand(sections).schemas;
}

/** Tables of entities, by keyspace. */
export function entityTables(sections: Pick<Sections, "entities" | "events">): Record<string, TableDefinition[]> {
  const { tables } = expand(sections);
  const keyspaces = [...new Set(tables.map(({ keyspace }) => keyspace))];
  return Object.fromEntries(
    keyspaces.map((name) => [name, tables.filter(({ keyspace }) => keyspace === name).map(({ table }) => table)]),
  );
}

export interface EventDeclarations {
  /** The section's topics in their order, followed by those for entities. */
  topics: TopicDeclaration[];
  /** The services' contracts in their order. Those of hooks that run outside the platform come last. */
  contracts: EventContract[];
}

/** Topics and contracts, as declared and with what entities add. */
export function eventDeclarations(sections: Sections): EventDeclarations {
  const { topics, contracts } = expand(sections);
  const declared = sections.services.map(({ name, publishes, consumes, consumer }) => ({
    name,
    publishes,
    consumes,
    consumer,
  }));
  // A tier's pool is its service once more: it makes the same changes and publishes the same events.
  const ofPools = sections.services.flatMap(({ name, pool }) =>
    contracts.filter((each) => each.name === pool?.of).map(({ publishes }) => ({ name, publishes, consumes: [] })),
  );
  return {
    topics: [...(sections.events?.topics ?? []), ...topics],
    contracts: mergeContracts([...declared, ...ofPools, ...contracts]),
  };
}

/** Rules of entities, also together with the services and the database. */
export function entityErrors(sections: PlatformSections): ConfigurationError[] {
  const { entities, services, database, events } = sections;
  if (entities.length === 0) return [];
  const missing = Object.entries({ database, events }).filter(([, section]) => section === undefined);
  if (missing.length > 0) {
    return missing.map(([name]) => ({ path: "entities", reason: `need the section ${name}, which is missing` }));
  }
  const declarations = {
    services: services.map(({ name }) => name),
    keyspaces: database?.keyspaces.map(({ name }) => name) ?? [],
    consumers: withClients(sections).services,
  };
  return placed("entities", entityProblems(entities, declarations));
}
