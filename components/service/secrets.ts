import { createHash } from "node:crypto";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../shared/arguments";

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
  const version = versionOf(name, [variables, restartTriggers], metadata, child);
  return { secretName: secret?.metadata.name, annotations: { "omega-platform/secrets": version } };
}

/**
 * A random text that changes whenever the values do. A digest in the pods would let everybody who may list them guess a weak value.
 * So the digest is in an immutable Secret, which Pulumi must replace, and the text is the name that Pulumi draws for it.
 */
function versionOf(
  name: string,
  values: unknown,
  { namespace, labels }: Metadata,
  child: pulumi.CustomResourceOptions,
): pulumi.Output<string> {
  const digest = pulumi.jsonStringify(values).apply((text) => createHash("sha256").update(text).digest("hex"));
  return new kubernetes.core.v1.Secret(
    // The object's name begins with it.
    `${name}-secrets-version`.toLowerCase().replace(/[^a-z0-9]+/g, "-"),
    { metadata: { namespace, labels }, immutable: true, stringData: pulumi.secret({ digest }) },
    child,
  ).metadata.name;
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
