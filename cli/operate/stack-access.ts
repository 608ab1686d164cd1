import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { constants, homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { UserError } from "../shared/errors";
import { projectRoot } from "../shared/paths";
import type { Pulumi, StateResource } from "../shared/pending-operations";
import { isRecord } from "../shared/records";
import { Kubectl, runProgram } from "./kubectl";

/** The user's own `pulumi`, on a real stack. */
export function pulumiOf(stack: string): Pulumi {
  // Otherwise Pulumi would ask where to sign in, and its question wouldn't be shown.
  const flags = ["--non-interactive", `--stack=${stack}`];
  return async (argv, input) => {
    const { code, output, errors } = await runProgram("pulumi", [...argv, ...flags], { cwd: projectRoot }, input);
    if (code === 0) return output;
    const [command] = argv.join(" ").split(" -");
    // Only a refresh has its errors in its output. That of an export may have secrets.
    throw new UserError(`pulumi ${command} failed: ${command === "refresh" ? output : ""}${errors.trim()}`);
  };
}

/** With values in place of the secrets of `pulumi stack export --show-secrets`, which have them as JSON in `plaintext`. */
export function revealed<Value>(exported: Value): Value {
  const reveal = (_: string, value: unknown): unknown =>
    isRecord(value) && secretSignature in value && typeof value.plaintext === "string"
      ? JSON.parse(value.plaintext, reveal)
      : value;
  return JSON.parse(JSON.stringify(exported), reveal) as Value;
}

/** The key by which Pulumi marks a special value. */
const secretSignature = "4dabf18193072939515e22adb298388d";

/** @param provider `<urn>::<id>` */
export function providerSettings(
  resources: readonly StateResource[],
  provider: string | undefined,
): Record<string, unknown> {
  return resources.find(({ urn, id }) => `${urn}::${id}` === provider)?.inputs ?? {};
}

/**
 * kubectl on the cluster of a provider.
 *
 * @param context of the user's own kubeconfig, in place of the provider's
 */
export function kubectlOf(settings: Record<string, unknown>, context?: string): Kubectl {
  if (context !== undefined) return new Kubectl("kubectl", [`--context=${context}`]);
  const file = settings.kubeconfig ? fileWith(String(settings.kubeconfig)) : undefined;
  return new Kubectl("kubectl", [
    ...(file === undefined ? [] : [`--kubeconfig=${file}`]),
    ...(settings.context ? [`--context=${String(settings.context)}`] : []),
  ]);
}

/**
 * @param kubeconfig a path or the content, as the provider takes it. The content may have credentials
 * @returns undefined for a path that this machine lacks, e.g. of the runner that updated the stack: kubectl then finds its own
 */
function fileWith(kubeconfig: string): string | undefined {
  if (!/[\n{]/.test(kubeconfig)) {
    const path = kubeconfig.replace(/^~(?=\/)/, homedir());
    return existsSync(path) ? path : undefined;
  }
  const folder = mkdtempSync(join(tmpdir(), "omega-kubeconfig-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  // A signal would end this process without that. A command with a listener of its own ends by itself.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.once(signal, () => process.listenerCount(signal) === 0 && process.exit(128 + constants.signals[signal]));
  }
  writeFileSync(join(folder, "config"), kubeconfig, { mode: 0o600 });
  return join(folder, "config");
}
