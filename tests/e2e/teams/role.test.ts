import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { definitionsOf } from "../../../rehearsal/cluster/definitions";
import type { PlannedResource } from "../../../plan/plan";
import { kubectlCommand } from "../../../rehearsal/cluster";
import { LocalClusters } from "../../harness/clusters";
import { assortment, ordering, region } from "../../stacks/teams/sections";
import { Town } from "../../stacks/teams/town";
import { type Outcome, run } from "../support";

jest.setTimeout(900_000);

const clusters = new LocalClusters();
afterAll(() => clusters.remove());

type KubernetesObject = Record<string, unknown>;
let own: KubernetesObject[] = [];
/** kubectl as somebody who may update the stack of the team ordering. */
let asOrdering: (argv: string[], objects?: KubernetesObject[]) => Promise<Outcome>;

const objectsOf = (resources: PlannedResource[], kinds: RegExp): KubernetesObject[] =>
  resources.filter(({ type }) => type.startsWith("kubernetes:") && kinds.test(type)).map(({ props }) => props);
const listOf = (items: KubernetesObject[]) => ({ apiVersion: "v1", kind: "List", items });

beforeAll(async () => {
  const town = new Town();
  const [ofAssortment, ofOrdering] = region.teams;
  const nested = { ...ofAssortment, routes: [...(ofAssortment?.routes ?? []), { path: "/orders/gifts" }] };
  const { resources } = await town.update("town", { ...region, teams: [nested, ofOrdering] });
  await town.update("town-assortment", assortment);
  own = objectsOf((await town.update("town-ordering", ordering)).resources, /./);
  const options = await clusters.startClusters(
    ["east"],
    [definitionsOf("istio"), definitionsOf("gateway-api"), definitionsOf("prometheus-operator")],
  );
  const kinds = [/:Namespace$/, /:(ResourceQuota|LimitRange|Role|RoleBinding|Validating\w+|\w*Policy)$/];
  for (const kind of kinds) clusters.kubectl("apply --server-side -f -", listOf(objectsOf(resources, kind)));
  asOrdering = (argv, objects) => {
    const who = ["--as=workflow", "--as-group=omega:team:shop-ordering"];
    const list = join(clusters.paths.root, "objects.json");
    if (objects !== undefined) writeFileSync(list, JSON.stringify(listOf(objects)));
    const given = objects === undefined ? [] : ["-f", list];
    const [file = "", ...all] = kubectlCommand([...who, ...argv, ...given], options);
    return run(file, all);
  };
});

const apply = ["apply", "--server-side", "--force-conflicts"];

test("the team's role can write all of its stack", async () => {
  expect(own.length).toBeGreaterThan(10);
  const { code, output } = await asOrdering([...apply, "--dry-run=server"], own);
  expect([code, output.match(/serverside-applied/g)?.length]).toEqual([0, own.length]);
});

test.each([
  ["delete a bad pod", ["delete", "pods"]],
  ["set a number of replicas", ["patch", "deployments/scale"]],
])("and its members can %s", async (_, [verb = "", kind = ""]) => {
  const { code, output } = await asOrdering(["-n", "shop-ordering", "auth", "can-i", verb, kind]);
  expect([code, output.trim()]).toEqual([0, "yes"]);
});

test.each([
  ["read another team's Secrets", ["-n", "shop-assortment", "get", "secrets"]],
  ["read the gateway's Secrets", ["-n", "gateway", "get", "secrets"]],
  ["change the gateway", ["-n", "gateway", "annotate", "gateways.gateway.networking.k8s.io", "gateway", "a=b"]],
  [
    "give itself more rights",
    ["-n", "shop-ordering", "create", "rolebinding", "more", "--clusterrole=admin", "--user=x"],
  ],
])("the API server refuses it to %s", async (_, argv) => {
  const { code, output } = await asOrdering(argv);
  expect([code, output]).toEqual([1, expect.stringContaining("orbidden")]);
});

/** The objects of a kind, changed as text. */
const changed = (kind: string, from: string, to: string): KubernetesObject[] =>
  own
    .filter((object) => object.kind === kind)
    .map((object) => JSON.parse(JSON.stringify(object).replace(from, to)) as KubernetesObject);

test("nor can it answer for others at the gateway", async () => {
  // Until the policy is in force, the first one would pass.
  const denied = async (objects: KubernetesObject[]): Promise<string> => {
    let output = "";
    for (let tries = 0; tries < 50 && !output.includes("denied request"); tries++) {
      ({ output } = await asOrdering([...apply, "--dry-run=server"], objects));
    }
    return output;
  };
  expect(await denied(changed("HTTPRoute", '"/orders"', '"/products"'))).toContain(
    "this path or host isn't the team's",
  );
  expect(await denied(changed("HTTPRoute", '"/orders"', '"/orders-old"'))).toContain("this path or host");
  expect(await denied(changed("HTTPRoute", '"/orders"', '"/orders/gifts/1"'))).toContain("this path or host");
  expect(await denied(changed("VirtualService", '"mesh"', '"gateway/gateway"'))).toContain("gateways must be [mesh]");
});

test("nor can it open what is closed by default", async () => {
  const { code, output } = await asOrdering(["-n", "shop-ordering", "delete", "networkpolicy", "default-deny"]);
  expect([code, output]).toEqual([1, expect.stringContaining("default-deny belongs to the region's stack")]);
});
