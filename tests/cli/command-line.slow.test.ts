import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { commandFile, projectRoot } from "../../cli/shared/paths";

interface Ended {
  code: number;
  stdout: string;
  stderr: string;
}

const omega = (...argv: string[]): Promise<Ended> => omegaWith({}, argv);

async function omegaWith(variables: Record<string, string>, argv: string[]): Promise<Ended> {
  const command = [commandFile, ...argv];
  const ended = promisify(execFile)(process.execPath, command, {
    cwd: projectRoot,
    env: { ...process.env, ...variables },
  });
  return ended.then(
    ({ stdout, stderr }) => ({ code: 0, stdout, stderr }),
    (failed: Ended) => failed,
  );
}

test("a stack's full name means its file", async () => {
  const { code, stdout } = await omega("plan", "--stack", "acme/demo/hello");
  expect([code, stdout]).toEqual([0, expect.stringMatching(/^hello: \d+ resources/)]);
});

test("an empty value is the option's default, as a variable of make that isn't set", async () => {
  const { stderr } = await omega("improve", "--stack", "none", "--days", "");
  expect(stderr).toMatch(/^there is no stack "none"/);
});

test.each([
  [[], "variable"],
  [["--regions", ""], "variable"],
  [["--regions", "flag"], "flag"],
])("with %j and an option's variable, the %s counts", async (flags, counts) => {
  const { stderr } = await omegaWith({ OMEGA_REGIONS: "variable" }, ["assess", "--stack", "prod", ...flags]);
  expect(stderr).toContain(`"${counts}" is no region of prod`);
});

test.each([
  ["--help", []],
  ["a group", ["rehearse"]],
  ["help for a command", ["help", "plan"]],
  ["the version", ["--version"]],
])("%s is no error", async (_, argv) => {
  const { code, stdout, stderr } = await omega(...argv);
  expect([code, stderr]).toEqual([0, ""]);
  expect(stdout).not.toBe("");
});

test.each([
  [["pln"], 'unknown command "pln"', "npx omega-platform plan", "npx omega-platform --help"],
  [["up"], 'unknown command "up"', "npx omega-platform rehearse up", "npx omega-platform --help"],
  [["rehearse", "pp"], 'unknown command "pp"', "npx omega-platform rehearse up", "npx omega-platform rehearse --help"],
  [["plan", "--stak", "dev"], "unknown option --stak", "--stack", "npx omega-platform plan --help"],
  [["constructor"], 'unknown command "constructor"', undefined, "npx omega-platform --help"],
  [["plan", "dev"], 'unexpected argument "dev"', "--stack dev", "npx omega-platform plan --help"],
  [["plan", "STACK=dev"], 'unexpected argument "STACK=dev"', "--stack dev", "npx omega-platform plan --help"],
  [["plan", "-s", "dev", "now"], 'unexpected argument "now"', undefined, "npx omega-platform plan --help"],
  [
    ["promote", "dev", "prod"],
    'unexpected argument "dev"',
    "--from dev --stack prod",
    "npx omega-platform promote --help",
  ],
  [
    ["build", "ghcr.io/acme"],
    'unexpected argument "ghcr.io/acme"',
    "--registry ghcr.io/acme",
    "npx omega-platform build --help",
  ],
  [["deploy"], 'unknown command "deploy"', "pulumi up", "npx omega-platform --help"],
])("%j is refused with what was probably meant", async (argv, message, meant, usage) => {
  const suggestion = meant === undefined ? "" : `\nDid you mean this?\n  ${meant}\n`;
  expect(await omega(...argv)).toMatchObject({
    code: 1,
    stdout: "",
    stderr: `${message}\n${suggestion}\nUsage: ${usage}\n`,
  });
});
