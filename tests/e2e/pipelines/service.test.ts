import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../../cli/shared/paths";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { builderWithBaseImage } from "../../harness/images";
import { Repository } from "./repository";
import { Site } from "./site";

// The workflows of the template `service`. tests/README.md says what stands in.

jest.setTimeout(900_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("the template service, set up as docs/guides/ci.md says", withBuilder);
else test.skip(`the workflows of the template service: ${obstacle}`, () => undefined);

function withBuilder(): void {
  const site = new Site();
  const { paths } = site;
  const passphrases = { dev: "passphrase of dev", preview: "passphrase of previews" };
  let repository: Repository;
  const ofPullRequest = () => site.namespaces().filter((name) => name.includes("-pr-1"));
  const tokenIn = (namespace: string) =>
    atob(site.kubectl(`get secret web.secrets -n ${namespace} -o jsonpath={.data.API_TOKEN}`));

  beforeAll(async () => {
    const dockerfile = readFileSync(join(projectRoot, "templates/service/app/Dockerfile"), "utf8");
    const builder = await builderWithBaseImage(paths.root, /^FROM (\S+)/.exec(dockerfile)?.[1] ?? "");
    await site.start("default", { builder, pulumi: "pulumi" });
    const ofBoth = { KUBECONFIG: readFileSync(paths.kubeconfig, "utf8"), PULUMI_CONFIG_PASSPHRASE: passphrases.dev };
    repository = new Repository(site, "service", "notes", {
      variables: { PULUMI_BACKEND_URL: `file://${paths.state}` },
      secrets: { dev: ofBoth, "pull-requests": { ...ofBoth, PREVIEW_PASSPHRASE: passphrases.preview } },
    });
    await repository.create();
    for (const [stack, passphrase] of Object.entries(passphrases)) {
      await repository.laptop.type(`
        export PULUMI_CONFIG_PASSPHRASE='${passphrase}'
        pulumi stack init ${stack}
        echo of-${stack} | pulumi config set --secret --path omega:secrets.web.API_TOKEN`);
    }
  });
  afterAll(() => site.remove());

  test("a push to main deploys, held to the pack, and commits the digest that runs", async () => {
    const jobs = await repository.pushToMain();
    expect(Object.keys(jobs)).toEqual(["deploy", "record"]);
    expect(jobs.deploy?.log).toMatch(/Polic(ies|y Packs)[^]*omega/);
    const image = site.imageOf("web", "notes-dev");
    expect(image).toMatch(/^ghcr.io\/acme\/notes\/web@sha256:/);
    expect(await site.hasImage(image)).toBe(true);
    expect(await repository.laptop.type("git show origin/main:Pulumi.dev.yaml")).toContain(image);
    expect(tokenIn("notes-dev")).toBe("of-dev");
  });

  test("a pull request gets a plan, a preview of dev, and a stack with its image and the secrets of previews", async () => {
    const released = site.imageOf("web", "notes-dev");
    repository.laptop.edit("app/web.js", /$/, "// A change.\n");
    const jobs = await repository.openPullRequest(1);
    expect(Object.keys(jobs)).toEqual(["plan", "preview", "stack"]);
    expect(jobs.preview?.log).toMatch(/Deployment: \(update\)/);
    const image = site.imageOf("web", "notes-dev-pr-1");
    expect([image === released, await site.hasImage(image)]).toEqual([false, true]);
    expect(tokenIn("notes-dev-pr-1")).toBe("of-preview");
    expect(site.imageOf("web", "notes-dev")).toBe(released);
  });

  test("its stack stays over night, and goes when it is closed", async () => {
    expect(Object.keys(await repository.night())).toEqual(["remove"]);
    expect(ofPullRequest()).toContain("notes-dev-pr-1");
    expect(Object.keys(await repository.closePullRequest(1))).toEqual(["remove"]);
    expect(ofPullRequest()).toEqual([]);
    expect(await repository.laptop.type("pulumi stack ls")).not.toContain("pr-1");
  });

  test("a colleague with another kubeconfig sees the status, refreshes, and has nothing to update", async () => {
    const own = join(paths.root, "colleague.yaml");
    writeFileSync(own, readFileSync(paths.kubeconfig));
    const another = join(paths.root, "another.yaml");
    writeFileSync(another, "apiVersion: v1\nkind: Config\n");
    const KUBECONFIG = `${own}:${another}`;
    const { type } = await repository.clone({ KUBECONFIG, PULUMI_CONFIG_PASSPHRASE: passphrases.dev });
    await type("kubectl config rename-context default mine");
    expect(await type("npx omega-platform status --stack dev")).toMatch(/^web +notes-dev +(\d+)\/\1 ready +ghcr.io/m);
    await type("pulumi preview --stack dev --expect-no-changes");
    await type("pulumi refresh --stack dev --yes --skip-preview");
  });
}
