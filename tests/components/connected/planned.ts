import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { planProgram, type PlannedResource } from "../../../cli/plan/plan";
import { evaluate } from "../../../policies/rules";
import { quietly } from "../../stacks/planned";
import type { Inputs } from "../service/made";

/** The resources of a program. @param config with keys of this project, but without its name */
export async function resourcesOf(
  program: () => unknown,
  config: object = {},
  stack = "prod",
): Promise<PlannedResource[]> {
  const entries = Object.entries(config).map(([key, value]) => [`omega:${key}`, value]);
  const file = { config: Object.fromEntries(entries), secrets: [] };
  const plan = await quietly(() => planProgram(async () => void program(), stack, file));
  return plan.resources;
}

/** All findings, with all checks enforced. */
export const findingsOf = (resources: PlannedResource[]): string[] =>
  evaluate(resources, { pack: { enforceVersion: "latest" } }).map(({ message }) => message);

export const objectsOf = (resources: PlannedResource[], kind: string): Inputs[] =>
  resources.filter(({ type }) => type.endsWith(`:${kind}`)).map(({ props }) => props);

/** The variables of a service's container. */
export function variablesOf(resources: PlannedResource[], service: string): Inputs {
  const deployment = objectsOf(resources, "Deployment").find(({ metadata }) => metadata.name === service);
  const [{ env }] = deployment!.spec.template.spec.containers;
  return Object.fromEntries(env.map(({ name, value, valueFrom }: Inputs) => [name, value ?? valueFrom]));
}

export function workerSettingsOf(resources: PlannedResource[]): Inputs {
  const [version] = objectsOf(resources, "WorkerVersion");
  const text = Buffer.from(version!.modules[1].contentBase64, "base64").toString();
  return JSON.parse(text.slice(text.indexOf("{"), text.lastIndexOf(";")));
}

/** The resources of examples/six-components, with its own configuration. */
export function exampleResources(stack: string): Promise<PlannedResource[]> {
  const example = join(__dirname, "../../../examples/six-components");
  const settings = Object.entries(parse(readFileSync(join(example, "Pulumi.dev.yaml"), "utf8")).config);
  const config = Object.fromEntries(settings.map(([key, value]) => [key.replace("six-components:", ""), value]));
  return resourcesOf(() => jest.requireActual(join(example, "index.ts")), config, stack);
}
