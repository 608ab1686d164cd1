import type * as pulumi from "@pulumi/pulumi";
import type { ShardedDatabaseArgs } from "../../components";
import type { DatabaseShape } from "../../components/database/problems";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformConfig } from "../configuration/platform-config";
import type { RegionCloud } from "../foundation/cluster";
import type { DatabaseSection, PlatformSections } from "../schema";
import type { DatabasePart } from "./parts";

/** Sections that an engine's settings depend on. */
export type EngineSections = Pick<PlatformSections, "scope" | "environment" | "regions" | "cluster"> &
  // Checks of the stack file have no secrets.
  Partial<Pick<PlatformConfig, "secrets">>;

/** A database on a cluster that the platform creates on AWS. */
export interface DatabaseOnAws {
  part: DatabasePart;
  config: PlatformConfig;
  args: ShardedDatabaseArgs;
  cloud: RegionCloud;
  /** The database's namespace. */
  namespace: pulumi.ComponentResource;
}

/** What a stack does for one engine. What the engine itself does is in its `EngineDefinition`. */
export interface StackEngine {
  /** The engine's own arguments in one region, from its part of the section. */
  argsOf(section: DatabaseSection, sections: EngineSections, region: string): Partial<DatabaseShape>;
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
  /** Creates what it needs from AWS. Returns the arguments that follow from that, and what must exist first. */
  buildOnAws?(database: DatabaseOnAws): { args: Partial<ShardedDatabaseArgs>; dependsOn: pulumi.Resource[] };
}
