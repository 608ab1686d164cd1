import { createHmac } from "node:crypto";
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse } from "yaml";
import { isEncrypted, isSecretVariable, madeUpSecret, withMadeUpSecrets } from "../../../stack-file/secrets";
import { readFileIfExists, writePrivateFile } from "../../shared/files";
import { projectRoot } from "../../shared/paths";
import { stackIn } from "../../plan/stack-file";
import { valueAtPath } from "../../shared/property-path";
import { yamlText } from "../../../stack-file/yaml-text";
import { chosenSecrets, chosenSecretsFile, ownerOfSecrets, withChosenSecrets } from "./chosen-secrets";
import { withKeptImages } from "./kept-images";

/** A value, or the file in which another stack's key has encrypted it at the same path. */
export type PendingSecret = string | { file: string };

/**
 * Writes the rehearsal's copy of a stack file. Secrets that nobody has chosen for the rehearsal are made up, and are the same in each
 * run of one rehearsal. Those of `omega:secrets` change when they are set again, so that a rotation can be rehearsed.
 *
 * @param passphrase of the rehearsal
 * @returns the secrets that the CLI must still encrypt, by their paths
 */
export function writeStackFile(file: string, stack: string, passphrase: string): Map<string, PendingSecret> {
  const written = stackIn(projectRoot, stack);
  const config = withKeptImages(dirname(file), withChosenSecrets(stack).config, written);
  const owner = ownerOfSecrets(stack);
  const [chosen, ofOwner] = [stack, owner].map(chosenSecrets);
  const previous = parse(readFileIfExists(file) ?? "") as { config?: Record<string, unknown> } | null;
  // A program can read them as a text, as a number and as JSON.
  const digits = (text: string): string =>
    BigInt(`0x1${createHmac("sha256", passphrase).update(`${stack} ${text}`).digest("hex").slice(0, 32)}`).toString();
  // Encrypting takes a start of the CLI. A stamp tells whether the last run's ciphertext still has the right value.
  const stampsFile = join(dirname(file), "secret-stamps.json");
  const lastStamps = JSON.parse(readFileIfExists(stampsFile) ?? "{}") as Record<string, string>;
  const stamps: Record<string, string> = {};
  const missing = new Map<string, PendingSecret>();
  const rehearsed = withMadeUpSecrets(config, (path) => {
    const own = valueAtPath(chosen, path);
    if (isEncrypted(own)) {
      stamps[path] = "chosen";
      return own;
    }
    const version = isSecretVariable(path) ? JSON.stringify(valueAtPath(config, path)) : "";
    const shared = valueAtPath(ofOwner, path);
    const value = isEncrypted(shared)
      ? JSON.stringify(shared)
      : madeUpSecret(path, written.sections, (each) => digits(each + version));
    const stamp = (stamps[path] = digits(`stamp ${value}`));
    const kept = valueAtPath(previous?.config, path);
    if (isEncrypted(kept) && (lastStamps[path] ?? stamp) === stamp) return kept;
    missing.set(path, isEncrypted(shared) ? { file: chosenSecretsFile(owner) } : value);
    return "";
  });
  writeFileSync(file, yamlText({ ...previous, config: rehearsed }), { mode: 0o600 });
  writePrivateFile(stampsFile, JSON.stringify(stamps));
  return missing;
}
