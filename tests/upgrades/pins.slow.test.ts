import { images } from "../../components/shared/images";
import { catalog } from "../../cli/rehearsal/toolchain/catalog";
import renovate from "../../.github/renovate.json";
import { publishedDefinitions } from "../../scripts/definitions/published";
import { readSource, sourceFiles } from "../source-files";
import { planned } from "../stacks/planned";

/** What Renovate's custom managers extract, each with the place at which its version ends. */
const found = renovate.customManagers.flatMap(({ managerFilePatterns, matchStrings }) =>
  sourceFiles(...managerFilePatterns).flatMap((file) =>
    matchStrings.flatMap((pattern) =>
      [...readSource(file).matchAll(new RegExp(pattern, "dg"))].map(({ groups = {}, indices }) => ({
        name: groups.depName,
        version: groups.currentValue,
        place: `${file}:${indices?.groups?.currentValue?.[1]}`,
      })),
    ),
  ),
);

/** Lines in which a pattern's group is a version that Renovate doesn't find. */
const unwatched = (files: string[], pattern: RegExp): string[] =>
  files.flatMap((file) =>
    [...readSource(file).matchAll(pattern)]
      .filter(({ indices }) => !found.some(({ place }) => place === `${file}:${indices?.[1]?.[1]}`))
      .map(
        ({ index, input }) => `${file}: ${input.slice(input.lastIndexOf("\n", index) + 1, input.indexOf("\n", index))}`,
      ),
  );

test("Renovate finds each image: the platform's are in components/shared/images.ts", () => {
  const files = sourceFiles("components/**/*.ts", "stacks/**/*.ts", "templates/**/*.yaml", "Pulumi.*.yaml");
  expect(unwatched(files, /\w\.(?:io|aws)\/[\w./-]+:(v?\d[\w.-]*)/dg)).toEqual([]);
  expect(found.map(({ name, version }) => `${name}:${version}`)).toEqual(expect.arrayContaining(Object.values(images)));
});

test("and each chart and tool: a new one may need `// renovate: datasource=… depName=…` above its version", () => {
  const files = [
    ...sourceFiles("components/foundation/operators/*.ts"),
    "cli/rehearsal/toolchain/catalog.ts",
    "scripts/definitions/published.ts",
    "tests/harness/tools.ts",
  ];
  expect(unwatched(files, /"v?(\d+\.\d[^":]*)"/dg)).toEqual([]);
  expect(
    unwatched(
      sourceFiles("**/.github/**/*.yml", "examples/workflows/*.yml", "tests/real/*.yml"),
      /(?:pulumi-version: |go install \S+@v)(\S+)/dg,
    ),
  ).toEqual([]);
  const versions = new Set([...found.map(({ version }) => version), "system", catalog.vtgate.version]);
  expect(images.vitess).toContain(`:v${catalog.vtgate.version.replace(/^0\.(\d+)\./, "$1.0.")}`);
  expect(Object.entries(catalog).filter(([, { version }]) => !versions.has(version))).toEqual([]);
});

test("stacks install no chart that it misses, and tests have the CRDs of the Istio that they install", async () => {
  const releases = (await planned("dev")).resources.filter(({ type }) => type.endsWith("v3:Release"));
  expect(found.map(({ version }) => version)).toEqual(
    expect.arrayContaining(releases.map(({ props }) => props.version)),
  );
  const istiod = releases.find(({ props }) => String(props.chart).endsWith("istiod"));
  expect(istiod?.props.version).toBe(publishedDefinitions.istio.version);
});
