import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LocalWorkspace, PulumiCommand, type PulumiFn, type Stack } from "@pulumi/pulumi/automation";
import { provideTools } from "../../harness/tools";
import type { RelatedStacks } from "../../../stacks/configuration/platform-config";
import { findRelatedStacks } from "../../../stacks/teams/related-stacks";
import { assortment, ordering, region } from "../../stacks/teams/sections";
import { Town } from "../../stacks/teams/town";
import { Account, administrator, documentedRole, readOnlyAccess } from "./account";

jest.setTimeout(600_000);

/** The engine is real. S3 and KMS are stand-ins that hold it to the roles of the manual. */
const account = new Account();
const folder = mkdtempSync(join(tmpdir(), "omega-rights-"));
const before = { ...process.env };
afterAll(() => {
  account.stop();
  process.env = before;
  rmSync(folder, { recursive: true });
});

const regional = "prod-us-east";
const own = "prod-us-east-ordering";
let found: RelatedStacks | undefined;
const readsRelatedStacks: PulumiFn = async () => {
  found = await findRelatedStacks({ ...ordering, platform: regional });
};
let pulumiCommand: PulumiCommand;

function stackOf(stackName: string, program: PulumiFn): Promise<Stack> {
  const secretsProvider = `awskms://alias/pulumi-prod?region=us-east-1&context_stack=omega/${stackName}`;
  const workDir = join(folder, stackName);
  mkdirSync(workDir, { recursive: true });
  return LocalWorkspace.createOrSelectStack(
    { stackName, projectName: "omega", program },
    { workDir, pulumiCommand, secretsProvider },
  );
}

beforeAll(async () => {
  const tools = await provideTools(["pulumi-with-clouds"]);
  mkdirSync(join(folder, "cli/bin"), { recursive: true });
  symlinkSync(tools["pulumi-with-clouds"], join(folder, "cli/bin/pulumi"));
  pulumiCommand = await PulumiCommand.get({ root: join(folder, "cli"), skipVersionCheck: true });
  // As a language host has them: the program asks `pulumi` itself.
  Object.assign(process.env, await account.start(), {
    PATH: `${join(folder, "cli/bin")}:${process.env.PATH}`,
    PULUMI_HOME: join(folder, "home"),
    PULUMI_BACKEND_URL: "s3://example-pulumi-state?region=us-east-1&awssdk=v2",
    PULUMI_SKIP_UPDATE_CHECK: "true",
  });
  const town = new Town();
  const teams = region.teams.map((team) => ({ ...team, stack: `${regional}-${team.name}` }));
  const { outputs } = await town.update(regional, { ...region, teams });
  const others = await town.update(`${regional}-assortment`, { ...assortment, platform: regional });
  await (await stackOf(regional, () => Promise.resolve(outputs))).up();
  await (await stackOf(`${regional}-assortment`, () => Promise.resolve(others.outputs))).up();
  // As docs/guides/teams.md says: once, and by nobody's workflow.
  await stackOf(own, readsRelatedStacks);
});

beforeEach(() => {
  account.refused.length = 0;
  found = undefined;
});

const theOther = expect.objectContaining({ assortment: expect.anything() });

test("a team's role previews and updates the team's first version, and learns of the others", async () => {
  account.role = documentedRole("omega-team");
  const stack = await stackOf(own, readsRelatedStacks);
  await stack.preview();
  expect(found).toMatchObject({ errors: [], joined: { team: "ordering" }, contracts: theOther });
  // It has tried the keys of the two others, and nothing else that it may not.
  expect(new Set(account.refused.map((each) => each.split(" ")[0]))).toEqual(new Set(["kms:Decrypt"]));
  await stack.up();
  expect(found).toMatchObject({ errors: [], contracts: theOther });
});

test("nor can it read another stack's secrets, or change its state", async () => {
  account.role = documentedRole("omega-team");
  const other = await stackOf(regional, () => Promise.resolve({ changed: true }));
  await expect(other.up()).rejects.toThrow(/AccessDenied/);
  account.role = administrator;
  expect(await other.outputs()).not.toHaveProperty("changed");
});

test("a team's preview role previews, decrypts nothing of others, and can't update", async () => {
  account.role = documentedRole("omega-team-preview");
  const stack = await stackOf(own, readsRelatedStacks);
  await stack.preview();
  expect(found).toMatchObject({ errors: [], contracts: theOther });
  expect(new Set(account.refused.map((each) => each.split(" ")[0]))).toEqual(new Set(["kms:Decrypt"]));
  await expect(stack.up()).rejects.toThrow(/AccessDenied/);
});

test("the roles of pull requests and of the drift check preview regions and teams, and can update neither", async () => {
  account.role = [...readOnlyAccess, ...documentedRole("omega-preview")];
  const stack = await stackOf(own, readsRelatedStacks);
  await stack.preview();
  expect(found).toMatchObject({ errors: [], contracts: theOther });
  expect(account.refused).toEqual([]);
  const ofRegion = await stackOf(regional, () => Promise.resolve({}));
  await ofRegion.preview();
  account.role = [...account.role, ...documentedRole("omega-drift")];
  await ofRegion.preview({ refresh: true });
  expect(account.refused).toEqual([]);
  await expect(stack.up()).rejects.toThrow(/AccessDenied/);
});
