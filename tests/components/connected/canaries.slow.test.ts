import { Mesh, Service } from "../../../components";
import { plannedFile } from "../../stacks/planned";
import { updateOf } from "../builder/next-update";
import { findingsOf, objectsOf, resourcesOf, variablesOf } from "./planned";

const web = {
  image: "registry.example.com/web:1.0.0",
  release: { requests: 50 },
  objective: { availabilityPercent: 99.5 },
};
const observability = { backend: { host: "otlp.example.com" } };

test("a service with release gets the canary, the rules and the traces that it has in a stack file", async () => {
  const resources = await resourcesOf(
    () => new Service("web", { ...web, mesh: new Mesh("books", { observability }) }),
    {},
    "dev",
  );
  const sections = {
    scope: "single",
    environment: "dev",
    regions: [{ name: "local" }],
    namespace: "books",
    observability,
    services: [{ ...web, name: "web" }],
  };
  const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
  const { resources: ofFile } = await plannedFile("dev", { config, secrets: [] });
  for (const kind of ["Rollout", "ClusterAnalysisTemplate", "PrometheusRule", "PodMonitor", "Telemetry"]) {
    expect(objectsOf(resources, kind)).not.toEqual([]);
    expect(objectsOf(resources, kind)).toEqual(objectsOf(ofFile, kind));
  }
  expect(variablesOf(resources, "web").OMEGA_SERVICE).toBe(variablesOf(ofFile, "web").OMEGA_SERVICE);
  expect(objectsOf(resources, "Release").map(({ name }) => name)).toContain("argo-rollouts");
  expect(findingsOf(resources)).toEqual([]);
});

test("release without observability, and an impossible SLO, are refused together", async () => {
  const planning = updateOf(() => {
    new Service("web", { ...web, mesh: new Mesh("books"), objective: { availabilityPercent: 100 } });
  });
  await expect(planning).rejects.toThrow(
    /objective.availabilityPercent: is 100.*\n.*release: .*the Mesh's observability/,
  );
});

test("removing release gets a warning with the steps for the retained Rollout", async () => {
  const withRelease = (release?: object) => () => {
    new Service("web", { ...web, release, mesh: new Mesh("books", { observability }) });
  };
  const first = await updateOf(withRelease({}));
  expect((await updateOf(withRelease({}), first)).warnings).not.toContain("release: is gone");
  expect((await updateOf(withRelease(), first)).warnings).toContain('Service "web": release: is gone');
});
