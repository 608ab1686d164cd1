import { spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { join } from "node:path";
import { type RunRequest, RunResponse } from "@pulumi/pulumi/proto/language_pb";

/** `runtime.options` of Pulumi.yaml. */
interface RuntimeOptions {
  typescript?: boolean;
  tsconfig?: string;
  nodeargs?: string;
}

/** Exit code of a program that has reported its error itself. */
const alreadyReported = 32;

/** Starts the runner of the project's SDK, which loads the program. */
export async function runProgram(request: RunRequest, engineAddress: string): Promise<RunResponse> {
  const cwd = request.getPwd();
  const info = request.getInfo();
  const options = (info?.getOptions()?.toJavaScript() ?? {}) as RuntimeOptions;
  const flags = {
    monitor: request.getMonitorAddress(),
    engine: engineAddress,
    pwd: cwd,
    parallel: request.getParallel(),
    organization: request.getOrganization(),
    project: request.getProject(),
    stack: request.getStack(),
    "root-directory": info?.getRootDirectory(),
  };
  const argv = [
    ...(options.nodeargs?.match(/\S+/g) ?? []),
    createRequire(join(cwd, "index.js")).resolve("@pulumi/pulumi/cmd/run"),
    ...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, String(value)]),
    ...(request.getDryrun() ? ["--dry-run"] : []),
    info?.getEntryPoint() ?? ".",
  ];
  const env = {
    ...process.env,
    PULUMI_NODEJS_TYPESCRIPT: String(options.typescript ?? true),
    PULUMI_NODEJS_TSCONFIG_PATH: options.tsconfig ?? process.env.PULUMI_NODEJS_TSCONFIG_PATH,
    PULUMI_CONFIG: JSON.stringify(Object.fromEntries(request.getConfigMap().toArray())),
    PULUMI_CONFIG_SECRET_KEYS: JSON.stringify(request.getConfigsecretkeysList()),
  };
  const program = spawn("node", argv, { cwd, env, stdio: ["ignore", "inherit", "inherit"] });
  process.once("exit", () => program.kill());
  const [code, signal] = (await once(program, "close")) as [number | null, string | null];
  const response = new RunResponse();
  if (code === alreadyReported) return response.setBail(true);
  return code === 0 ? response : response.setError(`the program ended with ${signal ?? `exit code ${code}`}`);
}
