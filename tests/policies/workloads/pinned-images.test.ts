import { images } from "../../../components/shared/images";
import { evaluate } from "../../../policies/rules";
import { testReworded } from "../reworded";

const type = "kubernetes:batch/v1:Job";
const ofPlatform = "omega:index:ShardedDatabase$";

/** The levels of a Job's missing digests. */
function levelsOf(parent: string, image: string, enforceVersion: string): string[] {
  const spec = { template: { spec: { containers: [{ name: "any", image }] } } };
  const urn = `urn:pulumi:prod::shop::${parent}${type}::job`;
  const job = { type, name: "job", urn, props: { metadata: { name: "job" }, spec } };
  const config = { all: "disabled", pack: { enforceVersion } } as const;
  const verdicts = evaluate([job], {
    ...config,
    "pinned-images": { enforcementLevel: "mandatory", requireDigest: true },
  });
  return verdicts.map(({ level }) => level);
}

test("each image of the platform lacks its digest as a warning under an older enforceVersion, also from a mirror", () => {
  const all = Object.values(images).flatMap((image) => [image, `mirror.example.com/${image}`]);
  expect(all.flatMap((image) => levelsOf(ofPlatform, image, "0.4.0"))).toEqual(all.map(() => "advisory"));
});

test.each([
  ["the platform's image under the latest version", ofPlatform, images.node, "latest"],
  ["the user's image in a component of the platform", ofPlatform, "registry.example.com/web:1.0.0", "0.1.0"],
  ["the platform's image in the user's own resource", "", images.node, "0.1.0"],
])("a missing digest stops %s", (_, parent, image, enforceVersion) => {
  expect(levelsOf(parent, image, enforceVersion)).toEqual(["mandatory"]);
});

testReworded("pinned-images", {
  type: "aws:ecs/taskDefinition:TaskDefinition",
  props: { containerDefinitions: '[{"image":"app:latest"}]' },
  words: "each deployment may run",
  fingerprint: "0a0260823862bffb",
});
