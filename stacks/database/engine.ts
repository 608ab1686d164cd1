import type { DatabaseModel } from "../../components/builder/model";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformConfig } from "../configuration/platform-config";
import type { DatabaseSection, PlatformSections } from "../schema";
import type { DatabasePart } from "./parts";

/** Sections that an engine's settings depend on. */
export type EngineSections = Pick<PlatformSections, "scope" | "environment" | "regions" | "cluster"> &
  // Checks of the stack file have no secrets.
  Partial<Pick<PlatformConfig, "secrets">>;

/** What a stack does for one engine. What the engine itself does is in its `EngineDefinition`. */
export interface StackEngine {
  /** The engine's own arguments in one region, from its part of the section. */
  argsOf(section: DatabaseSection, sections: EngineSections, region: string): Partial<DatabaseModel["settings"]>;
  /** Places of these arguments in the stack file, where the names differ. */
  placesOf?(region: string): Record<string, string>;
  /** Rules together with other sections. */
  errors?(section: DatabaseSection, sections: EngineSections): ConfigurationError[];
  /** Whether a database with these keyspaces replicates between regions. Only for engines that decide this at its creation. */
  isGlobal?(keyspaces: DatabaseSection["keyspaces"], sections: EngineSections): boolean;
  /**
   * Connections of all services together beyond which it refuses more. Undefined if that is unknown, or if a proxy shares the
   * database's connections among any number of clients.
   */
  connectionLimit?(section: DatabaseSection, isOnAws: boolean): number | undefined;
  /** Its settings on a cluster that the platform creates on AWS. */
  onAws?(
    part: DatabasePart,
    config: PlatformConfig,
    settings: DatabaseModel["settings"],
  ): Pick<DatabaseModel, "aurora" | "rds">;
}
