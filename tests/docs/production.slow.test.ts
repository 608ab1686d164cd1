import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { projectRoot } from "../../cli/shared/paths";
import { readStackFile } from "../../cli/plan/stack-file";
import * as rules from "../../policies/rules";
import { plannedFile } from "../stacks/planned";
import { productionWorkflows, type Workflow } from "../workflows/of-templates";

// What the checklist of production.md takes from the template region.
const folder = join(projectRoot, "templates/region/production");
const read = (...path: string[]): string => readFileSync(join(...path), "utf8");

test("the stack files of production plan, and break no rule", async () => {
  const packConfig = JSON.parse(read(folder, "../omega-policies.json")) as rules.PackConfig;
  const shared = readStackFile(folder, "prod");
  const { "omega:inherits": parent, ...own } = readStackFile(folder, "prod-us-east").config;
  const { "omega:edgeClientKey": _, ...inherited } = shared.config;
  expect(parent).toBe("prod");

  const region = await plannedFile("region", { config: { ...inherited, ...own }, secrets: [] });
  const edge = await plannedFile("edge", shared, true, () => ({ gateway: "gateway.example.com" }));
  for (const { resources } of [region, edge]) {
    expect(resources.length).toBeGreaterThan(10);
    expect(rules.evaluate(resources, packConfig).map(({ message }) => message)).toEqual([]);
  }
});

describe("the workflows of production", () => {
  const texts = productionWorkflows.map((path) => read(projectRoot, path));
  const text = texts.join("\n");
  const all = texts.flatMap((each) => Object.entries((parse(each) as Workflow).jobs));
  const jobs = Object.fromEntries(all);

  test("give each event only its own role and token", () => {
    const credentials = all.flatMap(([, job]) => {
      const names = JSON.stringify(job).match(/\w+_(ROLE|(PREVIEW|DEPLOY)_TOKEN)/g);
      return names === null ? [] : [[job.if, job.environment, ...names]];
    });
    const noFork = "github.event.pull_request.head.repo.full_name == github.repository";
    expect(credentials).toEqual([
      [noFork, undefined, "PROD_PREVIEW_ROLE", "CLOUDFLARE_PREVIEW_TOKEN"],
      ["github.event_name == 'schedule'", undefined, "PROD_DRIFT_ROLE", "CLOUDFLARE_PREVIEW_TOKEN"],
      [undefined, "prod", "PROD_DEPLOY_ROLE", "CLOUDFLARE_DEPLOY_TOKEN"],
    ]);
  });

  test("update as the checklist does, and need only settings that it names", () => {
    const page = read(projectRoot, "docs/guides/production.md");
    const [flags = "no policy pack"] =
      /--policy-pack .*/.exec(jobs.update?.steps.map(({ run }) => run).join("\n") ?? "") ?? [];
    expect(page).toContain(`pulumi up --stack prod ${flags}\n`);
    const settings = [...text.matchAll(/\b(?:vars|secrets)\.([A-Z_]+)/g)].map(([, name]) => `\`${name}\``);
    expect(settings.filter((name) => !page.includes(name))).toEqual([]);
  });
});
