import { parse } from "yaml";
import type { PlannedResource } from "../../cli/plan/plan";
import type { StackFile } from "../../cli/plan/stack-file";
import { TokenIssuer } from "../../examples/shop/run/tokens";
import { evaluate } from "../policies/evaluate";
import { plannedFile } from "../stacks/planned";
import { cloud, stackFile, stacks } from "./stacks";

const subnets = (digit: number) => ["a", "b", "c"].map((letter) => `subnet-${digit}000000${letter}`);
const settings = {
  ...{ region: "us-east-1", cidrBlock: "10.0.0.0/16", runner: "sg-00000001", email: "on-call@shop.example" },
  network: { vpcId: "vpc-00000001", privateSubnetIds: subnets(1), dataSubnetIds: subnets(2) },
  cloudflareAccountId: "0".repeat(32),
  zone: { name: "shop.example", id: "0".repeat(32) },
  workersDomain: "shop.workers.dev",
};

async function resourcesOf(sections: Record<string, unknown>): Promise<PlannedResource[]> {
  const { config } = parse(stackFile(sections)) as Pick<StackFile, "config">;
  return (await plannedFile("test", { config, secrets: [] })).resources;
}

test.each([stacks.small, stacks.dev])(
  "what is brought up on kind needs no cloud and no image of the sample: %p",
  async (stack) => {
    const resources = await resourcesOf(stack());
    expect(resources.filter(({ type }) => /^(aws|cloudflare):/.test(type)).map(({ urn }) => urn)).toEqual([]);
    const images = resources
      .filter(({ type }) => type.endsWith(":Deployment"))
      .map(({ props }) => JSON.stringify(props));
    expect(images.filter((text) => text.includes("registry.example.com"))).toEqual([]);
    expect(resources.map(({ name }) => name)).toEqual(expect.arrayContaining(["catalog", "gateway"]));
  },
);

test("what is brought up on a real account has each store that AWS runs, and the edge", async () => {
  const resources = await resourcesOf(cloud(settings, new TokenIssuer("shop").jwks));
  expect(evaluate(resources).map(({ message }) => message)).toEqual([]);
  const types = resources.map(({ type }) => type.split(":").at(-1));
  expect(types).toEqual(expect.arrayContaining(["ServerlessCache", "ClusterInstance", "WorkerVersion"]));
});
