import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../../../cli/shared/paths";

const release = "e4d1193";

/** The shell script of a resharding's Job in 0.3.0. Today's Job still has all of its variables. */
export function releasedScript(): string {
  // Inside the project, so that the sources find its packages.
  const cwd = join(projectRoot, ".rehearsal/components", release);
  mkdirSync(cwd, { recursive: true });
  const input = execFileSync("git", ["archive", release, "components"], { cwd: projectRoot, maxBuffer: Infinity });
  execFileSync("tar", ["-x"], { cwd, input });
  const expression = 'require("./components/database/vitess/reshard-script").reshardScript';
  return execFileSync(process.execPath, ["--require=tsx/cjs", "--print", expression], { cwd, encoding: "utf8" });
}
