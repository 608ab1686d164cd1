import * as pulumi from "@pulumi/pulumi";
import { isRecord } from "../../components/shared/records";
import type { ConfigurationError } from "../configuration/configuration-error";
import { isEncrypted, keyPath, setCommand } from "./written";

/** Whether the engine decrypted a value somewhere in this key. The SDK exports the function, but leaves it out of its types. */
export const wasEncrypted = (key: string): boolean =>
  Reflect.apply(Reflect.get(pulumi.runtime, "isConfigSecret"), undefined, [key]) === true;

type Step = string | number;

function encryptedPlaces(value: unknown): Step[][] {
  if (isEncrypted(value)) return [[]];
  const items = Array.isArray(value) ? [...value.entries()] : isRecord(value) ? Object.entries(value) : [];
  return items.flatMap(([step, item]) => encryptedPlaces(item).map((rest) => [step, ...rest]));
}

/** An error for each encrypted value of a section, as it stands in a stack file. */
export const misplacedSecrets = (section: string, written: unknown): ConfigurationError[] =>
  encryptedPlaces(written).map((steps) => {
    const [first] = steps;
    const entry: unknown = Array.isArray(written) && typeof first === "number" ? written[first] : undefined;
    return misplacedSecret(section, steps, isRecord(entry) ? entry.name : first);
  });

/**
 * Sections are read as plain values. They end up in ConfigMaps, pods and the state, where nothing encrypts them.
 *
 * @param service name of the service or job, if the section has these
 */
export function misplacedSecret(section: string, steps: readonly Step[] = [], service?: unknown): ConfigurationError {
  const path = section + steps.map((step) => (typeof step === "number" ? `[${step}]` : `.${step}`)).join("");
  const fix = /^(services|serviceOverrides|servicePatches|jobs)$/.test(section)
    ? adviceFor(typeof service === "string" ? keyPath("secrets", service) : "secrets.<service>", steps.slice(1))
    : "Set it without --secret. docs/configuration.md lists the keys that take secrets";
  return { path, reason: `has an encrypted value, which would be stored in plain text. ${fix}` };
}

/** @param ofService path of the service's secret variables */
function adviceFor(ofService: string, [setting, variable]: readonly Step[]): string {
  if (setting === "files") {
    return `Give the file a secretName and a key instead, and run: ${setCommand("serviceSecrets.<secretName>.<key>")}`;
  }
  return setting === "configuration" && typeof variable === "string"
    ? `Remove it, and run: ${setCommand(keyPath(ofService, variable))}`
    : `Use a secret variable, which command and args can name as $(VARIABLE): ${setCommand(`${ofService}.<VARIABLE>`)}`;
}
