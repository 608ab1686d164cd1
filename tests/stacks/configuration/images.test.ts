import fc from "fast-check";
import { imageVersion, repositoryOf, resolveImage } from "../../../stack-file/image-names";
import { planProgram } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import { platform } from "../../../stacks";
import { resolveLikes } from "../../../stack-file/like";
import { joinedSectionErrors } from "../../../stacks/teams/sections";
import { plannedFile, quietly } from "../planned";

const digest = `sha256:${"ab".repeat(32)}`;
const file = (sections: object) => ({
  config: Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value])),
  secrets: [],
});

async function imagesOf(sections: object) {
  const { resources } = await plannedFile("notes", file(sections));
  return Object.fromEntries(
    resources
      .filter(({ type }) => /:(Deployment|Job|CronJob)$/.test(type))
      .map(({ name, props }) => [name.split("-")[0], /"image":"([^"]+)"/.exec(JSON.stringify(props))?.[1]]),
  );
}

const errorsOf = (sections: object) =>
  quietly(() => planProgram(() => platform(projectRoot), "notes", file(sections), true, undefined, false)).then(
    () => [],
    (error: Error) =>
      error.message
        .split("\n")
        .slice(1)
        .map((line) => line.trim()),
  );

const worker = { name: "worker", like: "web", command: ["work"], port: "none" };
const jobs = [{ name: "migrate", like: "worker", command: ["migrate"], runs: "before-update" }];

test("one entry of images reaches every service and job with that image, and no other", async () => {
  const services = [{ name: "web", image: "ghcr.io/acme/notes" }, worker, { name: "db", image: "postgres:17" }];
  const report = { name: "report", image: "ghcr.io/acme/notes", runs: "@daily" };
  const image = `ghcr.io/acme/notes@${digest}`;
  expect(await imagesOf({ services, jobs: [...jobs, report], images: { "ghcr.io/acme/notes": digest } })).toEqual({
    web: image,
    worker: image,
    migrate: image,
    report: image,
    db: "postgres:17",
  });
});

test("an override of a service reaches those that are like it", async () => {
  const services = [{ name: "web", image: "notes:1" }, worker];
  expect(await imagesOf({ services, serviceOverrides: { web: { image: "notes:2" } } })).toEqual({
    web: "notes:2",
    worker: "notes:2",
  });
});

test("a plan goes on before the first build, but what gets deployed doesn't", async () => {
  const sections = { services: [{ name: "web", build: "./web" }, worker], jobs };
  expect(new Set(Object.values(await imagesOf(sections)))).toEqual(
    new Set([`omega.local/web@sha256:${"0".repeat(64)}`]),
  );
  expect(await errorsOf(sections)).toEqual([
    "services[0].build: the image web isn't built yet: run omega-platform build, which adds it to images",
  ]);
});

test.each([
  ["notes", "1.2", "notes:1.2"],
  ["notes:1", 42, "notes:42"],
  ["localhost:5000/notes", digest, `localhost:5000/notes@${digest}`],
  [`localhost:5000/notes:1@${digest}`, `2@${digest}`, `localhost:5000/notes:2@${digest}`],
  ["notes", "acme/notes:2", "acme/notes:2"],
  ["notes", `127.0.0.1:5000/notes@${digest}`, `127.0.0.1:5000/notes@${digest}`],
])("%s with %s is %s", (image, version, reference) => {
  expect(String(version)).toMatch(imageVersion);
  expect(resolveImage(image, { [repositoryOf(image)]: version })).toBe(reference);
});

test("a name with a tag tells two versions of one image apart", () => {
  const images = { "postgres:15": "15.9" };
  expect(["postgres:15", "postgres:17"].map((image) => resolveImage(image, images))).toEqual([
    "postgres:15.9",
    "postgres:17",
  ]);
});

test("a worker takes the program's settings, but not those of its port, requests or data", () => {
  const shared = { image: "notes:1", size: "medium", secrets: [], replicas: 3 };
  const web = {
    ...shared,
    name: "web",
    args: ["--serve"],
    targetPort: 3000,
    health: { path: "/" },
    routes: [{ path: "/" }],
    volumes: [{ path: "/data", gibibytes: 1 }],
    consumes: ["note.created"],
    configuration: { A: "1", B: "1" },
  };
  const beat = { name: "beat", like: "worker", replicas: 1 };
  const { services, errors } = resolveLikes([beat, { ...worker, configuration: { B: "2" } }, web]);
  const expected = { ...shared, ...worker, configuration: { A: "1", B: "2" } };
  expect([errors, services]).toEqual([[], [{ ...expected, ...beat }, expected, web]]);
});

test("any likes end, with an image for each service or with an error", () => {
  const likes = fc.array(fc.option(fc.nat(5), { nil: undefined }), { minLength: 1, maxLength: 5 });
  const property = fc.property(likes, (sources) => {
    const written = sources.map((like, index) => ({
      name: `s${index}`,
      ...(like === undefined ? { image: "notes:1" } : { like: `s${like}` }),
    }));
    const { services, errors } = resolveLikes(written);
    expect(services.every((service) => (service as { image?: string }).image === "notes:1")).toBe(errors.length === 0);
  });
  fc.assert(property, { seed: 39 });
});

const web = { name: "web", image: "ghcr.io/acme/notes" };

test.each([
  [{ services: [web, { ...worker, like: "webb" }] }, 'services[1].like: "webb" must be one of the services: did you'],
  [{ services: [{ ...web, like: "web" }] }, "services[0].like: is a cycle (web is like web)"],
  [{ services: [{ name: "web" }] }, "services[0].image: is missing: set image, build or like"],
  [{ services: [{ ...web, size: "huge" }, worker] }, "services[0].size: must be one of"],
  [{ services: [web], images: { notes: "2" } }, "images.notes: no service or job has this image: did you mean ghcr"],
  [{ services: [web], images: { [web.image]: 1.1 } }, `images.${web.image}: must be a tag, a digest`],
  [{ services: [web], images: { [web.image]: "sha256:abc" } }, `images.${web.image}: must be a tag, a digest`],
  [{ services: [{ name: "web", build: "." }], images: { web: digest } }, "images.web: has no registry"],
  [
    {
      services: [{ ...web, build: "a" }],
      jobs: [{ ...web, name: "job", build: "b", runs: "once" }],
      images: { [web.image]: "1" },
    },
    "jobs[0].build: services[0] builds the image ghcr.io/acme/notes in another way",
  ],
])("%j is one error", async (sections, start) => {
  expect((await errorsOf(sections)).map((line) => line.slice(0, start.length))).toEqual([start]);
});

test("a team's stack has a section images of its own", () => {
  expect(joinedSectionErrors({ platform: "town", services: [web], images: {} })).toEqual([]);
});
