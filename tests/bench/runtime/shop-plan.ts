import { join } from "node:path";
import type { TableDefinition } from "../../../components/database/tables";
import { entityTable } from "../../../components/entities/expansion";
import { hasCode, shopStack, writeProject } from "../../../examples/shop/run/project";
import { planStack } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import type { DeclaredObject } from "../../../cli/rehearsal/operators/kafka/operators";
import { writeEventSchemas } from "../../../scripts/generate/event-schema-files";
import type { Declared } from "../../e2e/kafka/declared";

type Variables = Record<string, string>;

export interface Shop {
  declared: Declared;
  tables: TableDefinition[];
  variables: Map<string, Variables>;
}

interface Deployment {
  metadata: { name: string };
  spec: { template: { spec: { containers: { env: { name: string; value?: string }[] }[] } } };
}

const folder = join(projectRoot, ".rehearsal/bench-shop");
export const shopSchemas = join(folder, "event-schemas");

export async function planShop(): Promise<Shop> {
  writeProject(folder);
  writeEventSchemas(shopStack, shopSchemas, folder);
  const { resources } = await planStack(folder, shopStack);
  const propsOf = <Props>(pattern: RegExp) =>
    resources.filter(({ type }) => pattern.test(type)).map(({ props }) => props as Props);
  const variables = new Map<string, Variables>();
  const configuration = propsOf<{ metadata: { name?: string }; data?: Variables }>(/:ConfigMap$/);
  for (const { metadata, spec } of propsOf<Deployment>(/:Deployment$/)) {
    if (!hasCode(metadata.name)) continue;
    const given = spec.template.spec.containers[0]?.env.map(({ name, value }) => [name, value]) ?? [];
    const own = configuration.find((each) => each.metadata.name === metadata.name);
    variables.set(metadata.name, { ...Object.fromEntries(given), ...own?.data });
  }
  const entities = [...variables.values()].flatMap(({ OMEGA_SERVICE = "" }) =>
    Object.keys(JSON.parse(OMEGA_SERVICE).entities),
  );
  return {
    variables,
    tables: entities.map((name) => entityTable({ name })),
    declared: {
      objects: propsOf<DeclaredObject>(/^kubernetes:kafka.strimzi.io/),
      routes: new Map([...variables].map(([name, { OMEGA_EVENTS = "" }]) => [name, JSON.parse(OMEGA_EVENTS)])),
    },
  };
}
