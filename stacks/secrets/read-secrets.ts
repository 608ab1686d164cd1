import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformConfig } from "../configuration/platform-config";
import { type PlatformSections, Scope } from "../schema";
import { clusterSecretWarnings } from "./cluster-secrets";
import { missingVariables, readSecretVariables } from "./secret-variables";
import { readServiceSecrets } from "./service-secrets";
import type { WrittenSecrets } from "./written";

interface ReadSecrets {
  values: Pick<PlatformConfig, "secretVariables" | "serviceSecrets" | "expectedSecrets">;
  errors: ConfigurationError[];
  warnings: string[];
}

/**
 * Reads and checks the secrets of services and jobs.
 *
 * @param given what the engine passes, by key
 * @param own the stack's file, if it has one
 * @param parents the files that it inherits from, the nearest first
 * @param sections undefined if they have errors
 */
export function readSecrets(
  given: ReadonlyMap<string, unknown>,
  own: WrittenSecrets | undefined,
  parents: readonly WrittenSecrets[],
  sections: PlatformSections | undefined,
): ReadSecrets {
  const { secretVariables, errors } = readSecretVariables(
    given.get("secrets"),
    own?.secrets.secrets,
    sections?.services,
  );
  if (sections === undefined) {
    return { values: { secretVariables, serviceSecrets: {}, expectedSecrets: [] }, errors, warnings: [] };
  }
  const { errors: ofSecrets, warnings, ...values } = readServiceSecrets(given.get("serviceSecrets"), parents, sections);
  const missing = missingVariables(parents, { services: sections.services, secretVariables });
  // The shared stack runs no services.
  const isShared = sections.scope === Scope.Global;
  return {
    values: { ...values, secretVariables },
    errors: [...errors, ...(isShared ? [] : missing), ...ofSecrets],
    warnings: isShared ? [] : [...warnings, ...clusterSecretWarnings(sections, given, parents)],
  };
}
