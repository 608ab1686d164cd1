import { AccessLevel, Cluster } from "../../components";
import { type PlannedResource, planProgram } from "../../cli/plan/plan";
import type { Properties } from "../../cli/shared/properties";
import { isWithin, segments, valueAtPath } from "../../cli/shared/property-path";
import { mockResource, namedObject, tableOf } from "../../cli/plan/tables/mocks";
import { checkResource, diffResource } from "../../cli/plan/tables/resource";
import type { ExistingResources } from "../../cli/plan/tables/table";
import { difference } from "../../cli/rehearsal/providers/kubernetes/difference";
import { replacementPaths } from "../../cli/rehearsal/providers/kubernetes/kinds";
import { listedStacks } from "../../scripts/upgrades/urn-list";
import { planned } from "../stacks/planned";
import { changed, leavesOf } from "./changed-inputs";

// Pulumi creates a replacement before it deletes the old resource. If both have one identity, either the cloud refuses the new
// one, or the deletion removes it. Such a resource needs the option deleteBeforeReplace.

/** Inputs, by type, that no stack file changes while the identity stays. */
const constant = [
  "AccessEntry type",
  "EventTarget eventBusName",
  "GlobalCluster engine",
  "GlobalCluster storageEncrypted",
  "TopicSubscription protocol",
  "User userName",
  "VpcEndpoint vpcEndpointType",
  // Each jurisdiction has buckets of its own.
  "R2Bucket jurisdiction",
  "R2BucketLifecycle jurisdiction",
];

const settings = { region: "us-east-1" };
const other = "-other";
const otherText = (text: string) => text + other;

/** Inputs whose change makes a resource of a cloud collide with its replacement. */
function collisionsInCloud(resource: PlannedResource, all: PlannedResource[]): string[] {
  const { type: token, name, props, replaceOnChanges = [], ignoreChanges = [] } = resource;
  const table = tableOf(token);
  const type = table?.types[token];
  if (table?.place === undefined || type === undefined) return [];
  // A replacement gets a new automatic name.
  if (type.autonamed !== undefined && props[type.autonamed.property] === undefined) return [];
  const request = { token, name, olds: undefined, news: props, settings, randomSeed: Buffer.from(name) };
  const olds = checkResource(table, request).inputs;
  // What the cloud draws at random differs between the two.
  const identity = (inputs: Properties, digit: string) =>
    [table.place?.({ inputs, settings }), type.id({ inputs, settings }, (length) => digit.repeat(length))].join(" ");
  // A changed reference finds what it refers to.
  const referable = (wanted: string) =>
    all
      .filter((each) => each.type === wanted)
      .flatMap((each) => {
        const { id, outputs: properties } = mockResource(each.type, each.name, each.props);
        return [id, id + other].map((known) => ({ id: known, properties }));
      });
  const refusal = (inputs: Properties, ofItsType: ReturnType<ExistingResources>) =>
    type.refuses?.({ inputs, settings }, (wanted) => (wanted === token ? ofItsType : referable(wanted)));
  return leavesOf(olds).flatMap((path) => {
    const news = changed(olds, path, otherText) as Properties;
    const { changed: paths, replaces, deleteBeforeReplace } = diffResource(type, name, olds, news, ignoreChanges);
    const isReplaced = replaces.length > 0 || paths.some((each) => replaceOnChanges.some((of) => isWithin(each, of)));
    if (!isReplaced || deleteBeforeReplace === true) return [];
    if (table.place?.({ inputs: olds, settings }) !== table.place?.({ inputs: news, settings })) return [];
    const collides =
      identity(olds, "a") === identity(news, "b") ||
      refusal(news, [{ id: "old", properties: olds }]) !== refusal(news, []);
    return collides ? [String(path[0])] : [];
  });
}

/** The same for an object in a cluster, whose identity is its namespace and its name. */
function collisionsInCluster({ type, name, props, replaceOnChanges = [] }: PlannedResource): string[] {
  // An object without a name gets a new one each time.
  if (!type.startsWith("kubernetes:") || valueAtPath(props, "metadata.name") === undefined) return [];
  const old = { inputs: props, outputs: namedObject(name, props) };
  const isIdentity = (path: string) => /^(apiVersion|kind|metadata\.name(space)?)$/.test(path);
  const ofProvider = replacementPaths(props, { enableConfigMapMutable: true }).flatMap((steps) => {
    const [leaf] = isIdentity(steps.join("."))
      ? []
      : leavesOf(valueAtPath(props, steps.join(".")), segments(steps.join(".")));
    const found =
      leaf && difference(old, changed(props, leaf, otherText) as Properties, [], { enableConfigMapMutable: true });
    return found && found.replaces.length > 0 && found.deleteBeforeReplace !== true ? [steps.join(".")] : [];
  });
  // The provider doesn't know of these replacements, so it doesn't ask to delete first.
  return [...ofProvider, ...replaceOnChanges];
}

function collisions(resources: PlannedResource[]): string[] {
  const found = resources
    .filter(({ deleteBeforeReplace }) => deleteBeforeReplace !== true)
    .flatMap((resource) =>
      [...collisionsInCloud(resource, resources), ...collisionsInCluster(resource)].map(
        (input) => `${resource.type.split(":").at(-1)} ${input}`,
      ),
    );
  return [...new Set(found)].sort();
}

const plans: PlannedResource[][] = [];

beforeAll(async () => {
  for (const stack of listedStacks()) plans.push((await planned(stack, {}, false)).resources);
  // What no sample stack has.
  const program = async () => {
    const access = [{ principalArn: "arn:aws:iam::123456789012:role/a", level: AccessLevel.View, namespaces: ["a"] }];
    new Cluster("a", { region: "us-east-1", privateSubnetIds: ["subnet-1"], access, apiSources: ["10.9.0.0/24"] });
  };
  plans.push((await planProgram(program, "test", { config: {}, secrets: [] }, false)).resources);
}, 300_000);

test("no change replaces a resource by creating a second one with its identity", () => {
  expect([...new Set(plans.flatMap(collisions))].sort()).toEqual([...constant].sort());
});

test("it finds each resource that loses its option", () => {
  const without = plans.map((resources) => resources.map((each) => ({ ...each, deleteBeforeReplace: false })));
  expect(without.flatMap(collisions)).toEqual(
    expect.arrayContaining([
      "AccessPolicyAssociation accessScope",
      "ProxyEndpoint vpcSubnetIds",
      "Replicator kafkaClusters",
      "VaultLockConfiguration minRetentionDays",
    ]),
  );
});
