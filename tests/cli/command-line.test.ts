import { spawnSync } from "node:child_process";
import { program } from "../../cli/commands";
import { helpOf } from "../../cli/help";
import { ownCommands } from "../../plan/shared/command-line";
import { projectRoot } from "../../plan/shared/paths";

test("the help lists all commands, and each command its options", () => {
  const help = helpOf(program, []);
  for (const name of ["plan", "assess", "improve", "doctor", "rehearse"]) expect(help).toMatch(`\n  ${name} `);
  const rehearse = program.commands?.rehearse?.commands ?? {};
  const [up] = [rehearse.up].flatMap((command) => (command === undefined ? [] : [helpOf(command, ["rehearse", "up"])]));
  expect(up).toMatch(/^Create or update a stack here\n\nUsage: npx omega-platform rehearse up \[options\]\n/);
  for (const name of ["stack", "regions", "kubeconfig", "nodes", "help"]) expect(up).toContain(`--${name}`);
  expect(up).not.toContain("--part");
});

test("messages know which commands stand outside of `rehearse`", () => {
  const own = Object.entries(program.commands ?? {}).filter(([, { run }]) => run !== undefined);
  expect(own.map(([name]) => name)).toEqual(ownCommands);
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
