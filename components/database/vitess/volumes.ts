import * as pulumi from "@pulumi/pulumi";
import { text } from "../../shared/inputs";
import { apiAccount, apiMount, apiVariables, apiVolume } from "../api-access";
import type { WithInputs } from "../engine";
import { runJob } from "../jobs";
import { databasesOf } from "../tenancy";
import type { VitessEngineArgs } from "./engine-args";
import { componentLabels } from "./objects";
import type { ProgramJobs } from "./program-jobs";

/** A Job that ends when the tablets' volumes have the declared size and StorageClass. The operator stays ready if they don't. */
export function volumesJob(
  cluster: string,
  { namespace, gibibytes, storageClassName, keyspaces, tenants }: WithInputs<VitessEngineArgs>,
  programs: ProgramJobs,
  options: pulumi.CustomResourceOptions,
): void {
  const name = `${cluster}-volumes`;
  const rules = [{ apiGroups: [""], resources: ["persistentvolumeclaims"], verbs: ["list"] }];
  const account = apiAccount(name, namespace, rules, options);
  // The operator no longer changes the tablets of a keyspace that was removed.
  const selector = [
    ...Object.entries(componentLabels(cluster, "vttablet")).map(([label, value]) => `${label}=${value}`),
    `planetscale.com/keyspace in (${keyspaces.flatMap((keyspace) => databasesOf(keyspace, tenants)).join(",")})`,
  ].join(",");
  const settings = {
    CLAIMS_PATH: text`/api/v1/namespaces/${namespace}/persistentvolumeclaims?labelSelector=${encodeURIComponent(selector)}`,
    GIBIBYTES: text`${gibibytes}`,
    STORAGE_CLASS: storageClassName ?? "",
    OPERATOR_SECONDS: "300",
    RESIZE_SECONDS: "3600",
  };
  const program = programs.plain("volumes", { ...settings, ...apiVariables });
  const job = {
    ...program,
    serviceAccountName: name,
    resources: { cpu: "10m", memory: "128Mi" },
    volumes: [...program.volumes, apiVolume],
    volumeMounts: [...program.volumeMounts, apiMount],
  };
  const run = {
    namespace,
    job,
    content: [settings],
    deadlineSeconds: 2 * 3600,
    retries: 0,
    isRestartable: true,
  };
  runJob(name, run, pulumi.mergeOptions(options, { dependsOn: account }));
}
