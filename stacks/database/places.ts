import { DatabaseEngine } from "../../components/database/capabilities";
import { listPlaces, type Places } from "../../components/shared/arguments";
import type { PlatformSections } from "../schema";
import { type DatabasePart, databaseParts } from "./parts";

type Sections = Pick<PlatformSections, "database" | "services" | "namespace">;

/** Places in the stack file of the settings of a region's databases. */
export function databasePlaces(sections: Sections, region: string): Places {
  const parts = sections.database === undefined ? [] : databaseParts(sections.database, sections);
  const places = parts.flatMap((part, index) => {
    const at = `databases[${index}]`;
    const ofSettings = Object.entries(placesOf(part, sections, region)).map(([key, place]) => [`${at}.${key}`, place]);
    return [[at, "database"], ...ofSettings];
  });
  return Object.fromEntries(places);
}

function placesOf({ section, owner, keyspaceIndexes }: DatabasePart, { services }: Sections, region: string): Places {
  const keyspaces = keyspaceIndexes.map((index) => `database.keyspaces[${index}]`);
  const ofAurora = (key: "instanceClass" | "instances"): string =>
    section.keyspaces[0]?.ownCluster?.[key] === undefined
      ? `database.aurora.${key}`
      : `${keyspaces[0]}.ownCluster.${key}`;
  const sized = services.findIndex(({ name, database }) => name === owner && database?.size !== undefined);
  const ofSize = sized === -1 ? "database.size" : `services[${sized}].database.size`;
  const hasClass = section.engine === DatabaseEngine.Aurora && section.aurora.instanceClass !== undefined;
  const ofInstances = hasClass ? ofAurora("instanceClass") : ofSize;
  const bucket = `database.vitess.backups.buckets.${region}`;
  return {
    ...listPlaces("keyspaces", keyspaces),
    budget: section.external === undefined ? ofInstances : "database.external.connectionBudget",
    instanceClass: ofAurora("instanceClass"),
    "aurora.instances": ofAurora("instances"),
    "vitess.zones": `database.vitess.zones.${region}`,
    "vitess.backups.bucket": bucket,
    "vitess.backups.folder": `${bucket}.folder`,
  };
}
