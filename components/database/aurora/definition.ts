import { images } from "../../shared/images";
import type { EngineDefinition } from "../definition";
import { Dialect } from "../dialect";
import type { AuroraConnection } from "./aurora-cluster";
import { AuroraEngine } from "./engine";
import { auroraBudget } from "./sizes";

export const auroraDefinition: EngineDefinition<{ aurora?: AuroraConnection }> = {
  facts: ({ size }) => ({
    dialect: Dialect.PostgreSql,
    connectionBudget: auroraBudget(size),
    // Its jobs call AWS' API.
    namespace: { hasData: false, reachesOutside: true },
    unusedSettings: ["gibibytes", "storageClassName"],
    tenantJobObstacle: "can't be done by a Job on aurora",
  }),
  problems: ({ keyspaces, regions }) =>
    regions.length > 1 && new Set(keyspaces.map(({ spansRegions }) => spansRegions)).size > 1
      ? [{ path: "keyspaces", reason: "must all have the same spansRegions, because they are in one Aurora cluster" }]
      : [],
  requires: () => ["aurora"],
  create: (name, { aurora, image = images.awsCli, ...args }, options) =>
    aurora && new AuroraEngine(name, { ...args, connection: aurora, image }, options),
};
