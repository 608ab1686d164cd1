import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../shared/arguments";
import { createVersion } from "../shared/secret-version";

export interface SecretArgs {
  /**
   * Environment variables with secret values. They are only in the Secret `<name>.secrets` and in encrypted state, and win over
   * `configuration`. A change restarts the replicas one by one. Set `enableSecretMutable` on the provider, or it deletes the Secret
   * before it creates the new one. Default none.
   */
  secretConfiguration?: Record<string, pulumi.Input<string>>;
  /** Values whose change restarts the replicas, e.g. those in the Secrets of `secrets` and `files`. They stay secret. Default none. */
  restartTriggers?: pulumi.Input<string>[];
}

interface Metadata {
  name: string;
  namespace: pulumi.Input<string>;
  labels: pulumi.Input<Record<string, string>>;
}

export interface SecretParts {
  /** Secret whose keys become environment variables. */
  secretName: pulumi.Input<string> | undefined;
  /** Of the pods. */
  annotations: Record<string, pulumi.Input<string>>;
}

/** @param name prefix of the objects' names in the stack */
export function secretParts(
  name: string,
  { secretConfiguration = {}, restartTriggers = [] }: SecretArgs,
  metadata: Metadata,
  child: pulumi.CustomResourceOptions,
): SecretParts {
  const variables = Object.entries(secretConfiguration).sort(([left], [right]) => (left < right ? -1 : 1));
  if (variables.length + restartTriggers.length === 0) return { secretName: undefined, annotations: {} };
  const secret =
    variables.length === 0
      ? undefined
      : new kubernetes.core.v1.Secret(
          `${name}-secrets`,
          {
            metadata: { ...metadata, name: `${metadata.name}.secrets` },
            stringData: pulumi.secret(secretConfiguration),
          },
          child,
        );
  const version = createVersion(`${name}-secrets`, [variables, restartTriggers], metadata, child).metadata.name;
  return { secretName: secret?.metadata.name, annotations: { "omega-platform/secrets": version } };
}

/** @param others names of the variables from stores and from other Secrets, which would win */
export const secretProblems = (
  { secretConfiguration = {} }: SecretArgs,
  others: readonly string[],
): ArgumentProblem[] =>
  Object.keys(secretConfiguration)
    .filter((variable) => others.includes(variable))
    .map((variable) => ({
      path: `secretConfiguration.${variable}`,
      reason: "is also set by a store or under secrets: remove one of them",
    }));
