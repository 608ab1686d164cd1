import * as pulumi from "@pulumi/pulumi";
import { planProgram } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import { platform } from "../../../stacks";
import { planned } from "../planned";

test("a service's pods start after its tables, its account and its topics", async () => {
  const { resources } = await planned("dev");
  const placesOf = (kind: string, name = "") =>
    resources.flatMap((each, place) => (each.type.endsWith(`:${kind}`) && each.name.startsWith(name) ? [place] : []));
  const needed = [
    ...placesOf("KafkaTopic", "orders-"),
    ...placesOf("KafkaUser", "order-"),
    ...placesOf("Job", "database-migration"),
  ];
  expect(needed.length).toBeGreaterThan(3);
  const [pods = 0] = placesOf("Deployment", "order-");
  expect(pods).toBeGreaterThan(Math.max(...needed));
});

test("a service waits for no topic that it doesn't use, so that plans grow linearly", async () => {
  const names = ["order", "mail", "stock"];
  const config = {
    "omega:events": { engine: "strimzi", topics: names.map((name) => ({ name, events: [`${name}.*`] })) },
    "omega:services": names.map((name) => ({
      name,
      image: "app:1.0.0",
      publishes: [`${name}.*`],
      consumes: ["order.*"],
    })),
  };
  const topics = new Map<unknown, string>();
  const awaited: Record<string, string[]> = {};
  const record: pulumi.ResourceTransformation = ({ type, name, resource, opts }) => {
    if (type === "omega:index:EventTopic") topics.set(resource, name);
    if (type !== "omega:index:AgenticService") return undefined;
    awaited[name] = [opts.dependsOn].flat().flatMap((each) => topics.get(each) ?? []);
    return undefined;
  };
  const program = () => {
    pulumi.runtime.registerStackTransformation(record);
    return platform(projectRoot);
  };
  await planProgram(program, "small", { config, secrets: [] });
  expect(awaited).toEqual({ order: ["order"], mail: ["mail", "order"], stock: ["stock", "order"] });
});
