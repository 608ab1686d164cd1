import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { apiTypes } from "../../components/kubernetes/api-types";
import { writeManifests } from "../../cli/plan/manifest-folder";
import { manifestsOf } from "../../cli/plan/manifests";
import { assertObjects } from "../../cli/plan/object-checks";
import { readStack } from "../../stack-file/stack";
import { planProgram } from "../../cli/plan/plan";
import { projectRoot } from "../../cli/shared/paths";
import { readStackFile, stackNames } from "../../cli/plan/stack-file";
import { yamlText } from "../../stack-file/yaml-text";
import { allDefinitions } from "../../cli/rehearsal/cluster/definitions";
import { readApiTypes } from "../../scripts/api-types";
import { platform } from "../../stacks";
import { objectCases } from "../cli/plan/object-cases";
import { changed, unchanged } from "../cli/plan/scalars";
import { quietly } from "../stacks/planned";
import { run, succeeded, TestRehearsal } from "./support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const kubectl = (command: string, input?: object) => rehearsal.kubectl(command, input);

function newFolder(...names: string[]): string {
  const folder = join(rehearsal.paths.root, "manifests", ...names);
  mkdirSync(folder, { recursive: true });
  return folder;
}

beforeAll(() => rehearsal.startClusters(["one"], allDefinitions()));
afterAll(() => rehearsal.remove());

test("the types that plans are checked with are the API server's: npm run api-types renews them", () => {
  expect(apiTypes).toEqual(readApiTypes((path) => kubectl(`get --raw ${path}`)));
});

test("the API server refuses what plan refuses, and accepts the rest", () => {
  const folder = newFolder("cases");
  objectCases.forEach(([, object], index) => writeFileSync(join(folder, `${index}.json`), JSON.stringify(object)));
  let errors = "";
  try {
    kubectl(`create --dry-run=server --validate=strict -f ${folder}`);
  } catch (error) {
    errors = String((error as { stderr: unknown }).stderr);
  }
  const isRefused = (index: number) => errors.includes(join(folder, `${index}.json`));
  const disputed = objectCases.filter(([, , refused], index) => isRefused(index) !== (refused !== undefined));
  expect(disputed.map(([title]) => title)).toEqual([]);
});

test("kubectl reads each text in a file as that text", () => {
  const texts = [...unchanged, ...changed.map(([typed]) => typed), "null", "", "=", "<<", "a\r\nb\n", " a\n\tb"];
  const data = Object.fromEntries(texts.map((text, index) => [`key-${index}`, text]));
  const file = join(newFolder("texts"), "texts.yaml");
  writeFileSync(file, yamlText({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "texts" }, data }));
  expect(JSON.parse(kubectl(`create --dry-run=server -o json -f ${file}`)).data).toEqual(data);
});

/** Another tag and digest for each image in a folder's stack files. */
function releaseIn(folder: string): void {
  for (const file of stackNames(folder).map((stack) => join(folder, `Pulumi.${stack}.yaml`))) {
    const text = readFileSync(file, "utf8").replace(/(image: "?[^\s:"]+):[\w.-]+/g, "$1:99.0.0");
    writeFileSync(file, text.replace(/@sha256:\w{64}/g, `@sha256:${"9".repeat(64)}`));
  }
}

/** What the cluster has, by the names of the files. */
const applied = new Map<string, string>();

/** Leaves out files that the cluster already has as they are, e.g. from another region's stack. */
function apply(deploy: string, step: string): void {
  const changes = newFolder("changes", step);
  const files = readdirSync(deploy)
    .filter((name) => name.endsWith(".yaml"))
    .map((name) => [name, readFileSync(join(deploy, name), "utf8")] as const)
    .filter(([name, text]) => applied.get(name) !== text);
  for (const [name, text] of files) {
    writeFileSync(join(changes, name), text);
    applied.set(name, text);
  }
  if (files.length > 0) kubectl(`apply --server-side --force-conflicts -f ${changes}`);
}

/** Applies the files of a stack, and again with other images. */
async function applyTwice(source: string, stack: string, write: (project: string, deploy: string) => Promise<void>) {
  const name = `${source.replaceAll(/\W/g, "-")}-${stack}`;
  const [project, deploy] = [newFolder("projects", name), newFolder("deploy", name)];
  for (const file of readdirSync(join(projectRoot, source)).filter((each) => /^Pulumi\..*yaml$/.test(each))) {
    // As if it were built. Production needs the digest.
    const version = `1.0.0@sha256:${"1".repeat(64)}`;
    const text = readFileSync(join(projectRoot, source, file), "utf8").replace(/image: shop\/\w+$/gm, `$&:${version}`);
    writeFileSync(join(project, file), text.replace("build: ./app", "image: registry.example.com/web:1.0.0"));
  }
  // For the module of the shop's edge.
  if (source === ".") symlinkSync(join(projectRoot, "examples"), join(project, "examples"));
  await write(project, deploy);
  apply(deploy, `${name}-first`);
  releaseIn(project);
  await write(project, deploy);
  apply(deploy, `${name}-second`);

  const images = kubectl("get deployments --all-namespaces -o jsonpath={..image}");
  // The next stack may have objects of these names, with other fields that can't change.
  const fixed = [...applied.keys()].filter((file) =>
    /\.(job|deployment|storageclass)\.|_gateway\.service\./.test(file),
  );
  kubectl("delete jobs,deployments,storageclasses --all --all-namespaces --wait=false");
  kubectl("delete services --field-selector metadata.name=gateway --all-namespaces --wait=false");
  for (const file of fixed) applied.delete(file);
  return { images, files: readdirSync(deploy) };
}

describe("the manifests apply, and apply again with other images", () => {
  beforeAll(() => {
    // No pod may exist, so that the controllers have little to do.
    const rule = { apiGroups: ["*"], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods", "replicasets"] };
    const common = { apiVersion: "admissionregistration.k8s.io/v1", metadata: { name: "no-pods" } };
    const spec = { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: "false" }] };
    kubectl("create -f -", { ...common, kind: "ValidatingAdmissionPolicy", spec });
    const binding = { policyName: "no-pods", validationActions: ["Deny"] };
    kubectl("create -f -", { ...common, kind: "ValidatingAdmissionPolicyBinding", spec: binding });
  });

  const outputs = new Map<string, Record<string, unknown>>();
  const sources = [
    ".",
    "examples/applications",
    "examples/teams",
    "templates/region",
    "templates/team",
    "templates/service",
  ];
  const stacks = sources.flatMap((source) =>
    stackNames(join(projectRoot, source))
      // The shared stack has no cluster, and the file for previews is no stack's own.
      .filter((stack) => stack !== "prod" && stack !== "preview")
      .sort()
      .map((stack) => ({ source, stack })),
  );

  test.each(stacks)("$stack in $source", async ({ source, stack }) => {
    const { images, files } = await applyTwice(source, stack, async (project, deploy) => {
      const file = readStackFile(project, stack);
      const plan = (areAnswersMadeUp: boolean) =>
        quietly(() =>
          planProgram(
            () => platform(project),
            stack,
            file,
            !areAnswersMadeUp,
            (other) => outputs.get(other),
            areAnswersMadeUp,
          ),
        );
      const key = source === "templates/region" ? "region/dev" : stack;
      if (key === "region/dev") file.config["omega:teams"] = [{ name: "orders", stack: "omega/dev" }];
      // No sample has a job that keeps its name with a new image.
      if (source === "templates/service") file.config["omega:jobs"] = [{ name: "seed", like: "web", runs: "once" }];
      // A team's stack reads the outputs of the last updates of its region and of the teams that it calls.
      if (/^(town|region)/.test(key) && !outputs.has(key)) outputs.set(key, (await plan(true)).outputs);
      const { resources } = await plan(false);
      expect(assertObjects(resources, readStack(projectRoot, "none", { config: {}, secrets: [] }))).toEqual([]);
      writeManifests(deploy, manifestsOf(resources));
    });
    expect(files.length).toBeGreaterThan(1);
    // Production's services have addresses of AWS, so their Deployments have no files.
    expect(images.includes(":99.0.0")).toBe(!stack.startsWith("prod-"));
  });

  test.each([
    ["service-on-existing-cluster", ":99.0.0"],
    ["event-bus-only", ""],
  ])("the program examples/%s, by the command", async (example, image) => {
    const source = `examples/${example}`;
    kubectl("apply -f -", { apiVersion: "v1", kind: "Namespace", metadata: { name: "backend" } });
    const { images, files } = await applyTwice(source, "dev", async (project, deploy) => {
      const program = readFileSync(join(projectRoot, source, "index.ts"), "utf8");
      writeFileSync(
        join(project, "index.ts"),
        program
          .replaceAll('from "omega-platform/', `from "${projectRoot}/components/`)
          .replace("omega-platform/policies/", `${projectRoot}/policies/`),
      );
      if (!readdirSync(project).includes("node_modules"))
        symlinkSync(join(projectRoot, "node_modules"), join(project, "node_modules"));
      const argv = [join(projectRoot, "bin/omega-platform.js"), "plan", "--stack", "dev", "--manifests", deploy];
      await succeeded(run(process.execPath, argv, { cwd: project }));
    });
    expect(files.length).toBeGreaterThan(5);
    expect(images).toContain(image);
  });
});
