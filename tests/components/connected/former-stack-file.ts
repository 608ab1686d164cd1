import * as kubernetes from "@pulumi/kubernetes";
import { Database, Job, Mesh, type MeshArgs, Service } from "../../../components";

interface Choices {
  namespace: string;
  image: string;
  /** That of the template's Pulumi.yaml. With other defaults the pods would restart. */
  defaultsVersion: MeshArgs["defaultsVersion"];
  keyspace?: string;
  migration?: string;
  connect?: "manual";
}

/** The stack file of the template `service` as a program, by the manual's steps. */
export function declareProgram(choices: Choices): Mesh {
  const { namespace, image, defaultsVersion, keyspace = "app", migration = "migrate.js", connect } = choices;
  const settings = { kubeconfig: "", enablePatchForce: true, enableConfigMapMutable: true, enableSecretMutable: true };
  const provider = new kubernetes.Provider("kubernetes", settings);
  const small = { ownsCluster: false, sidecars: false, networkPolicy: { enabled: true } };
  const takeover = { namespace, defaultsVersion, fromStackFile: true };
  const mesh = new Mesh("notes", { ...small, ...takeover, connect }, { providers: [provider] });
  const database = new Database("database", { mesh, engine: "postgres", keyspaces: [{ name: keyspace }] });
  const app = { mesh, image, uses: [database], resources: { cpu: "50m", memory: "128Mi" } };
  new Service("web", { ...app, replicas: 2, health: { path: "/health" }, rolloutSeconds: 120 });
  new Service("worker", { ...app, command: ["node", "worker.js"], port: 0, replicas: 1, rolloutSeconds: 120 });
  new Job("migrate", { ...app, command: ["node", migration], runs: "before-update" });
  return mesh;
}
