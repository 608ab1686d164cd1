import { images } from "../../../components/shared/images";
import { validate } from "../../../stacks/validation";
import type { Inputs } from "../../components/service/made";
import { plannedSections } from "../planned";
import { servicesBeforeJobs } from "./before-jobs";

const image = (name: string, tag = "1.0.0") => `registry.example.com/${name}:${tag}`;
const web = { name: "web", image: image("app") };
const worker = { name: "worker", like: "web", port: "none" };
const db = { name: "db", image: image("db"), port: 3306, replicas: 1, volumes: [{ path: "/data", gibibytes: 1 }] };

async function planOf(sections: object) {
  const { resources } = await plannedSections("notes", sections);
  const named = (name: string): Inputs => resources.find((each) => each.name === name)?.props ?? {};
  return { resources, named, podOf: (name: string): Inputs => named(name).spec.template };
}

const checked = (sections: object) => validate({ environment: "dev", regions: [{ name: "here" }], ...sections }, []);

describe("dependsOn", () => {
  test("by default a pod waits for PostgreSQL and the cache, with images that the mirror has for them", async () => {
    const { podOf } = await planOf({
      ...{ mirror: "mirror.example.com/all", database: { engine: "postgres" }, cache: {} },
      services: [
        { ...web, database: {} },
        { name: "pages", image: image("pages"), cache: {} },
        { ...worker, dependsOn: [] },
      ],
    });
    expect(podOf("web-deployment").spec.initContainers).toMatchObject([
      { image: `mirror.example.com/all/${images.postgres}`, args: [expect.stringMatching(/^database-rw\..*:5432$/)] },
    ]);
    expect(podOf("pages-deployment").spec.initContainers[0].image).toBe(`mirror.example.com/all/${images.dragonfly}`);
    expect(podOf("worker-deployment").spec.initContainers).toBeUndefined();
  });

  test("it names a service without a mesh, which then starts before the migration", async () => {
    const sections = {
      services: [{ ...web, dependsOn: ["db", "events"] }, db],
      jobs: [{ name: "migrate", like: "web", runs: "before-update" }],
    };
    const { podOf } = await planOf(sections);
    expect(podOf("migrate-run").spec.initContainers[0].args).toEqual(["db.notes.svc.cluster.local:3306"]);
    expect(servicesBeforeJobs(sections)).toEqual(["db"]);
  });

  test("it refuses what a pod could never reach", () => {
    const caller = { name: "caller", image: image("caller"), dependencies: [{ service: "web" }] };
    const services = [
      { ...caller, dependsOn: ["web", "db", "worker", "postgres"] },
      web,
      { ...web, name: "worker", port: "none" },
      db,
    ];
    expect(checked({ services }).errors).toEqual([
      { path: "services[0].dependsOn[1]", reason: expect.stringContaining("add it to dependencies") },
      { path: "services[0].dependsOn[2]", reason: expect.stringContaining("with a port") },
      { path: "services[0].dependsOn[3]", reason: expect.stringContaining("must be one of its stores") },
    ]);
  });
});

test("a worker must stay ready, and that time doesn't count for rolloutSeconds", async () => {
  const { named } = await planOf({
    services: [
      { ...web, rolloutSeconds: 5 },
      worker,
      { ...worker, name: "quick", minReadySeconds: 0 },
      { name: "careful", like: "web", minReadySeconds: 30 },
    ],
  });
  const times = (name: string) => {
    const { minReadySeconds, progressDeadlineSeconds } = named(`${name}-deployment`).spec;
    return [minReadySeconds, progressDeadlineSeconds];
  };
  expect(["web", "worker", "quick", "careful"].flatMap(times)).toEqual([undefined, 5, 12, 17, 0, 5, 30, 35]);
});

test("tmpMebibytes raises the limits of the folders and of the pod", async () => {
  const { podOf } = await planOf({ services: [{ ...web, tmpMebibytes: 2048, writablePaths: ["/cache"] }] });
  const { volumes, containers } = podOf("web-deployment").spec;
  expect(volumes).toMatchObject([{ emptyDir: { sizeLimit: "2Gi" } }, { emptyDir: { sizeLimit: "2Gi" } }]);
  expect(containers[0].resources).toMatchObject({
    requests: { "ephemeral-storage": "1Gi" },
    limits: { "ephemeral-storage": "2560Mi" },
  });
});

describe("after-update", () => {
  const cleanUp = { name: "clean-up", like: "web", runs: "after-update" };
  const required = "requiredDuringSchedulingIgnoredDuringExecution";
  const termsOf = (pod: Inputs): Inputs[] => pod.spec.affinity.podAntiAffinity[required];
  const followed = (pod: Inputs) =>
    termsOf(pod).map(({ labelSelector: { matchLabels, matchExpressions } }) => [
      matchLabels["app.kubernetes.io/name"],
      matchExpressions[0].values[0],
    ]);

  test("it follows the services with its image, and no other one gets a label", async () => {
    const { named, podOf } = await planOf({ services: [{ ...web, dependsOn: ["db"] }, worker, db], jobs: [cleanUp] });
    const revision = (name: string) => podOf(`${name}-deployment`).metadata.labels["omega-platform/revision"];
    expect(revision("web")).toMatch(/^\w{16}$/);
    expect(followed(podOf("clean-up-run"))).toEqual(["web", "worker"].map((name) => [name, revision(name)]));
    expect(revision("db")).toBeUndefined();
    expect(named("clean-up-run").metadata.annotations["argocd.argoproj.io/sync-wave"]).toBe("1");
    expect(podOf("clean-up-run").spec.activeDeadlineSeconds).toBe(600);
    expect(named("clean-up-run").spec.activeDeadlineSeconds).toBeGreaterThan(600 + 600 + 60);
  });

  test("with an image of its own it runs again for a release of the service that it calls, and only then", async () => {
    const smoke = { name: "smoke", image: image("smoke"), runs: "after-update", dependsOn: ["web", "db"] };
    const nameWith = async (changed: object, other: object = {}) => {
      const services = [
        { ...web, ...changed },
        { ...db, ...other },
      ];
      return (await planOf({ services, jobs: [smoke] })).named("smoke-run").metadata.name;
    };
    const first = await nameWith({});
    expect(await nameWith({}, { image: image("db", "2.0.0") })).toBe(first);
    expect(await nameWith({ replicas: 3 })).toBe(first);
    expect(await nameWith({ image: image("app", "2.0.0") })).not.toBe(first);
    expect(await nameWith({ configuration: { MODE: "new" } })).not.toBe(first);
  });

  test("an anti-affinity of a patch stays", async () => {
    const own = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { noisy: "true" } } };
    const pod = { spec: { affinity: { podAntiAffinity: { [required]: [own] } } } };
    const { podOf } = await planOf({ services: [web], jobs: [{ ...cleanUp, pod }] });
    expect(termsOf(podOf("clean-up-run"))).toMatchObject([own, { topologyKey: "kubernetes.io/os" }]);
  });
});
