import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { builderOf, builderWithBaseImage, startRegistry } from "../../harness/images";
import { ProjectCopy, succeeded } from "../support";

// Each way of an image to a rehearsal's pods, and the first deployment to empty repositories.

jest.setTimeout(1_800_000);

const project = new ProjectCopy();
const write = (file: string, text: string) => writeFileSync(join(project.root, file), text);
afterAll(() => project.remove());

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("on a real node", onNode);
else test.skip(`on a real node: ${obstacle}`, () => undefined);

function onNode(): void {
  const stack = "notes";
  const file = `Pulumi.${stack}.yaml`;
  const read = () => readFileSync(join(project.root, file), "utf8");
  const service = (keys: string) =>
    `config:\n  omega:services: [{ name: web, replicas: 1, health: { intervalSeconds: 1 }, ${keys} }]\n`;
  let environment: Record<string, string> = {};
  let output = "";
  const omega = (command: string, ...argv: string[]) => project.omega(command, { stack, argv, environment });

  const source = (answer: string) =>
    write(
      "app/server.js",
      `process.on("SIGTERM", process.exit); require("http").createServer((_, to) => to.end("${answer}")).listen(8080);`,
    );

  async function answerAfterUp(...argv: string[]): Promise<string> {
    output = await succeeded(omega("up", ...argv));
    const [address = ""] = /http:\/\/127\.0\.0\.1:\d+/.exec(output) ?? [];
    return (await fetch(address, { headers: { connection: "close" } })).text();
  }

  beforeAll(async () => {
    environment = { ...(await builderWithBaseImage(project.root, "node:24-slim")), OMEGA_NODES: "real" };
    mkdirSync(join(project.root, "app"));
    write("app/Dockerfile", 'FROM node:24-slim\nRUN npm --version\nCOPY server.js /\nCMD ["node", "/server.js"]\n');
  });

  test("a local image runs, and again when its tag has moved", async () => {
    write(file, service('image: "notes:dev"'));
    const context = join(project.root, "app");
    const build = { name: "notes", reference: "notes", context, dockerfile: join(context, "Dockerfile"), args: {} };
    for (const answer of ["local", "moved"]) {
      source(answer);
      await (await builderOf(environment)).build({ ...build, target: undefined, platform: undefined }, "notes:dev");
      expect(await answerAfterUp()).toBe(answer);
    }
  });

  test("a build runs without a change of the stack file, and unchanged sources update nothing", async () => {
    write(file, service("build: ./app"));
    source("built");
    expect(await answerAfterUp()).toBe("built");
    await answerAfterUp();
    expect(output).toMatch(/on the nodes already[^]*There is nothing to update/);
    expect(read()).toBe(service("build: ./app"));
  });

  test("--no-build runs what the section says: nothing yet, an image of this machine, and one of a registry", async () => {
    expect(await omega("up", "--no-build")).toEqual({ code: 1, output: expect.stringContaining("isn't built yet") });
    source("kept");
    await succeeded(omega("build", "--no-push"));
    const kept = read();
    const registry = await startRegistry(project.root);
    try {
      source("pushed");
      await succeeded(omega("build", "--registry", registry.address));
      source("never built");
      expect(await answerAfterUp("--no-build")).toBe("pushed");
    } finally {
      registry.stop();
    }
    write(file, kept);
    expect(await answerAfterUp("--no-build")).toBe("kept");
  });
}

test("on EKS the first update creates empty repositories, and a lost entry stops nothing", async () => {
  const stack = "first";
  const text = `config:
  omega:scope: single
  omega:environment: first
  omega:namespace: first
  omega:operators: { gatewayApi: false, prometheus: false, certManager: false, metricsServer: false, keda: false }
  omega:cluster: { source: eks }
  omega:regions: [{ name: us-east, aws: us-east-1, cidrBlock: 10.0.0.0/16 }]
  omega:ecr: { pullAccounts: ["210987654321"], keepImages: 500 }
  omega:services: [{ name: web, build: ./app }]
  omega:jobs: [{ name: migrate, like: web, runs: before-update }]
`;
  const up = () => project.omega("up", { stack, argv: ["--no-build"] });
  const images = () =>
    project.kubectl("--context", "us-east-1", "-n", stack, "get", "deployments,jobs", "-o", "jsonpath={..image}");
  const reference = `123456789012.dkr.ecr.us-east-1.amazonaws.com/first/web@sha256:${"ab".repeat(32)}`;
  write(`Pulumi.${stack}.yaml`, text);
  expect(await succeeded(up())).toContain("create Repository images-web");
  expect(await images()).toBe("");
  write(`Pulumi.${stack}.yaml`, `${text}  omega:images: { web: "${reference}" }\n`);
  await succeeded(up());
  write(`Pulumi.${stack}.yaml`, text);
  expect(await up()).toEqual({ code: 1, output: expect.stringContaining("this update would stop them") });
  expect(await images()).toBe(`${reference} ${reference}`);
});
