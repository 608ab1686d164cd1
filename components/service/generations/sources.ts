import type * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";

/** An object from which pods get variables or files. */
export type Source = kubernetes.core.v1.ConfigMap | kubernetes.core.v1.Secret;
export type SourceKind = "ConfigMap" | "Secret";
/** The end of its name in the stack. */
export type SourceRole = "configuration" | "files" | "secrets";

/** Decides whether pods read a workload's ConfigMaps and Secrets or copies of them. Its functions return the name for the pods. */
export interface Sources {
  create(
    kind: SourceKind,
    role: SourceRole,
    create: (options: pulumi.CustomResourceOptions) => Source,
  ): pulumi.Output<string>;
  /** Copies a Secret that others create. Undefined if pods read the originals. */
  copyOfSecret?: (name: string, values: Record<string, pulumi.Input<string>>) => pulumi.Output<string>;
}

export const originalSources = (child: pulumi.CustomResourceOptions): Sources => ({
  create: (_kind, _role, create) => create(child).metadata.name,
});
