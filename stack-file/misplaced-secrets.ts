import type { Problem } from "./errors";
import { isEncrypted, type SetCommand } from "./secrets";
import { isRecord, itemsOf, keyPath, recordOf } from "./values";

type Step = string | number;

function encryptedPlaces(value: unknown): Step[][] {
  if (isEncrypted(value)) return [[]];
  const items = Array.isArray(value) ? [...value.entries()] : Object.entries(recordOf(value));
  return items.flatMap(([step, item]) => encryptedPlaces(item).map((rest) => [step, ...rest]));
}

/**
 * An error for each encrypted value of a section. Sections end up in ConfigMaps, pods and the state, where nothing encrypts them.
 *
 * @param written as it stands in a stack file
 * @param wasDecrypted by the engine, which names only the section. The file lacks a value from elsewhere, e.g. from Pulumi ESC
 */
export function misplacedSecrets(
  section: string,
  written: unknown,
  setCommand: SetCommand,
  wasDecrypted = false,
): Problem[] {
  const places = encryptedPlaces(written);
  return (places.length === 0 && wasDecrypted ? [[]] : places).map((steps: Step[]) => {
    const [first, ...rest] = steps;
    const entry = typeof first === "number" ? itemsOf(written)[first] : undefined;
    const service = isRecord(entry) ? entry.name : first;
    const path = section + steps.map((step) => (typeof step === "number" ? `[${step}]` : `.${step}`)).join("");
    const fix = /^(services|serviceOverrides|servicePatches|jobs)$/.test(section)
      ? adviceFor(typeof service === "string" ? keyPath("secrets", service) : "secrets.<service>", rest, setCommand)
      : "Set it without --secret. docs/reference/configuration.md lists the keys that take secrets";
    return { path, reason: `has an encrypted value, which would be stored in plain text. ${fix}` };
  });
}

/** @param ofService path of the service's secret variables */
function adviceFor(ofService: string, [setting, variable]: readonly Step[], setCommand: SetCommand): string {
  if (setting === "files") {
    return `Give the file a secretName and a key instead, and run: ${setCommand("serviceSecrets.<secretName>.<key>")}`;
  }
  return setting === "configuration" && typeof variable === "string"
    ? `Remove it, and run: ${setCommand(keyPath(ofService, variable))}`
    : `Use a secret variable, which command and args can name as $(VARIABLE): ${setCommand(`${ofService}.<VARIABLE>`)}`;
}
