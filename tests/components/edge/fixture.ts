import type * as pulumi from "@pulumi/pulumi";
import { CloudflarePlan } from "../../../components/edge/plan";
import { type PlannedResource, planProgram } from "../../../cli/plan/plan";

export const accountId = "0".repeat(32);
export const zone = { id: "1".repeat(32), name: "shop.example" };
export const regions = [
  { name: "us-east", latitude: 38.9, longitude: -77.4, address: "us-east.elb.example" },
  { name: "eu-west", latitude: 53.3, longitude: -6.3, address: "192.0.2.7" },
];
export const plans = Object.values(CloudflarePlan);

/** What a program makes, in preview or in update, without components. */
export async function made(program: () => void, isPreview = false): Promise<PlannedResource[]> {
  const { resources } = await planProgram(
    () => {
      program();
      return Promise.resolve({});
    },
    "prod",
    { config: {}, secrets: [] },
    isPreview,
  );
  return resources
    .filter(({ type }) => type.startsWith("cloudflare:"))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

export const ofType = (resources: PlannedResource[], type: string): PlannedResource[] =>
  resources.filter((each) => each.type.endsWith(`:${type}`));

/** The options with which a component makes its resources of a type. */
export async function optionsOf(
  type: string,
  make: (options: pulumi.ComponentResourceOptions) => unknown,
): Promise<pulumi.ResourceOptions[]> {
  const found: pulumi.ResourceOptions[] = [];
  const note: pulumi.ResourceTransformation = (resource) => {
    if (resource.type.endsWith(`:${type}`)) found.push(resource.opts);
    return undefined;
  };
  await made(() => void make({ transformations: [note] }));
  return found;
}
