import { promoted } from "../../../cli/images/promote";
import { nextStep, release } from "../../../cli/images/release";
import { stackIn } from "../../../cli/plan/stack-file";
import { localReference } from "../../../stack-file/image-names";
import { project } from "../../stacks/project";

const digest = (digit: string) => `sha256:${digit.repeat(64)}`;

test("pulumi up is suggested only for images that a cluster can pull, and for a stack with a file", () => {
  const pushed = { api: `ghcr.io/acme/api@${digest("0")}` };
  expect(nextStep("staging", pushed)).toBe("pulumi up --stack staging");
  expect(nextStep("pr-12", pushed, true)).toMatch(/^omega-platform pr up 12\nAll pull requests use this file/);
  const next = nextStep("staging", { ...pushed, web: localReference("web", "1".repeat(64)) });
  expect(next).toMatch(/^omega-platform rehearse up --no-build --stack staging\nOnly this machine has web\./);
});

/** From a staging that inherits production. */
function promotion(prod: Record<string, unknown>, staging: object) {
  const { folder } = project({ prod, staging: { inherits: "prod", ...staging } });
  return promoted(stackIn(folder, "staging"), stackIn(folder, "prod"));
}

describe("a built image", () => {
  const images = { web: `ghcr.io/acme/web@${digest("1")}` };
  const withPatch = (build: unknown, own: unknown = "./app") =>
    promotion({ services: [{ name: "web", build: own }] }, { images, servicePatches: { web: { build } } });

  test.each([
    [
      { args: { API: "staging" } },
      'services[0].build.args.API: is not set, and "staging" in staging (Pulumi.prod.yaml:4)',
    ],
    [{ args: ["API"] }, "is not set, and from the environment in staging"],
    [{ target: "debug" }, "services[0].build.target:"],
    [{ platforms: ["linux/arm64"] }, 'services[0].build.platforms: is "linux/amd64", and "linux/arm64"'],
    ["./other", "services[0].build.context:"],
  ])("is refused if staging builds it with %j", (build, difference) => {
    expect(() => withPatch(build)).toThrow("omega-platform build --stack prod\n");
    expect(() => withPatch(build)).toThrow(difference);
  });

  test("is promoted if the builds are only written differently", () => {
    const own = { context: "./app", args: { N: 1, SHA: null } };
    expect(withPatch({ context: "app/", dockerfile: "Dockerfile", args: ["SHA", "N=1"] }, own)).toEqual({
      entries: images,
      warnings: ["web keeps the SHA with which staging was built"],
    });
  });

  test("that a stack only inherits, from one that builds it otherwise, goes nowhere", () => {
    const services = [{ name: "web", build: "./app" }];
    const servicePatches = { web: { build: { args: { API: "live" } } } };
    const { folder } = project({
      staging: { services, images },
      prod: { inherits: "staging", servicePatches },
      eu: { services, servicePatches },
    });
    expect(() => promoted(stackIn(folder, "prod"), stackIn(folder, "eu"))).toThrow(
      "servicePatches.web.build: differs from that of staging, whose image this stack runs",
    );
  });
});

describe("a key with a tag", () => {
  const prod = { services: [{ name: "search", image: "search:1.11" }], images: { "search:1.11": digest("1") } };

  test("is replaced if staging has run the same image with another version", () => {
    const { folder } = project({ prod, staging: { services: prod.services, images: { search: "1.13" } } });
    expect(promoted(stackIn(folder, "staging"), stackIn(folder, "prod")).entries).toEqual({
      search: "1.13",
      "search:1.11": "1.13",
    });
  });

  test("stays otherwise, and is named", () => {
    const staging = { services: [{ name: "search", image: "search" }], images: { search: "1.13" } };
    expect(promotion(prod, staging)).toEqual({
      entries: { search: "1.13" },
      warnings: ["prod keeps its entry search:1.11, which wins over search"],
    });
  });
});

test("another repository is named, and having nothing to promote is an error", () => {
  const prod = { services: [{ name: "mail", image: "acme/mail" }], images: { "acme/mail": "1" } };
  expect(promotion(prod, { images: { "acme/mail": "acme/catcher:2" } }).warnings).toEqual([
    "prod gets acme/catcher in place of acme/mail",
  ]);
  const swapped = { servicePatches: { mail: { image: "acme/catcher" } }, images: { "acme/catcher": "2" } };
  expect(() => promotion(prod, swapped)).toThrow("prod uses none of the images of staging: acme/catcher");
});

test.each([
  ["a text of JSON", { dev: { images: '{"search":"1.13"}' } }],
  ["Pulumi.yaml", { "": "name: shop\nconfig:\n  omega:images: { value: { search: '1.13' } }\n", dev: {} }],
])("a release keeps the other entries of %s", (_, files) => {
  const { folder } = project(files);
  const log = jest.spyOn(console, "log").mockImplementation(() => undefined);
  release(stackIn(folder, "dev"), { web: "v2" });
  log.mockRestore();
  expect(stackIn(folder, "dev").sections.images).toEqual({ search: "1.13", web: "v2" });
});
