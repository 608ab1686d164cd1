import { join } from "node:path";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { documentedRole, readOnlyAccess, type Statement } from "../long/account";
import { Repository, type Settings } from "./repository";
import { Site } from "./site";

// The workflows of the templates `region` and `team`. tests/README.md says what stands in.

jest.setTimeout(900_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("set up as docs/guides/ci.md says", withBuilder);
else test.skip(`the workflows of the templates region and team: ${obstacle}`, () => undefined);

/** A role of the manual, with the names of a project in place of the samples'. Each reads the outputs of `region`. */
function roleFor(project: string, name: string): Statement[] {
  const text = JSON.stringify(documentedRole(name))
    .replace(/"([^"]*\/stacks)\/omega\/\*"/, '"$1/omega/*","$1/region/*"')
    .replaceAll("omega/prod-us-east-ordering", "omega/dev")
    .replaceAll("omega/", `${project}/`);
  return JSON.parse(text) as Statement[];
}

const settingsWith = (project: string, previews: Statement[], deploys: Statement[]): Settings => ({
  variables: {
    PULUMI_BACKEND_URL: "s3://example-pulumi-state?region=us-east-1&awssdk=v2",
    AWS_REGION: "us-east-1",
    ...{ AWS_PREVIEW_ROLE: "preview", AWS_DEPLOY_ROLE: "deploy", AWS_PULL_REQUEST_ROLE: "pull-request" },
  },
  roles: {
    preview: { trusts: ":pull_request", statements: previews },
    deploy: { trusts: ":environment:dev", statements: deploys },
    "pull-request": { trusts: ":environment:pull-requests", statements: roleFor(project, "omega-pull-request") },
  },
});

function withBuilder(): void {
  const site = new Site();
  const ofPullRequests = () => site.namespaces().filter((name) => name.includes("-pr-"));

  async function create(template: string, project: string, settings: Settings): Promise<Repository> {
    const repository = new Repository(site, template, project, settings);
    await repository.create();
    await repository.laptop.type(`
      for stack in dev preview; do
        pulumi stack init $stack --secrets-provider "awskms://alias/pulumi-dev?region=us-east-1&context_stack=${project}/$stack"
      done`);
    return repository;
  }

  async function addService({ laptop }: Repository): Promise<void> {
    await laptop.type("mkdir web; echo one > web/page; printf 'FROM scratch\\nCOPY page /\\n' > web/Dockerfile");
    laptop.edit("Pulumi.dev.yaml", /omega:services:\n/, "$&    - { name: web, build: ./web }\n");
  }

  /** Opens a pull request that changes `web`. @returns the image of its stack */
  async function previewed(repository: Repository, namespace: string, jobs: string[]): Promise<string> {
    await repository.laptop.type("echo two > web/page");
    const ran = await repository.openPullRequest(1);
    expect(Object.keys(ran)).toEqual(jobs);
    expect(ran.preview?.log).toMatch(/Deployment: \(update\)/);
    const image = site.imageOf("web", `${namespace}-pr-1`);
    expect([image === site.imageOf("web", namespace), await site.hasImage(image)]).toEqual([false, true]);
    return image;
  }

  async function statusOf(repository: Repository): Promise<string> {
    const { type } = await repository.clone({ KUBECONFIG: join(site.paths.root, "none.yaml") });
    return type("npx omega-platform status --stack dev");
  }

  beforeAll(() => {
    const builder = { OMEGA_BUILDER: "buildah", OMEGA_BUILDAH_DIR: join(site.paths.root, "buildah") };
    return site.start("us-east-1", { builder, pulumi: "pulumi-with-clouds" });
  });
  afterAll(() => site.remove());

  describe("the template region, with omega:ecr", () => {
    const inEcr = /^\d+\.dkr\.ecr\.us-east-1\.amazonaws\.com\/dev\/web@sha256:/;
    let region: Repository;

    beforeAll(async () => {
      const previews = [...readOnlyAccess, ...documentedRole("omega-preview")];
      region = await create("region", "region", settingsWith("region", previews, documentedRole("omega-deploy")));
    });

    test("a first push creates the region, and a repository for the next one", async () => {
      const sections = "  omega:ecr: { repositories: [web] }\n  omega:teams: [{ name: orders, stack: orders/dev }]\n";
      region.laptop.edit("Pulumi.dev.yaml", /^ {2}omega:services:/m, `${sections}$&`);
      const jobs = await region.pushToMain();
      expect(Object.keys(jobs)).toEqual(["deploy"]);
      expect(jobs.deploy?.log).toMatch(/::warning::dev has no repository in ECR[^]*Polic(ies|y Packs)[^]*omega/);
      expect(site.imageOf("podinfo", "shop")).toContain("podinfo");
    });

    test("a service that is built goes to ECR, and main gets its digest", async () => {
      await addService(region);
      expect(Object.keys(await region.pushToMain())).toEqual(["deploy", "record"]);
      const image = site.imageOf("web", "shop");
      expect([image, await site.hasImage(image)]).toEqual([expect.stringMatching(inEcr), true]);
      expect(await region.laptop.type("git show origin/main:Pulumi.dev.yaml")).toContain(image);
    });

    test("a pull request is previewed by a role that only reads, and gets a stack with an image in ECR", async () => {
      expect(await previewed(region, "shop", ["plan", "preview", "stack"])).toMatch(inEcr);
    });

    test("closed with a merge conflict, its stack goes at night", async () => {
      await region.closePullRequest(1, true);
      await region.night();
      expect(ofPullRequests()).toEqual([]);
      expect(await region.laptop.type("pulumi stack ls")).not.toContain("pr-1");
    });

    test("a colleague sees the status", async () => {
      expect(await statusOf(region)).toMatch(/^web +shop +(\d+)\/\1 ready/m);
    });
  });

  describe("the template team, in that region", () => {
    let team: Repository;

    beforeAll(async () => {
      const [previews = [], deploys = []] = ["omega-team-preview", "omega-team"].map((name) => roleFor("orders", name));
      team = await create("team", "orders", settingsWith("orders", previews, deploys));
    });

    test("a push to main deploys, and commits the digest that runs", async () => {
      await addService(team);
      expect(Object.keys(await team.pushToMain())).toEqual(["deploy", "record"]);
      const image = site.imageOf("web", "shop-orders");
      expect(image).toMatch(/^ghcr.io\/acme\/orders\/web@sha256:/);
      expect(await team.laptop.type("git show origin/main:Pulumi.dev.yaml")).toContain(image);
    });

    test("a pull request gets a preview and a stack, until it is closed", async () => {
      await previewed(team, "shop-orders", ["preview", "stack"]);
      await team.closePullRequest(1);
      expect(ofPullRequests()).toEqual([]);
    });

    test("a colleague sees the status", async () => {
      expect(await statusOf(team)).toMatch(/^web +shop-orders +(\d+)\/\1 ready/m);
    });
  });
}
