import { type PlannedResource, planStack } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import { fullStack } from "../../stacks/full-stack";

/** A file of `modules/`, as a stack file names it. */
export const moduleFile = (name: string): string => `tests/e2e/edge/modules/${name}.ts`;

/** What the stack `dev` declares with a database for modules, and with these further keys. */
export async function declaredWith(edge: object, gateway: object = {}): Promise<PlannedResource[]> {
  const { config, secrets } = fullStack();
  const readers = { dialect: "postgresql", host: "db.example.com", database: "shop", username: "edge" };
  const database = { ...readers, regionHosts: { "us-east": "east.db.example.com" } };
  const changed = {
    "omega:edge": { ...(config["omega:edge"] as object), database, ...edge },
    "omega:gateway": { ...(config["omega:gateway"] as object), ...gateway },
    "omega:edgeDatabasePassword": "unused",
  };
  const file = { config: { ...config, ...changed }, secrets: [...secrets, "omega:edgeDatabasePassword"] };
  return (await planStack(projectRoot, "dev", true, file)).resources;
}
