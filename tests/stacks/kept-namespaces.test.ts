import * as pulumi from "@pulumi/pulumi";
import { AgenticService } from "../../components";
import { assertSidecars } from "../../components/mesh/mesh-namespace";
import { planProgram } from "../../cli/plan/plan";
import { projectRoot } from "../../cli/shared/paths";
import { platform } from "../../stacks";
import { quietly } from "./planned";
import { fullStack } from "./full-stack";

/** Namespaces that stay when they leave the stack, and those with an object that does. */
async function kept(config: Record<string, unknown>) {
  const retained = new Set<string>();
  const program = () => {
    pulumi.runtime.registerStackTransformation(({ type, name, opts }) => {
      if (opts.retainOnDelete === true && type.startsWith("kubernetes:")) retained.add(`${type} ${name}`);
      return undefined;
    });
    return platform(projectRoot).then((outputs) => ({ ...outputs }));
  };
  const { resources } = await quietly(() => planProgram(program, "dev", { config, secrets: [] }));
  const objects = resources
    .filter(({ type, name }) => retained.has(`${type} ${name}`))
    .map(({ props }) => props as { kind: string; metadata: { name: string; namespace?: string } });
  return {
    namespaces: new Set(objects.filter(({ kind }) => kind === "Namespace").map(({ metadata }) => metadata.name)),
    withData: new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? [])),
    resources,
  };
}

const image = "registry.example.com/db:1.0.0";
const volumes = [{ path: "/data", gibibytes: 1 }];
const db = { name: "db", image, replicas: 1, volumes };

test("exactly the namespaces with protected data stay, because it would go with them", async () => {
  const { config } = fullStack();
  const { namespaces, withData } = await kept({
    ...config,
    "omega:allowDataDeletion": false,
    "omega:cache": { ...(config["omega:cache"] as object), protectData: true },
    "omega:services": [...(config["omega:services"] as object[]), db, { ...db, name: "vault", isolation: "dedicated" }],
  });
  expect(namespaces).toEqual(withData);
  expect([...namespaces]).toEqual(expect.arrayContaining(["shop", "shop-vault", "kafka", "database", "cache"]));
});

test("none stays without volumes, or if data may be deleted", async () => {
  expect((await kept({ "omega:services": [{ name: "api", image }] })).namespaces.size).toBe(0);
  expect((await kept({ "omega:services": [db], "omega:allowDataDeletion": true })).namespaces.size).toBe(0);
});

test("createNamespace: false plans the services in a namespace that isn't the stack's", async () => {
  const { resources } = await kept({
    "omega:services": [db],
    "omega:namespace": "given",
    "omega:createNamespace": false,
  });
  expect(resources.map(({ props }) => props.kind)).not.toContain("Namespace");
  expect(resources.find(({ name }) => name === "db-deployment")).toHaveProperty("props.metadata.namespace", "given");
});

test("in a mesh, a namespace that exists must give its pods sidecars", () => {
  expect(() => assertSidecars("given", { "istio-injection": "enabled" })).not.toThrow();
  expect(() => assertSidecars("given", { "istio.io/rev": "stable" })).not.toThrow();
  const fix = "kubectl label namespace given istio-injection=enabled";
  expect(() => assertSidecars("given", {})).toThrow(fix);
  expect(() => assertSidecars("given", { "istio.io/rev": "stable", "istio-injection": "disabled" })).toThrow(fix);
});

test("a component's option protect reaches data that it doesn't protect by itself", async () => {
  const contract = { version: "1.0.0", capabilities: [], owns: [], publishes: [], consumes: [], dependencies: [] };
  const args = { namespace: "shop", image, contract: { ...contract, name: "db" }, replicas: { min: 1, max: 1 } };
  const program = async () =>
    void new AgenticService("db", { ...args, volumes, protectData: false }, { protect: true });
  const { resources } = await planProgram(program, "dev", { config: {}, secrets: [] });
  expect(resources.find(({ name }) => name === "db-volume-data")?.isProtected).toBe(true);
});
