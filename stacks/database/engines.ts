import { DatabaseEngine } from "../../components";
import { isEngine } from "../../components/database/engines";
import type { DatabaseSection } from "../schema";
import { externalOf } from "../schema/database";
import { auroraInStack } from "./aurora";
import type { StackEngine } from "./engine";
import { postgresInStack } from "./postgres";
import { vitessInStack } from "./vitess";

/** For a database that somebody else runs, the stack only passes the settings on. */
const passedOn: StackEngine = {
  argsOf: (section) => ({ external: externalOf(section) }),
};

const engines: Record<DatabaseEngine, StackEngine> = {
  [DatabaseEngine.Postgres]: postgresInStack,
  [DatabaseEngine.Vitess]: vitessInStack,
  [DatabaseEngine.Aurora]: auroraInStack,
  [DatabaseEngine.External]: passedOn,
};

/** Rules between sections also run with an unknown engine. */
export const stackEngineOf = ({ engine }: Pick<DatabaseSection, "engine">): StackEngine =>
  isEngine(engine) ? engines[engine] : passedOn;
