import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { commandFile, projectRoot } from "../../../cli/shared/paths";
import { stateOf } from "./fixture";

describe("the command", () => {
  const folder = mkdtempSync(join(tmpdir(), "omega-assess-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const run = (...options: string[]) =>
    spawnSync(process.execPath, [commandFile, "assess", "--out", folder, ...options], {
      cwd: projectRoot,
      encoding: "utf8",
    });

  test("writes the same bytes twice, and ends with 2 where a price is missing", () => {
    const [state, prices] = [join(folder, "state.json"), join(folder, "prices.yaml")];
    writeFileSync(
      state,
      stateOf([
        ["exit", "aws:ec2/natGateway:NatGateway", {}],
        ["<b>&", "aws:kms/key:Key", {}],
      ]),
    );
    writeFileSync(prices, "aws.nat.hour: null\n");
    const files = ["test.html", "test.md", "test.json"].map((name) => join(folder, name));
    const read = () => files.map((file) => readFileSync(file, "utf8"));
    const first = run("--state", state, "--prices", prices);
    expect([first.status, first.stderr]).toEqual([2, ""]);
    expect(first.stdout).toContain("exit (aws:ec2/natGateway:NatGateway): no price for aws.nat.hour");
    const written = read();
    expect(run("--state", state, "--prices", prices).stdout).toBe(first.stdout);
    expect(read()).toEqual(written);
    expect(written[0]).not.toContain("<b>&");
  }, 120_000);

  test("ends with 1 and one sentence where the file is none", () => {
    const { status, stderr } = run("--state", join(folder, "nowhere.json"));
    expect([status, stderr.trim().split("\n")]).toEqual([1, [expect.stringMatching(/nowhere\.json can't be read/)]]);
  }, 60_000);
});
