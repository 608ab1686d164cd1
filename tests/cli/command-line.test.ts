import { spawnSync } from "node:child_process";
import type { Command } from "../../cli/command";
import { program } from "../../cli/commands";
import { helpOf } from "../../cli/help";
import { projectRoot } from "../../cli/shared/paths";
import { readSource, sourceFiles } from "../source-files";

test("the help lists all commands, and each command its options", () => {
  const help = helpOf(program, []);
  for (const name of ["plan", "assess", "improve", "doctor", "rehearse"]) expect(help).toMatch(`\n  ${name} `);
  const rehearse = program.commands?.rehearse?.commands ?? {};
  const [up] = [rehearse.up].flatMap((command) => (command === undefined ? [] : [helpOf(command, ["rehearse", "up"])]));
  expect(up).toMatch(/^Create or update a stack here\n\nUsage: npx omega-platform rehearse up \[options\]\n/);
  for (const name of ["stack", "regions", "kubeconfig", "nodes", "help"]) expect(up).toContain(`--${name}`);
  expect(up).not.toContain("--part");
});

/** Each match in the tools' sources. */
const matches = (pattern: string): string[] =>
  sourceFiles("cli/**/*.ts").flatMap((file) => readSource(file).match(new RegExp(pattern, "g")) ?? []);

test("messages name only commands that exist", () => {
  const named = matches('commandLine\\("[^"]+').map((call) => call.split('"')[1] ?? "");
  const find = (name: string) =>
    name.split(" ").reduce<Command | undefined>((above, word) => above?.commands?.[word], program);
  expect(named).toContain("rehearse up");
  expect(named.filter((name) => find(name)?.run === undefined)).toEqual([]);
});

test("no code reads a flag from its variable", () => {
  const variablesOf = ({ options, commands = {} }: Command): string[] => [
    ...Object.values(options).flatMap(({ variable }) => variable ?? []),
    ...Object.values(commands).flatMap(variablesOf),
  ];
  const variables = variablesOf(program);
  expect(variables).toContain("OMEGA_NODES");
  expect(matches("env\\.OMEGA_[A-Z_]+").filter((read) => variables.includes(read.slice("env.".length)))).toEqual([]);
});

test.each([
  ["18.20.8", 1],
  ["20.9.0", 1],
  ["20.19.0", 0],
  ["100.0.0", 0],
])("on Node %s the command ends with %d", (version, code) => {
  const pretend = `Object.defineProperty(process.versions, "node", { value: "${version}" })`;
  const script = `${pretend}; require("./bin/node-version")`;
  const { status, stderr } = spawnSync(process.execPath, ["--eval", script], { cwd: projectRoot, encoding: "utf8" });
  expect([status, stderr.includes(`This is Node ${version}`)]).toEqual([code, code === 1]);
});
