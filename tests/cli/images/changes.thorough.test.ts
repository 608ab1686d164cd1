import { join } from "node:path";
import { stringify } from "yaml";
import { changedBuilds } from "../../../cli/images/changes";
import { stackIn } from "../../../cli/plan/stack-file";
import { buildsOf } from "../../../stack-file/builds";
import { GitRepository } from "../git-repository";

// A project in the folder deploy. `web` is built from the repository's root, and `api` from a folder.

const image = (digit: number): string => `ghcr.io/acme/image@sha256:${String(digit).repeat(64)}`;

function stack(images: Record<string, string>, web: object = {}): Record<string, string> {
  const services = [
    { name: "web", build: "..", ...web },
    { name: "api", build: "../api" },
  ];
  const config = { "omega:services": services, "omega:images": { api: image(0), ...images } };
  return { "deploy/Pulumi.dev.yaml": stringify({ config }) };
}

let repository: GitRepository;
let first: string;
let printed: jest.SpyInstance;

function built(name = "dev", root = repository.root): string[] {
  const read = stackIn(join(root, "deploy"), name);
  return changedBuilds(read, buildsOf(read).builds).map((build) => build.name);
}

/** A change of web's source, and the commit of the workflow. */
function release(digit: number): void {
  const source = repository.commit({ "web.js": String(digit) });
  repository.commit(stack({ web: image(digit) }), `Release ${source.slice(0, 12)}`);
}

beforeEach(() => {
  printed = jest.spyOn(console, "log").mockImplementation(() => undefined);
  repository = new GitRepository();
  first = repository.commit({
    ...{ Dockerfile: "", "web.js": "1", "api/Dockerfile": "", ".dockerignore": "deploy\napi\n*.md\nDockerfile\n" },
    "deploy/Pulumi.yaml": "name: notes\nruntime: nodejs\n",
    "deploy/Pulumi.preview.yaml": "config: { omega:inherits: dev, omega:preview: true }\n",
    ...stack({ web: image(1) }),
  });
});
afterEach(() => printed.mockRestore());

test.each<[string, Record<string, string>, string[]]>([
  ["a source of one image", { "api/größe.js": "" }, ["api"]],
  ["an ignored file", { "README.md": "" }, []],
  ["an ignored Dockerfile", { Dockerfile: "# new" }, ["web"]],
  ["the replicas", stack({ web: image(1) }, { replicas: 3 }), []],
  ["a build's argument", stack({ web: image(1) }, { build: { context: "..", args: { A: "b" } } }), ["web"]],
  ["a digest and its source", { ...stack({ web: image(7) }), "web.js": "7" }, []],
  ["a digest to a tag", stack({ web: "ghcr.io/acme/web:v1.2" }), []],
  ["a digest to that of --no-push", stack({ web: `omega.local/web@sha256:${"1".repeat(64)}` }), ["web"]],
  ["a digest to none", stack({}), ["web"]],
])("a commit that changes %s builds only the images that it outdates", (_, files, names) => {
  repository.commit(files);
  expect(built()).toEqual(names);
});

test("a reverted release stays through other changes, also for a pull request, until its source changes", () => {
  release(2);
  repository.git("revert", "--no-edit", "HEAD");
  const revert = repository.git("rev-parse", "--short=7", "HEAD");
  repository.commit({ ...stack({ web: image(1) }, { replicas: 3 }), "api/main.js": "" });
  expect([built(), built("pr-1")]).toEqual([["api"], ["api"]]);
  expect(printed).toHaveBeenCalledWith(`web stays ${image(1)}`);
  repository.commit({ "web.js": "mended" });
  expect(built()).toEqual(["web", "api"]);
  expect(printed).toHaveBeenCalledWith(`web is built: ../web.js has changed since ${revert}`);
});

test("a source that was merged during a release, and so comes before its commit, is built", () => {
  const source = repository.commit({ "web.js": "2" });
  repository.commit({ "web.js": "3" });
  repository.commit(stack({ web: image(2) }), `Release ${source.slice(0, 12)}`);
  expect(built()).toEqual(["web"]);
});

test("a source whose author has pulled a release with a merge is built", () => {
  repository.commit(stack({ web: image(2) }), `Release ${first}`);
  repository.git("switch", "--create", "laptop", first);
  repository.commit({ "web.js": "3" });
  repository.git("merge", "--no-edit", "main");
  expect(built()).toEqual(["web"]);
});

test("a rollback stays when a branch from before the release merges it", () => {
  release(2);
  repository.git("revert", "--no-edit", "HEAD");
  repository.git("switch", "--create", "laptop", first);
  repository.commit({ "README.md": "" });
  repository.git("merge", "--no-edit", "main");
  expect(built()).toEqual([]);
});

test("a digest that a merge itself pins stays", () => {
  repository.commit({ "web.js": "2" });
  repository.git("switch", "--create", "laptop", first);
  repository.commit({ "README.md": "" });
  repository.git("merge", "--no-commit", "main");
  repository.commit(stack({ web: image(5) }));
  expect(built()).toEqual([]);
});

test("the revert of a source that was never released keeps the last image, and an uncommitted file counts", () => {
  repository.commit({ "web.js": "broken" });
  repository.git("revert", "--no-edit", "HEAD");
  expect(built()).toEqual([]);
  repository.write({ "new.js": "" });
  expect(built()).toEqual(["web"]);
});

test("a stack that builds an inherited image in another way builds its own", () => {
  const services = [{ name: "api", build: { context: "../api", target: "debug" } }];
  const config = { "omega:inherits": "dev", "omega:services": services };
  repository.commit({ "deploy/Pulumi.debug.yaml": stringify({ config }), ...stack({ web: image(1), api: image(2) }) });
  expect(built("debug")).toEqual(["api"]);
});

test("a context that git ignores is built after a change of any file but a stack's", () => {
  const generated = { build: "../out" };
  repository.commit({ ".gitignore": "out\n", "out/Dockerfile": "", ...stack({ web: image(2) }, generated) });
  repository.commit(stack({ web: image(2) }, { ...generated, replicas: 3 }));
  expect(built()).toEqual([]);
  repository.commit({ "README.md": "" });
  expect(built()).toEqual(["web"]);
});

test("a shallow clone is refused", () => {
  release(2);
  repository.git("clone", "--quiet", "--depth=1", `file://${repository.root}`, "shallow");
  expect(() => built("dev", join(repository.root, "shallow"))).toThrow("check out with fetch-depth: 0");
});
