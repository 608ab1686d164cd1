import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { images } from "../../shared/images";
import { text } from "../../shared/inputs";
import type { WithInputs } from "../engine";
import { runJob } from "../jobs";
import { databasesOf } from "../tenancy";
import type { VitessEngineArgs } from "./engine-args";
import { componentLabels } from "./objects";

const mount = { name: "api", mountPath: "/api", readOnly: true };
const sources = [{ serviceAccountToken: { path: "token" } }, { configMap: { name: "kube-root-ca.crt" } }];

/** The operator asks for a larger volume at once. Growing it can take a restart of each tablet. */
const script = `exec node - << 'END'
const { CLAIMS_URL, TOKEN_FILE, GIBIBYTES, STORAGE_CLASS, OPERATOR_SECONDS, RESIZE_SECONDS } = process.env;
const gibibytes = (quantity = "0") => {
  const [, number, unit = "", binary] = /^(.*?)(?:([kKMGTP])(i)?)?$/.exec(quantity);
  return (number * (binary ? 1024 : 1000) ** (unit ? "KMGTP".indexOf(unit.toUpperCase()) + 1 : 0)) / 2 ** 30;
};
const replace = "or replace these volumes as docs/vitess.md, Updates, says";
function obstacleOf({ spec, status }) {
  const [asked, has] = [spec.resources.requests.storage, status.capacity?.storage].map(gibibytes);
  if (STORAGE_CLASS && spec.storageClassName !== STORAGE_CLASS) {
    return [0, "keeps its StorageClass: set storageClassName to " + spec.storageClassName + ", " + replace];
  }
  if (asked > GIBIBYTES) return [0, "can't shrink: set gibibytes to " + Math.ceil(asked) + ", " + replace];
  if (asked < GIBIBYTES) return [OPERATOR_SECONDS, "isn't being enlarged: set allowVolumeExpansion in its StorageClass, " + replace];
  if (has < GIBIBYTES) return [RESIZE_SECONDS, "still has " + has + " GiB: see its events"];
}
async function obstacles() {
  const headers = { authorization: "Bearer " + require("node:fs").readFileSync(TOKEN_FILE, "utf8") };
  const response = await fetch(CLAIMS_URL, { headers, signal: AbortSignal.timeout(20000) });
  if (!response.ok) throw new Error("status " + response.status);
  return (await response.json()).items.flatMap((claim) => {
    const [seconds, reason] = claim.metadata.deletionTimestamp ? [] : (obstacleOf(claim) ?? []);
    return reason ? [{ seconds, line: claim.metadata.name + " " + reason }] : [];
  });
}
(async () => {
  for (let waited = 0, answered = 0; ; waited += 5) {
    const found = await obstacles().then(
      (all) => ((answered = waited), all),
      (error) => [{ seconds: answered + Number(OPERATOR_SECONDS), line: "can't list the claims: " + error.message }],
    );
    if (found.length === 0) return console.log("All volumes are as declared");
    const late = found.filter(({ seconds }) => waited >= seconds);
    if (late.length > 0) {
      process.exitCode = 1;
      return console.error(late.map(({ line }) => line).join("\\n"));
    }
    if (waited % 60 === 0) console.log("waiting for " + found.length + " volumes");
    await new Promise((resolve) => setTimeout(resolve, 5000));
  }
})();
END
`;

/** A Job that ends when the tablets' volumes have the declared size and StorageClass. The operator stays ready if they don't. */
export function volumesJob(
  cluster: string,
  { namespace, gibibytes, storageClassName, keyspaces, tenants }: WithInputs<VitessEngineArgs>,
  options: pulumi.CustomResourceOptions,
): void {
  const name = `${cluster}-volumes`;
  const metadata = { name, namespace };
  const rules = [{ apiGroups: [""], resources: ["persistentvolumeclaims"], verbs: ["list"] }];
  const account = new kubernetes.core.v1.ServiceAccount(
    name,
    { metadata, automountServiceAccountToken: false },
    options,
  );
  const role = new kubernetes.rbac.v1.Role(name, { metadata, rules }, options);
  const binding = new kubernetes.rbac.v1.RoleBinding(
    name,
    {
      metadata,
      subjects: [{ kind: "ServiceAccount", name: account.metadata.name, namespace }],
      roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name: role.metadata.name },
    },
    options,
  );
  // The operator no longer changes the tablets of a keyspace that was removed.
  const selector = [
    ...Object.entries(componentLabels(cluster, "vttablet")).map(([label, value]) => `${label}=${value}`),
    `planetscale.com/keyspace in (${keyspaces.flatMap((keyspace) => databasesOf(keyspace, tenants)).join(",")})`,
  ].join(",");
  const settings = {
    CLAIMS_URL: text`https://kubernetes.default.svc/api/v1/namespaces/${namespace}/persistentvolumeclaims?labelSelector=${encodeURIComponent(selector)}`,
    GIBIBYTES: text`${gibibytes}`,
    STORAGE_CLASS: storageClassName ?? "",
    OPERATOR_SECONDS: "300",
    RESIZE_SECONDS: "3600",
    TOKEN_FILE: `${mount.mountPath}/token`,
    NODE_EXTRA_CA_CERTS: `${mount.mountPath}/ca.crt`,
  };
  const job = {
    image: images.node,
    script,
    env: Object.entries(settings).map(([variable, value]) => ({ name: variable, value })),
    serviceAccountName: account.metadata.name,
    resources: { cpu: "10m", memory: "128Mi" },
    volumes: [{ name: mount.name, projected: { sources } }],
    volumeMounts: [mount],
    terminationMessagePolicy: "FallbackToLogsOnError" as const,
  };
  const run = {
    namespace,
    job,
    content: [settings, script],
    deadlineSeconds: 2 * 3600,
    retries: 0,
    isRestartable: true,
  };
  runJob(name, run, { ...options, dependsOn: [binding] });
}
