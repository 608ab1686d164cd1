import * as kubernetes from "@pulumi/kubernetes";
import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { disposable } from "../shared/protection";

// What a Job needs whose program uses `KubernetesApi`.

export const apiMount = { name: "api", mountPath: "/api", readOnly: true };

export const apiVolume: types.input.core.v1.Volume = {
  name: apiMount.name,
  projected: { sources: [{ serviceAccountToken: { path: "token" } }, { configMap: { name: "kube-root-ca.crt" } }] },
};

export const apiVariables = {
  TOKEN_FILE: `${apiMount.mountPath}/token`,
  NODE_EXTRA_CA_CERTS: `${apiMount.mountPath}/ca.crt`,
};

/** A ServiceAccount with these rights. @returns what its Jobs depend on */
export function apiAccount(
  name: string,
  namespace: pulumi.Input<string>,
  rules: types.input.rbac.v1.PolicyRule[],
  options: pulumi.CustomResourceOptions,
): pulumi.Resource[] {
  const metadata = { name, namespace };
  const role = new kubernetes.rbac.v1.Role(name, { metadata, rules }, { ...options, ...disposable });
  const binding = {
    metadata,
    roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name },
    subjects: [{ kind: "ServiceAccount", name, namespace }],
  };
  return [
    new kubernetes.core.v1.ServiceAccount(
      name,
      { metadata, automountServiceAccountToken: false },
      { ...options, ...disposable },
    ),
    new kubernetes.rbac.v1.RoleBinding(name, binding, { ...options, ...disposable, dependsOn: [role] }),
  ];
}
