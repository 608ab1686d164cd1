import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { parse, stringify } from "yaml";
import { compile } from "../../cli/plan/compile";
import { readFileIfExists } from "../../cli/shared/files";
import { commandFile, projectRoot } from "../../cli/shared/paths";
import { dockerStandIn } from "../harness/docker";
import { LiteralCli } from "./literal";
import { run, succeeded, TestRehearsal } from "./support";

// For generated projects, `build`, `promote`, `plan` and the program under Pulumi's own engine and language host agree on services,
// images and secrets. Docker is a stand-in, and so is the Kubernetes provider.

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const program = join(rehearsal.paths.root, "platform.js");
let cli: LiteralCli;

beforeAll(async () => {
  symlinkSync(join(projectRoot, "node_modules"), join(rehearsal.paths.root, "node_modules"));
  await compile(join(projectRoot, "stacks/index.ts"), program);
  await rehearsal.startClusters(["default"]);
  cli = await LiteralCli.of(rehearsal);
});
afterAll(() => rehearsal.remove());

const choices = fc.record({
  folder: fc.constantFrom("", "stacks"),
  ending: fc.constantFrom("yaml", "yml"),
  lineEnd: fc.constantFrom("\n", "\r\n", "\r"),
  servicesIn: fc.constantFrom("project", "base", "prod"),
  build: fc.constantFrom<unknown>("./app", { context: "app", args: ["MODE=lean"] }),
  pinsAs: fc.constantFrom("map", "json", "parent"),
  search: fc.constantFrom("acme/search", "acme/search:1.11"),
  staging: fc.constantFrom("same", "other arguments", "other mail"),
  workerSets: fc.constantFrom("nothing", "plain", "secret"),
});
// With this seed the projects have each value of each choice.
const seed = Number(process.env.SEED ?? 54);
const projects = fc.sample(choices, { seed, numRuns: Number(process.env.PROJECTS ?? 8) });

const sum = (text: string) => createHash("sha256").update(text).digest("hex");
const keyed = (sections: object) =>
  Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));

function write(root: string, name: string, chosen: (typeof projects)[number]): void {
  const services = [
    { name: "web", build: chosen.build },
    {
      name: "worker",
      like: "web",
      port: "none",
      ...(chosen.workerSets === "plain" && { configuration: { TOKEN: "none" } }),
    },
    { name: "search", image: chosen.search },
    { name: "mail", image: "acme/mail" },
  ];
  const workloads = { services, jobs: [{ name: "report", like: "worker", runs: "@daily" }] };
  const pins = { [chosen.search]: "1.12", "acme/mail": "2" };
  const patches = {
    same: {},
    "other arguments": { web: { build: { args: { API: "staging" } } } },
    "other mail": { mail: { image: "acme/catcher:3" } },
  };
  const ofStaging = { [chosen.search]: "1.13" };
  const stacks = {
    base: { ...(chosen.servicesIn === "base" && workloads), ...(chosen.pinsAs === "parent" && { images: pins }) },
    prod: {
      inherits: "base",
      ...(chosen.servicesIn === "prod" && workloads),
      ...(chosen.pinsAs !== "parent" && { images: chosen.pinsAs === "json" ? JSON.stringify(pins) : pins }),
    },
    staging: {
      inherits: "prod",
      servicePatches: patches[chosen.staging],
      images: chosen.pinsAs === "json" ? JSON.stringify(ofStaging) : ofStaging,
    },
  };
  const declared = Object.entries(keyed(chosen.servicesIn === "project" ? workloads : {})).map(([key, value]) => [
    key,
    { value },
  ]);
  const runtime = { name: "nodejs", options: { typescript: false } };
  for (const folder of ["app", chosen.folder]) mkdirSync(join(root, folder), { recursive: true });
  const save = (file: string, value: object) =>
    writeFileSync(join(root, `${file}.${chosen.ending}`), stringify(value).replaceAll("\n", chosen.lineEnd));
  save("Pulumi", {
    name,
    runtime,
    ...(chosen.folder && { stackConfigDir: chosen.folder }),
    config: Object.fromEntries(declared),
  });
  for (const [stack, sections] of Object.entries(stacks))
    save(join(chosen.folder, `Pulumi.${stack}`), { config: keyed(sections) });
  writeFileSync(join(root, "app/Dockerfile"), "# app");
  writeFileSync(join(root, "Dockerfile"), "# another image");
  writeFileSync(join(root, "package.json"), "{}");
  // A preview's output hides the values of Secrets, so the program notes them.
  const index = `const pulumi = require("@pulumi/pulumi");
    module.exports = () => {
      pulumi.runtime.registerStackTransformation(({ props: { metadata, stringData } }) => {
        if (stringData) pulumi.output(stringData).apply(({ TOKEN }) => TOKEN && require("node:fs").writeFileSync(metadata.name, TOKEN));
      });
      return require(${JSON.stringify(program)}).platform(__dirname);
    };`;
  writeFileSync(join(root, "index.js"), index);
}

interface Planned {
  kind?: string;
  metadata?: { name?: string };
}

const imagesIn = (objects: Planned[]) =>
  Object.fromEntries(
    objects
      .filter(({ kind }) => kind === "Deployment" || kind === "CronJob")
      .map((object) => [object.metadata?.name, /"image":"([^"]+)"/.exec(JSON.stringify(object))?.[1]]),
  );

const withSecrets = (objects: Planned[]) =>
  objects
    .flatMap((object) =>
      /^(Deployment|CronJob)$/.test(object.kind ?? "") && JSON.stringify(object).includes(".secrets")
        ? object.metadata?.name
        : [],
    )
    .sort();

test.each(projects.map((chosen, index) => [index, chosen] as const))(
  `SEED=${seed}, project %i: %j`,
  async (index, chosen) => {
    const root = join(rehearsal.paths.root, `project-${index}`);
    write(root, `project-${index}`, chosen);
    const env = { ...process.env, ...dockerStandIn(root).environment };
    const omega = (...argv: string[]) => run(process.execPath, [commandFile, ...argv], { cwd: root, env });
    const build = (stack: string) => succeeded(omega("build", "--stack", stack, "--registry", "registry.example.com"));

    await build("staging");
    const promotion = await omega("promote", "--from", "staging", "--stack", "prod");
    const isRefused = chosen.staging === "other arguments";
    expect(promotion).toMatchObject({ code: isRefused ? 1 : 0 });
    if (isRefused) await build("prod");

    const stack = index % 2 === 0 ? "prod" : "staging";
    const pulumi = (...argv: string[]) => succeeded(cli.run(root, ...argv));
    await pulumi("stack", "init", stack);
    await pulumi("config", "set", "--secret", "--path", "omega:secrets.web.TOKEN", "of-web");
    if (chosen.workerSets === "secret")
      await pulumi("config", "set", "--secret", "--path", "omega:secrets.worker.TOKEN", "of-worker");
    const previewed = await pulumi("preview", "--json");
    const { steps } = JSON.parse(previewed.slice(previewed.indexOf("{"), previewed.lastIndexOf("}") + 1)) as {
      steps: { newState: { inputs?: Planned } }[];
    };
    const ofEngine = steps.map(({ newState }) => newState.inputs ?? {});
    const values = ["web", "worker", "report"].map((name) => readFileIfExists(join(root, `${name}.secrets`)));
    const folder = join(root, "manifests");
    await succeeded(omega("plan", "--stack", stack, "--manifests", folder));
    const ofPlan = readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".yaml"))
      .map((file) => parse(readFileSync(join(folder, file), "utf8")) as Planned);

    const isStaging = stack === "staging";
    const args = [
      ...(chosen.build === "./app" ? [] : ["MODE=lean"]),
      ...(isStaging && isRefused ? ["API=staging"] : []),
    ];
    const web = `registry.example.com/web@sha256:${sum(sum(`# app${args.map((arg) => `--build-arg=${arg}`).join()}`))}`;
    const images = {
      ...{ web, worker: web, report: web },
      search: `acme/search:${isStaging || !isRefused ? "1.13" : "1.12"}`,
      mail: isStaging && chosen.staging === "other mail" ? "acme/catcher:3" : "acme/mail:2",
    };
    expect(imagesIn(ofEngine)).toEqual(images);
    expect(imagesIn(ofPlan)).toEqual(images);
    const ofWorker = { nothing: "of-web", plain: undefined, secret: "of-worker" }[chosen.workerSets];
    const holders = ofWorker === undefined ? ["web"] : ["report", "web", "worker"];
    expect([withSecrets(ofEngine), withSecrets(ofPlan)]).toEqual([holders, holders]);
    expect(values).toEqual(["of-web", ofWorker, ofWorker]);
  },
);
