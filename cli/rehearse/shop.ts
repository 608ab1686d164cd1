import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { packageRoot } from "../shared/paths";

/** Starts or ends the shop, which is a program of the repository. */
export async function shop(stack: string, further: string[]): Promise<void> {
  const argv = ["--require", "tsx/cjs", join(packageRoot, "examples/shop/run/command.ts"), stack, ...further];
  const child = spawn(process.execPath, argv, { stdio: "inherit" });
  process.on("SIGTERM", () => child.kill());
  // A terminal sends Ctrl-C to both.
  process.on("SIGINT", () => process.stdin.isTTY || child.kill("SIGINT"));
  const [code] = (await once(child, "close")) as [number | null];
  process.exitCode = code ?? 1;
}
