/** The program of vitess-operator.test.ts. MESH_ARGS has the mesh's arguments as JSON. */

import * as pulumi from "@pulumi/pulumi";
import { Database, Mesh, type MeshArgs } from "../../../components";

// No operator answers, so the update must not wait for the database.
pulumi.runtime.registerStackTransformation(({ type, props, opts }) => {
  if (!type.endsWith(":VitessCluster")) return undefined;
  const metadata = pulumi.output(props.metadata).apply((known) => ({ ...known, annotations: undefined }));
  return { props: { ...props, metadata }, opts };
});

const args: MeshArgs = JSON.parse(process.env.MESH_ARGS ?? "{}");
const operators = { istio: false, certManager: false, prometheus: false, ...args.operators };
const mesh = new Mesh(pulumi.getStack(), { ...args, operators, ownsCluster: false, protectData: false });
const vitess = { zones: ["a", "b", "c"], backups: { bucket: "backups", region: "local-1" } };
new Database("database", { mesh, keyspaces: [{ name: "main" }], vitess });
