import fc from "fast-check";
import { imageReference } from "../../../components/kubernetes/image-reference";
import { isLabelValue, shortened } from "../../../components/kubernetes/names";
import { objectProblems } from "../../../cli/plan/object-checks";
import { versionOfImage } from "../../../components/service/image-version";
import { errorsOf, image, planOf } from "../extended";

const digest = `sha256:${"0".repeat(64)}`;

test.each([
  ...["web", "web:1", "a__b/c--d.e:V1_x", "Registry.example.com:5000/web:1.0.0", "localhost/web", "[::1]:5000/web"],
  ...[`web@${digest}`, `web:1@${digest}`, `web@sha512:${"0".repeat(128)}`, `web:${"a".repeat(128)}`],
])("a node can pull %s", (text) => expect(text).toMatch(imageReference));

test.each([
  ...["ghcr.io/Acme/web:1", "Web", "https://ghcr.io/web", "web:", "web:-1", "web:1.0+build", "web:1 ", "a//b", "a/b-"],
  ...["web@sha256:abc", `web:${"a".repeat(129)}`, `ghcr.io/${"a".repeat(256)}`, "web:${TAG}"],
])("no node can pull %s", (text) => expect(text).not.toMatch(imageReference));

test("each key for an image refuses what no node can pull, and so does a plan for any container", async () => {
  const wrong = "registry.example.com/Acme/web:1.0.0";
  const errors = await errorsOf(
    planOf({
      services: [{ name: "web", image: wrong }],
      jobs: [{ name: "seed", image: wrong, runs: "once" }],
      database: { engine: "postgres", postgres: { image: wrong } },
      events: { topics: [{ name: "orders", events: ["order.*"] }], redrive: { image: wrong } },
      eventArchive: { kafkaImage: wrong, bucket: { name: "events", region: "auto" } },
    }),
  );
  expect(errors.filter((error) => error.includes("lower case")).map((error) => error.split(":")[0])).toEqual([
    ...["database.postgres.image", "services[0].image", "jobs[0].image"],
    ...["events.redrive.image", "eventArchive.kafkaImage"],
  ]);
  const spec = { containers: [{ name: "web", image: wrong }] };
  expect(objectProblems({ apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec })).toMatchObject([
    { path: "spec.containers[0].image" },
  ]);
});

test("a version must fit into a label, and that of any tag does", async () => {
  const services = ["1.0.0-rc.", `1.0.0-${"a".repeat(58)}`].map((version, at) => ({
    name: `web-${at}`,
    image,
    version,
  }));
  expect(await errorsOf(planOf({ services }))).toEqual([
    expect.stringMatching(/^services\[0\].version: .* becomes a label/),
    expect.stringMatching(/^services\[1\].version: .* becomes a label/),
  ]);
  const tags = fc.stringMatching(/^(v?\d(\.\d){0,2}-?)?\w[a0_.-]{0,120}$/, { size: "large" });
  fc.assert(
    fc.property(tags, (tag) => isLabelValue(versionOfImage(`web:${tag}`))),
    { seed: 1 },
  );
});

test("only a name that is too long is cut, and two such names stay two", () => {
  expect(shortened("a".repeat(63), 63)).toBe("a".repeat(63));
  const [one, other] = ["1", "2"].map((end) => shortened("a".repeat(63) + end, 63));
  expect([one?.length, other?.length, one === other]).toEqual([63, 63, false]);
});
