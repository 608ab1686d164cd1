import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { commandFile } from "../../../cli/shared/paths";
import { stackIn } from "../../../cli/plan/stack-file";
import { run } from "../../../cli/rehearsal/shared/outcome";
import { dockerStandIn } from "../../harness/docker";
import { project } from "../../stacks/project";

// With a stand-in for Docker. tests/e2e/build.test.ts has the real buildah.

const services = [{ name: "web", image: "web:dev", build: { args: ["COMMIT"] } }];
const { folder } = project({
  "": "name: notes\nruntime: nodejs\n",
  dev: { services, images: { "web:dev": "acme/web:1" } },
});
const docker = dockerStandIn(folder);

async function build(source: string, kind: string, registry = "registry.example.com") {
  writeFileSync(join(folder, "Dockerfile"), source);
  const env = { ...process.env, ...docker.environment, STAND_IN: kind, COMMIT: undefined };
  const { code, output } = await run(process.execPath, [commandFile, "build", "--registry", registry], {
    cwd: folder,
    env,
  });
  expect({ code, output }).toMatchObject({ code: 0 });
  const digest = stackIn(folder, "dev").images[0]?.reference.split("@")[1] ?? "";
  return { output, id: docker.store().pushed[digest] };
}

test("the stack runs what was built, also if the builder keeps images to itself or is Podman", async () => {
  const ids = [];
  for (const kind of ["docker", "container", "podman"]) ids.push((await build(`# ${kind}`, kind)).id);
  expect(new Set(ids.filter(Boolean)).size).toBe(3);
  expect(Object.keys(docker.store().tags).filter((tag) => tag.includes(":build-"))).toEqual([]);
});

test("a push says what the nodes need", async () => {
  const { output } = await build("# needs", "docker");
  expect(output).toContain("The images need nodes with linux/amd64");
  expect(output).toContain("pulumi config set --stack dev --path omega:imageRegistry.server registry.example.com\n");
});

test("a context with the project in it gets a warning, until its .dockerignore excludes the project's files", async () => {
  const warning =
    "web can copy .rehearsal and Pulumi.dev.yaml into its image: exclude the project's files in .dockerignore";
  expect((await build("# all", "docker")).output).toContain(warning);
  writeFileSync(join(folder, ".dockerignore"), ".rehearsal\nPulumi*.yaml\n");
  expect((await build("# less", "docker")).output).not.toContain("can copy");
});

test("an image for GitHub names its repository, without the remote's login", async () => {
  execFileSync("git", ["init", "--quiet"], { cwd: folder });
  execFileSync("git", ["remote", "add", "origin", "https://ann:token@github.com/acme/notes.git"], { cwd: folder });
  await build("# one", "docker");
  const { output } = await build("# two", "docker", "ghcr.io/acme");
  expect(output).toContain(
    "web was in registry.example.com/web, and --registry or OMEGA_REGISTRY moves it to ghcr.io/acme/web",
  );
  expect(output).toContain("the variable COMMIT isn't set");
  const [before, last] = docker
    .store()
    .calls.filter(([command]) => command === "build")
    .slice(-2);
  expect(last).toEqual(
    expect.arrayContaining([
      "--label=org.opencontainers.image.source=https://github.com/acme/notes",
      "--build-arg=COMMIT",
    ]),
  );
  expect(String(before)).not.toContain("--label");
});
