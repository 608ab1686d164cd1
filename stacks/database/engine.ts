import type { DatabaseModel } from "../../components/builder/model";
import type { StackSettings } from "../configuration/platform-config";
import type { DatabaseSection } from "../schema";
import type { DatabasePart } from "./parts";

/** Sections that an engine's settings depend on. */
export type EngineSections = Pick<StackSettings, "scope" | "environment" | "regions" | "cluster" | "secrets">;

/** What a stack does for one engine. What the engine itself does is in its `EngineDefinition`. */
export interface StackEngine {
  /** The engine's own arguments in one region, from its part of the section. */
  argsOf(section: DatabaseSection, sections: EngineSections, region: string): Partial<DatabaseModel["settings"]>;
  /** Whether a database with these keyspaces replicates between regions. Only for engines that decide this at its creation. */
  isGlobal?(keyspaces: DatabaseSection["keyspaces"], sections: EngineSections): boolean;
  /** Its settings on a cluster that the platform creates on AWS. */
  onAws?(
    part: DatabasePart,
    config: StackSettings,
    settings: DatabaseModel["settings"],
  ): Pick<DatabaseModel, "aurora" | "rds">;
}
