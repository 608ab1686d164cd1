import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import type { PulumiFn } from "@pulumi/pulumi/automation";
import { planProgram } from "../../cli/plan/plan";
import { messageOf } from "../../cli/shared/errors";
import { readStackFile, stackNames } from "../../cli/plan/stack-file";
import type { Plans, Project } from "./released-plans";

// `plansOf` starts this in an empty folder, because a process has one project folder. It plans each stack of each project there.

const [platformFolder = "", projectsFile = "", plansFile = "", texts = ""] = process.argv.slice(2);

/** The program of a project that has only stack files. */
const ofPlatform = readFileSync(resolve(platformFolder, "index.ts"), "utf8").replaceAll('"./', `"${platformFolder}/`);

function unpack({ files }: Project, name: string): void {
  for (const file of readdirSync(".")) rmSync(file, { recursive: true });
  for (const [file, text] of Object.entries({ "index.ts": ofPlatform, ...files })) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  writeFileSync(
    "Pulumi.yaml",
    (files["Pulumi.yaml"] ?? "name: ${PROJECT}\nruntime: nodejs\n").replace("${PROJECT}", name),
  );
}

const program: PulumiFn = async () => {
  const file = resolve("index.ts");
  delete require.cache[file];
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- an import() wouldn't evaluate it again
  const exported = require(file) as PulumiFn | Record<string, unknown>;
  return typeof exported === "function" ? exported() : exported;
};

async function main(): Promise<Plans[]> {
  const outputs = new Map<string, Record<string, unknown>>();
  const all: Plans[] = [];
  for (const project of JSON.parse(readFileSync(projectsFile, "utf8")) as Project[]) {
    const name = basename(project.folder);
    unpack(project, name);
    const plans: Plans = {};
    // By name, regions come before their teams and previews.
    for (const stack of stackNames(".").sort()) {
      const file = readStackFile(".", stack);
      // Each stack is planned as a new one.
      outputs.delete(`${name}/${stack}`);
      const outputsOf = (other: string) => outputs.get(other.includes("/") ? other : `${name}/${other}`);
      const asStack = file.config["omega:preview"] === true ? "pr-1" : stack;
      try {
        const plan = await planProgram(program, asStack, file, false, outputsOf);
        outputs.set(`${name}/${stack}`, plan.outputs);
        plans[stack] = { resources: plan.resources, outputs: plan.outputs };
      } catch (error) {
        plans[stack] = { refusal: messageOf(error) };
      }
    }
    all.push(plans);
  }
  return all;
}

/** Longer texts, such as dashboards and the Worker's bundle, are compared by their digest. */
const longest = 400;

function recorded(key: string, value: unknown): unknown {
  if (typeof value !== "string" || key === "refusal") return value;
  // A local chart and the Worker's bundle name the folders that they come from. The Worker's settings have that bundle's digest.
  const text = (key === "contentBase64" ? Buffer.from(value, "base64").toString() : value)
    .replaceAll(platformFolder, "")
    .replaceAll(/[\w./-]*\/node_modules\//g, "node_modules/")
    .replace(/^(export default \{"version":")\w+/, "$1");
  if (text.length <= longest || texts === "whole") return text;
  return `${text.slice(0, 40)}… sha256:${createHash("sha256").update(text).digest("hex").slice(0, 16)}`;
}

void main().then((plans) => writeFileSync(plansFile, JSON.stringify(plans, recorded)));
