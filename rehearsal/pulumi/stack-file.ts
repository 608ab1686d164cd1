import { createHmac } from "node:crypto";
import { writeFileSync } from "node:fs";
import { parse } from "yaml";
import { hasEncrypted, madeUpSecret, withMadeUpSecrets } from "../../plan/secrets";
import { readFileIfExists } from "../../plan/shared/files";
import { projectRoot } from "../../plan/shared/paths";
import { readStackFile, withInherited } from "../../plan/stack-file";
import { yamlText } from "../../plan/yaml";

/**
 * Writes the rehearsal's copy of a stack file. Its secrets are made up, and the same in each run of one rehearsal.
 *
 * @param passphrase of the rehearsal
 * @returns the secrets that the CLI must still encrypt, by their paths
 */
export function writeStackFile(file: string, stack: string, passphrase: string): Map<string, string> {
  const { config } = readStackFile(projectRoot, stack);
  const previous = parse(readFileIfExists(file) ?? "") as { config?: Record<string, unknown> } | null;
  // A program can read them as a text, as a number and as JSON.
  const digits = (path: string): string =>
    BigInt(`0x1${createHmac("sha256", passphrase).update(`${stack} ${path}`).digest("hex").slice(0, 32)}`).toString();
  const missing = new Map<string, string>();
  const rehearsed = withMadeUpSecrets(config, (path) => {
    const value = madeUpSecret(path, withInherited(projectRoot, config), digits);
    // Encrypting takes a start of the CLI. A value with a form of its own may have changed.
    const kept = value === digits(path) ? previous?.config?.[path] : undefined;
    if (hasEncrypted(kept)) return kept;
    missing.set(path, value);
    return "";
  });
  writeFileSync(file, yamlText({ ...previous, config: rehearsed }), { mode: 0o600 });
  return missing;
}
