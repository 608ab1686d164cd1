import fc from "fast-check";
import { projectFrom } from "../../../cli/init/template";
import { stackIn } from "../../../cli/plan/stack-file";
import { dnsLabel } from "../../../components/kubernetes/names";
import { sharedNames } from "../../../stacks/configuration/shared-names";
import { prefixedName } from "../../../stacks/configuration/small-stack";
import { project } from "../project";

const ingress = { className: "traefik", namespace: "proxies", hosts: ["shop.example.com"] };
const services = [{ name: "web", image: "web:1", routes: [{ path: "/", isPublic: true }] }];
const previews = { domain: "preview.example.com" };
const warned = (folder: string, stack: string) =>
  sharedNames(stackIn(folder, stack)).warnings.map((line) => line.split(":")[0]);

test.each([
  [{}, { namespace: "shop" }, ["namespace"]],
  [{ namespace: "prod" }, {}, ["namespace"]],
  [{ namespace: "other" }, { namespace: "shop", gateway: { namespace: "edge" } }, ["gateway.namespace"]],
  [{}, { gateway: {} }, []],
  [{ cluster: { context: "staging" } }, { namespace: "shop" }, []],
  [{ scope: "region" }, { scope: "global", namespace: "shop", gateway: { hosts: ingress.hosts } }, []],
  [{}, { ingress }, ["ingress.hosts[0]"]],
  [{ ingress: { hosts: ["staging.example.com"] } }, { ingress }, []],
  [{}, { gateway: { hosts: ingress.hosts, previews } }, ["gateway.hosts[0]", "gateway.previews.domain"]],
  [{}, { scope: "single", environment: "prod", cluster: { source: "eks" } }, ["environment"]],
  [{ environment: "staging" }, { scope: "single", edge: { zone: { name: "example.com" } } }, ["edge.zone.name"]],
])("the heir %j of %j gets warnings for %j, and its parent none", (own, prod, paths) => {
  const { folder } = project({ prod, staging: { inherits: "prod", ...own } });
  expect(warned(folder, "staging")).toEqual(paths);
  expect(warned(folder, "prod")).toEqual([]);
});

test("a copied file is noticed too", () => {
  const { folder } = project({ prod: { ingress }, staging: { ingress } });
  expect(warned(folder, "staging")).toEqual(["ingress.hosts[0]"]);
});

describe("a new project", () => {
  const { files } = projectFrom("service", { name: "Notes", platform: "file:platform.tgz", node: 24 });
  const { plan } = project({
    "": String(files.get("Pulumi.yaml")),
    dev: { services, ingress: { ...ingress, previews }, networkPolicy: { enabled: true } },
    preview: String(files.get("Pulumi.preview.yaml")),
    staging: { inherits: "dev" },
  });

  test.each([
    ["dev", "notes-dev"],
    ["pr-1", "notes-dev-pr-1"],
  ])("runs %s in the namespace %s", async (stack, name) => {
    const { objects } = await plan(stack);
    const labels = { "omega-platform/stack": `notes-${stack}` };
    expect(objects("Namespace")).toMatchObject([{ metadata: { name, labels } }]);
  });

  test("refuses an inherited host", async () => {
    await expect(plan("staging")).rejects.toThrow("ingress.hosts[0]: shop.example.com is also that of the stack dev");
  });
});

test("any project's name gives each stack a namespace of its own", () => {
  fc.assert(
    fc.property(fc.stringMatching(/^[\w.-]{1,100}$/, { size: "max" }), (name) => {
      expect(prefixedName(name, "dev")).toMatch(dnsLabel);
      expect(prefixedName(name, "dev")).not.toBe(prefixedName(name, "prod"));
    }),
    { seed: 68 },
  );
});
