import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import type { Report } from "../../policies/check";
import { engineEnvironment, installCommands } from "../../cli/rehearsal/pulumi/session";
import { projectRoot } from "../../cli/shared/paths";
import { provideTools } from "../harness/tools";
import { type Outcome, run, succeeded, TestRehearsal } from "./support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const folder = mkdtempSync(join(tmpdir(), "omega-elsewhere-"));
const pack = join(folder, "node_modules/omega-policies");
const state = join(folder, "state.json");
const policies = join(folder, "omega-policies.json");
let environment: NodeJS.ProcessEnv;

const resource = (type: string, name: string, inputs: object) => ({
  urn: `urn:pulumi:prod::shop::${type}::${name}`,
  ...{ type, id: name, custom: true, inputs, outputs: inputs },
  ...{ created: "2030-01-01T00:00:00Z", modified: "2030-01-01T00:00:00Z" },
});

/** As `pulumi stack export` writes a stack. */
const exported = {
  version: 3,
  deployment: {
    manifest: { time: "2030-01-01T00:00:00Z", magic: "", version: "" },
    resources: [
      { urn: "urn:pulumi:prod::shop::pulumi:pulumi:Stack::shop-prod", type: "pulumi:pulumi:Stack", custom: false },
      resource("aws:rds/instance:Instance", "orders", { engine: "postgres", publiclyAccessible: true }),
      resource("gcp:storage/bucket:Bucket", "files", {}),
    ],
  },
};

/** The archive, installed beside nothing else. */
beforeAll(async () => {
  const argv = ["pack", "--workspace", "policies", "--silent", "--pack-destination", folder];
  await succeeded(run("npm", argv, { cwd: projectRoot }));
  const [archive = ""] = readdirSync(folder).filter((file) => file.endsWith(".tgz"));
  mkdirSync(pack, { recursive: true });
  await succeeded(run("tar", ["-xzf", join(folder, archive), "-C", pack, "--strip-components=1"]));
  for (const name of ["@pulumi", "yaml"]) {
    symlinkSync(join(projectRoot, "node_modules", name), join(folder, "node_modules", name));
  }
  // As npm does it.
  mkdirSync(join(folder, "node_modules/.bin"));
  symlinkSync(join(pack, "bin/cli.js"), join(folder, "node_modules/.bin/omega-policies"));
  chmodSync(join(pack, "bin/cli.js"), 0o755);
  writeFileSync(state, JSON.stringify(exported));

  const { pulumi: command } = await provideTools(["pulumi"]);
  const { paths } = rehearsal;
  writeFileSync(paths.passphraseFile, "rehearsal");
  installCommands(paths, command);
  const tools = { pulumi: command, customResourceDefinitions: folder, kubeconfig: paths.kubeconfig };
  const variables = { ...process.env, ...engineEnvironment(paths, tools) };
  environment = { ...variables, PATH: `${dirname(command)}:${variables.PATH}` };
});
afterAll(async () => {
  await rehearsal.remove();
  rmSync(folder, { recursive: true, force: true });
});

const check = (...argv: string[]): Promise<Outcome> =>
  run(process.execPath, [join(pack, "bin/cli.js"), ...argv], { cwd: folder });

function analyze(config: object): Promise<Outcome> {
  writeFileSync(policies, JSON.stringify(config));
  const argv = ["policy", "analyze", "--policy-pack", pack, "--policy-pack-config", policies, "--file", state];
  return run("pulumi", [...argv, "--non-interactive"], { cwd: folder, env: environment });
}

test("its command judges an exported state, and exempts what is there", async () => {
  const first = await check("check", state);
  expect(first.output).toMatch(/mandatory +critical +least-privilege +1 {2}orders/);
  expect(first.code).toBe(1);
  const argv = ["baseline", state, "--until", "2999-01-01", "--reason", "there before the pack"];
  writeFileSync(policies, await succeeded(check(...argv)));
  expect(await check("check", state, "--config", policies)).toEqual({
    code: 0,
    output: expect.stringMatching(
      /^No violations in 3 resources\.\n\d+ exempt violations: .*least-privilege \(1\).*\nStack prod is production.*\nNo policy looks at gcp.*\n$/,
    ),
  });
  const { code, output } = await check("check", "missing.json");
  expect([code, output]).toEqual([1, "omega-policies: missing.json: doesn't exist. Fix: correct the path\n"]);
});

test("the Pulumi CLI runs it from there, and says at the end what no policy looked at", async () => {
  const { code, output } = await analyze({ all: "advisory" });
  expect(output).toMatch(/\[advisory\].*least-privilege.*orders/s);
  expect(output).toContain("No policy looks at gcp:storage/bucket:Bucket (1 resource).");
  expect(code).toBe(0);
});

test.each([
  ["a misspelt policy", { "minimum-replica": "disabled" }, "is it minimum-replicas?"],
  ["a group", { "family:data": "disabled" }, "omega-policies config"],
])("the Pulumi CLI refuses %s in its configuration", async (_, config, message) => {
  const { code, output } = await analyze(config);
  expect(output).toContain(message);
  expect(code).not.toBe(0);
});

test("a program for an older target can use its types", async () => {
  const program =
    'import { evaluate } from "omega-policies/rules";\nexport const found: string[] = evaluate([]).map((each) => each.message);\n';
  writeFileSync(join(folder, "program.ts"), program);
  const compilerOptions = {
    target: "es2020",
    module: "nodenext",
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    types: [],
  };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions, files: ["program.ts"] }));
  const compiler = join(projectRoot, "node_modules/typescript/bin/tsc");
  expect(await run(process.execPath, [compiler, "-p", folder], { cwd: folder })).toEqual({ code: 0, output: "" });
});

/** A stack of somebody who had no policies: each bucket breaks three critical ones, and a database's subnets are public. */
async function grownStack(isOpened: boolean): Promise<void> {
  const cloud = { provider: new aws.Provider("aws", { region: "eu-west-1" }) };
  for (let index = 0; index < 17; index++) new aws.s3.Bucket(`files-${index}`, {}, cloud);
  const vpcId = new aws.ec2.Vpc("vpc", { cidrBlock: "10.0.0.0/16" }, cloud).id;
  const gatewayId = new aws.ec2.InternetGateway("gateway", { vpcId }, cloud).id;
  const routes = [{ cidrBlock: "0.0.0.0/0", gatewayId }];
  const routeTableId = new aws.ec2.RouteTable("public", { vpcId, routes }, cloud).id;
  const subnetIds = ["a", "b"].map((zone, index) => {
    const place = { cidrBlock: `10.0.${index}.0/24`, availabilityZone: `eu-west-1${zone}` };
    const subnetId = new aws.ec2.Subnet(zone, { vpcId, ...place }, cloud).id;
    new aws.ec2.RouteTableAssociation(zone, { subnetId, routeTableId }, cloud);
    return subnetId;
  });
  new aws.rds.SubnetGroup("databases", { subnetIds }, cloud);
  const ingress = [{ protocol: "tcp", fromPort: 22, toPort: 22, cidrBlocks: ["0.0.0.0/0"] }];
  if (isOpened) new aws.ec2.SecurityGroup("shell", { vpcId, ingress }, cloud);
}

/** What policies/README.md has a user type for such a stack. */
function baselineCommands(): string[] {
  const page = readFileSync(join(pack, "README.md"), "utf8");
  const [, section = ""] = page.split("\n## Add it to an existing stack\n");
  const [, block = ""] = /```sh\n(.*?)```/s.exec(section) ?? [];
  return block.trim().split(/\n */);
}

test("on a stack that has grown only new violations stop the engine, once its baseline is written", async () => {
  let isOpened = false;
  const stack = await rehearsal.stack("prod", () => grownStack(isOpened));
  const project = stack.workspace.workDir;
  symlinkSync(join(folder, "node_modules"), join(project, "node_modules"));
  const preview = async (...policyPackConfigs: string[]) => {
    const found: string[] = [];
    const error = await stack
      .preview({
        policyPacks: ["node_modules/omega-policies"],
        policyPackConfigs,
        onEvent: ({ policyEvent: event }) =>
          event && found.push(`${event.enforcementLevel} ${event.policyName} ${event.resourceUrn?.split("::").at(-1)}`),
      })
      .then(
        () => "",
        (reason: unknown) => String(reason),
      );
    return { found, error };
  };
  await stack.up();

  const config = { pack: { preset: "recommended" }, "closed-networks": "mandatory", "private-buckets": "mandatory" };
  writeFileSync(join(project, "omega-policies.json"), JSON.stringify(config));
  const before = await preview();
  expect(before.found.filter((each) => each.startsWith("mandatory")).length).toBeGreaterThanOrEqual(50);
  expect(before.error).toContain("preview failed");

  for (const command of baselineCommands()) {
    const lasting = command.replace(/--until \S+/, "--until 2999-12-31");
    await succeeded(run("sh", ["-c", lasting], { cwd: project, env: environment }));
  }
  expect(await preview("omega-policies.json")).toEqual({ found: [], error: "" });

  isOpened = true;
  const after = await preview("omega-policies.json");
  expect(after.found).toEqual(["mandatory closed-networks shell"]);
  expect(after.error).toContain("preview failed");
});

/** A secret policy, a network that is only read, and a database that is fit only for a test. */
async function partlyHiddenStack(): Promise<void> {
  const cloud = { provider: new aws.Provider("aws", { region: "eu-west-1" }) };
  const own = new aws.ec2.Vpc("own", { cidrBlock: "10.0.0.0/16" }, cloud);
  aws.ec2.Vpc.get("shared", own.id, {}, cloud);
  const everything = { Version: "2012-10-17", Statement: [{ Effect: "Allow", Action: "*", Resource: "*" }] };
  const trust = { Effect: "Allow", Action: "sts:AssumeRole", Principal: { Service: "ec2.amazonaws.com" } };
  const assumeRolePolicy = JSON.stringify({ Version: "2012-10-17", Statement: [trust] });
  const role = new aws.iam.Role("app", { assumeRolePolicy }, cloud).name;
  new aws.iam.RolePolicy("admin", { role, policy: pulumi.secret(JSON.stringify(everything)) }, cloud);
  new aws.s3.Bucket("files", { forceDestroy: true }, cloud);
}

test("check and the engine report the same violations at the same levels, and check says what it didn't see", async () => {
  const stack = await rehearsal.stack("eu-prod", partlyHiddenStack);
  await stack.up();
  const exportTo = async (...flags: string[]): Promise<void> => {
    const argv = ["stack", "export", "--stack", "eu-prod", "--file", state, ...flags];
    await succeeded(run("pulumi", argv, { cwd: stack.workspace.workDir, env: environment }));
  };
  const report = async (): Promise<Report> =>
    JSON.parse((await check("check", state, "--config", policies, "--format", "json")).output) as Report;
  const both = async (config: object) => {
    writeFileSync(policies, JSON.stringify(config));
    const engine = new Set<string>();
    const notes: string[] = [];
    const preview = stack.preview({
      policyPacks: [pack],
      policyPackConfigs: [policies],
      onEvent: ({ policyEvent: event, diagnosticEvent }) => {
        if (event) engine.add(`${event.enforcementLevel} ${event.policyName} ${event.resourceUrn?.split("::").at(-1)}`);
        if (diagnosticEvent) notes.push(diagnosticEvent.message);
      },
    });
    await expect(preview).rejects.toThrow("preview failed");
    const checked = new Set((await report()).violations.map((each) => `${each.level} ${each.policy} ${each.resource}`));
    return { engine, checked, notes: notes.join("") };
  };

  await exportTo("--show-secrets");
  const enforced = await both({ pack: { enforceVersion: "0.2.0" } });
  expect(enforced.checked).toEqual(enforced.engine);
  expect([...enforced.engine]).toEqual(
    expect.arrayContaining(["mandatory bounded-roles admin", "mandatory kept-data files", "mandatory flow-logs own"]),
  );
  expect([...enforced.engine].filter((each) => each.endsWith(" shared"))).toEqual([]);
  expect(enforced.notes).toMatch(/By principle: Ω3 agentic services/);
  expect(enforced.notes).toContain("Stack eu-prod is production, by its name");

  // Version 0.1.0 didn't take this name for production.
  const { engine, checked } = await both({ all: "mandatory" });
  for (const found of [engine, checked]) {
    expect([...found]).toEqual(expect.arrayContaining(["advisory kept-data files", "mandatory flow-logs own"]));
  }

  await exportTo();
  expect((await report()).unchecked.secretValues).toMatchObject([{ resource: "admin", paths: ["policy"] }]);
});

test("the engine gives the pack a component's environment, which a tag doesn't overrule, and counts what is let pass", async () => {
  const stack = await rehearsal.stack("blue", async () => {
    const parent = new pulumi.ComponentResource("omega:index:MeshNamespace", "shop", { configuredEnvironment: "prod" });
    const defaultTags = { tags: { "omega-platform:environment": "shop" } };
    const cloud = { parent, provider: new aws.Provider("aws", { region: "eu-west-1", defaultTags }) };
    for (const name of ["files", "old"]) new aws.s3.Bucket(name, {}, cloud);
    new aws.s3.Bucket("scratch", { tags: { "omega-policies/deletable": "filled anew each night" } }, cloud);
  });
  const exemptions = [{ resource: "old", reason: "there before the pack", expires: "2999-01-01" }];
  const kept = { enforcementLevel: "mandatory", exemptions };
  writeFileSync(policies, JSON.stringify({ all: "advisory", "kept-data": kept, pack: { enforceVersion: "0.2.0" } }));
  const { stdout } = await stack.preview({ policyPacks: [pack], policyPackConfigs: [policies] });
  expect(stdout).toMatch(/kept-data: files .*Advisory until pack\.enforceVersion is 0\.3\.0/);
  expect(stdout).toContain("Stack blue is production, by its environment prod, although its label says shop");
  expect(stdout).toContain("1 exempt violation: kept-data (1).");
  expect(stdout).toContain("1 exception at resources: deletable (scratch).");
});
