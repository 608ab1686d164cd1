import { createHash } from "node:crypto";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { unknownIfMissing } from "./missing-values";
import { disposable } from "./protection";

/** Annotation of pods that read a store's password at their start. A new value restarts them. */
export const credentialsAnnotation = "omega-platform/credentials";

/**
 * A Secret whose random name changes whenever the values do. A digest in the pods would let everybody who may list them guess a weak
 * value. So the digest is in this immutable Secret, which Pulumi must replace, and pods get the name that Pulumi draws for it.
 */
export function createVersion(
  name: string,
  values: unknown,
  { namespace, labels }: Pick<kubernetes.types.input.meta.v1.ObjectMeta, "namespace" | "labels">,
  options: pulumi.CustomResourceOptions,
): kubernetes.core.v1.Secret {
  const json = unknownIfMissing(pulumi.jsonStringify(values));
  const digest = json.apply((text) => createHash("sha256").update(text).digest("hex"));
  return new kubernetes.core.v1.Secret(
    // The object's name begins with it.
    `${name}-version`.toLowerCase().replace(/[^a-z0-9]+/g, "-"),
    { metadata: { namespace, labels }, immutable: true, stringData: pulumi.secret({ digest }) },
    { ...options, ...disposable },
  );
}

/** A generated password, and the Secret from which its clients read it. */
export interface ClientPassword {
  /** Name of its `RandomPassword`. */
  name: string;
  password: pulumi.Output<string>;
  namespace: pulumi.Input<string>;
  secret: kubernetes.core.v1.Secret;
}

/**
 * The `credentialsVersion` of a connection.
 *
 * @param receivers resources that must have the password before clients restart
 */
export function passwordVersion(
  { name, password, namespace, secret }: ClientPassword,
  receivers: pulumi.Resource[],
  options: pulumi.CustomResourceOptions,
): pulumi.Output<string> {
  const afterwards = pulumi.mergeOptions(options, { dependsOn: [secret, ...receivers] });
  return createVersion(name, password, { namespace }, afterwards).metadata.name;
}
