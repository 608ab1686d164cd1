import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { projectRoot } from "../../plan/shared/paths";

export const templates = readdirSync(join(projectRoot, "templates"));

/** Below a template's .github. */
export const workflowFiles = ["preview", "deploy", "close"].map((name) => `workflows/${name}.yml`);
export const setupFile = "actions/setup/action.yml";

export interface Step {
  id?: string;
  name?: string;
  uses?: string;
  run?: string;
  with?: Record<string, unknown>;
}

export interface Job {
  if?: string;
  environment?: unknown;
  permissions: Record<string, string>;
  steps: Step[];
}

interface Workflow {
  permissions: object;
  concurrency: string;
  jobs: Record<string, Job>;
}

export const textOf = (template: string, file: string): string =>
  readFileSync(join(projectRoot, "templates", template, ".github", file), "utf8");

export const workflowOf = (template: string, name: string): Workflow =>
  parse(textOf(template, `workflows/${name}.yml`)) as Workflow;

export const setupOf = (template: string): Step[] =>
  (parse(textOf(template, setupFile)) as { runs: { steps: Step[] } }).runs.steps;
