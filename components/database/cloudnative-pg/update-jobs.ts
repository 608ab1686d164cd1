import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { images } from "../../shared/images";
import { derived } from "../../shared/inputs";
import { sourceFolder } from "../../shared/sources";
import { runJob } from "../jobs";
import { apiServerEgress } from "./network";

/** Functions of job.js. */
const steps = ["prepare", "ready", "backup", "extensions"] as const;

/** A copy of the data takes as long as it takes. The program itself fails within minutes if nothing moves. */
const deadlineSeconds = 24 * 3600;

const mount = { name: "api", mountPath: "/api", readOnly: true };
const sources = [{ serviceAccountToken: { path: "token" } }, { configMap: { name: "kube-root-ca.crt" } }];

interface StepRun {
  /** The step's argument. */
  settings?: unknown;
  /** It also runs again when this changes. */
  content?: unknown;
  trigger?: pulumi.Input<string>;
  dependsOn?: pulumi.Resource[];
}

/**
 * Jobs that follow the operator's work through the Kubernetes API. `pulumi.com/waitFor` can't: it sees one object, fails only by a
 * timeout, and doesn't repeat a failed Backup.
 */
export class UpdateJobs {
  private readonly name: string;
  private readonly needed: pulumi.Resource[];

  constructor(
    private readonly cluster: string,
    private readonly namespace: pulumi.Input<string>,
    private readonly options: pulumi.CustomResourceOptions,
  ) {
    const name = `${cluster}-update`;
    this.name = name;
    const metadata = { name, namespace };
    const apiGroups = ["postgresql.cnpg.io"];
    const rules = [
      { apiGroups, resources: ["clusters"], resourceNames: [cluster], verbs: ["get", "patch"] },
      { apiGroups, resources: ["failoverquorums"], resourceNames: [cluster], verbs: ["get"] },
      { apiGroups, resources: ["backups"], verbs: ["list", "create"] },
      { apiGroups, resources: ["databases"], verbs: ["list"] },
      { apiGroups: [""], resources: ["pods"], verbs: ["list"] },
      // A dry run needs the right to patch.
      { apiGroups: [""], resources: ["persistentvolumeclaims"], verbs: ["list", "patch"] },
    ];
    const binding = {
      metadata,
      roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name },
      subjects: [{ kind: "ServiceAccount", name, namespace }],
    };
    const values = steps.map((step) => `${cluster}-${step}`);
    const podSelector = { matchExpressions: [{ key: "app.kubernetes.io/name", operator: "In", values }] };
    const network = { metadata, spec: { podSelector, policyTypes: ["Egress"], egress: apiServerEgress() } };
    const data = { "job.cjs": readFileSync(join(sourceFolder, "database/cloudnative-pg/job.js"), "utf8") };
    const role = new kubernetes.rbac.v1.Role(name, { metadata, rules }, options);
    this.needed = [
      new kubernetes.core.v1.ServiceAccount(name, { metadata, automountServiceAccountToken: false }, options),
      new kubernetes.rbac.v1.RoleBinding(name, binding, { ...options, dependsOn: [role] }),
      new kubernetes.networking.v1.NetworkPolicy(`${name}-network`, network, options),
      new kubernetes.core.v1.ConfigMap(name, { metadata, data }, options),
    ];
  }

  run(step: (typeof steps)[number], { settings = {}, content, trigger, dependsOn = [] }: StepRun): pulumi.Resource {
    const { name, cluster, namespace } = this;
    const variables = {
      STEP: step,
      SETTINGS: derived(settings, (known) => JSON.stringify(known)),
      CLUSTER: cluster,
      NAMESPACE: namespace,
      TOKEN_FILE: `${mount.mountPath}/token`,
      NODE_EXTRA_CA_CERTS: `${mount.mountPath}/ca.crt`,
    };
    const job = {
      image: images.node,
      script: 'exec node "$CONTENT/job.cjs"',
      env: Object.entries(variables).map(([variable, value]) => ({ name: variable, value })),
      configMapName: name,
      serviceAccountName: name,
      resources: { cpu: "10m", memory: "128Mi" },
      volumes: [{ name: mount.name, projected: { sources } }],
      volumeMounts: [mount],
      trigger,
    };
    return runJob(
      `${cluster}-${step}`,
      { namespace, job, content: [settings, content], deadlineSeconds, retries: 0, isRestartable: true },
      { ...this.options, dependsOn: [...this.needed, ...dependsOn] },
    );
  }
}
