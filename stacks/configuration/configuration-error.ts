import * as pulumi from "@pulumi/pulumi";

export interface ConfigurationError {
  /** Path in the stack file below `omega:`, e.g. `services[0].replicas.min`. */
  path: string;
  reason: string;
}

/** @param subject what has the errors */
export function errorList(subject: string, errors: readonly ConfigurationError[]): pulumi.RunError {
  const lines = errors.map(({ path, reason }) => `  ${path}: ${reason}`);
  return new pulumi.RunError(
    `${subject} has ${errors.length} error${errors.length === 1 ? "" : "s"}:\n${lines.join("\n")}`,
  );
}

export const stackFileError = (errors: readonly ConfigurationError[]): pulumi.RunError =>
  errorList(`Pulumi.${pulumi.getStack()}.yaml`, errors);
